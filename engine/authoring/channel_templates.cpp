// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/channel_templates.h"

#include "engine/authoring/built_in_channels.h"
#include "engine/authoring/connector_types.h"
#include "engine/authoring/new_channel.h"
#include "engine/base/check.h"
#include "engine/model/workspace/workspace.h"

#include <algorithm>

namespace millrace::authoring {

namespace {

constexpr char listenerPortKey[] = "listenerConnectorProperties/port";

const ConnectorTypeInfo &existingType(const QString &name, ConnectorMode mode)
{
    const ConnectorTypeInfo *type = findConnectorType(connectorTypes(), name, mode);
    MILLRACE_CHECK(type);
    return *type;
}

std::pair<QByteArray, QByteArray> ofSource(const QByteArray &key, const QByteArray &value)
{
    return {sourceSettingsPath + key, value};
}

std::pair<QByteArray, QByteArray> ofDestination(const QByteArray &key, const QByteArray &value)
{
    return {destinationSettingsPath + key, value};
}

} // namespace

bool ChannelRecipe::listens() const
{
    return std::ranges::count(existingType(source, ConnectorMode::Source).properties,
                              QByteArray(listenerPortKey), &PropertySpec::key)
        > 0;
}

bool ChannelRecipe::hasFolder() const
{
    return source == u"File Reader" || destination == u"File Writer";
}

const std::vector<ChannelRecipe> &channelRecipes()
{
    static const std::vector<ChannelRecipe> all{
        {u"blank"_s, u"A Channel Reader without a destination"_s, u"Channel Reader"_s, u"HL7V2"_s},
        {u"mllp"_s, u"Receives and stores HL7 v2 on --port"_s, u"TCP Listener"_s, u"HL7V2"_s,
         u"Channel Writer"_s, u"Nowhere"_s},
        {u"mllp-to-file"_s, u"Writes HL7 v2 from --port to --folder"_s, u"TCP Listener"_s,
         u"HL7V2"_s, u"File Writer"_s, u"File"_s},
        {u"mllp-to-mllp"_s,
         u"Passes HL7 v2 from --port on to --to"_s,
         u"TCP Listener"_s,
         u"HL7V2"_s,
         u"TCP Sender"_s,
         u"Receiver"_s,
         {ofDestination("remoteAddress", ""), ofDestination("remotePort", "")},
         "remoteAddress"},
        {u"reader-to-file"_s, u"Writes what is sent to it to --folder"_s, u"Channel Reader"_s,
         u"RAW"_s, u"File Writer"_s, u"File"_s},
        {u"reader-to-queue"_s,
         u"Puts what is sent to it into a queue of the broker"_s,
         u"Channel Reader"_s,
         u"RAW"_s,
         u"JMS Sender"_s,
         u"Queue"_s,
         {ofDestination("destinationName", "admissions")},
         "destinationName"},
        {u"queue-to-file"_s,
         u"Writes the messages of a queue to --folder"_s,
         u"JMS Listener"_s,
         u"RAW"_s,
         u"File Writer"_s,
         u"File"_s,
         {ofSource("destinationName", "admissions"), ofSource("reconnectIntervalMillis", "5000")},
         "destinationName"},
        {u"as4-to-file"_s,
         u"Receives AS4 on --port, and writes the payloads to --folder"_s,
         u"AS4 Listener"_s,
         u"RAW"_s,
         u"File Writer"_s,
         u"File"_s,
         {ofDestination("outputPattern", "${SYSTIME}-${message.messageId}-${originalFilename}")}},
        {u"file-to-as4"_s,
         u"Sends the files in --folder over AS4"_s,
         u"File Reader"_s,
         u"RAW"_s,
         u"AS4 Sender"_s,
         u"Partner"_s,
         {ofSource("pollConnectorProperties/pollingFrequency", "500"),
          ofSource("streaming/enabled", "true"),
          ofDestination("payloadFileName", "${originalFilename}")},
         "exchangeProfile"},
    };
    return all;
}

const ChannelRecipe &channelRecipe(const QString &name)
{
    const auto found = std::ranges::find(channelRecipes(), name, &ChannelRecipe::name);
    MILLRACE_CHECK(found != channelRecipes().end());
    return *found;
}

PropertyTree channelFrom(const ChannelRecipe &recipe, const TemplateValues &values)
{
    const ConnectorTypeInfo &source = existingType(recipe.source, ConnectorMode::Source);
    PropertyTree channel = newChannel(values.name, source, recipe.dataType);
    replaceMetaDataColumns(channel, WorkspaceSettings().newChannelColumns);
    applySettingRules(channel, *channel.child("sourceConnector"), source, source.settingRules);
    if (!recipe.destination.isEmpty()) {
        const auto &type = existingType(recipe.destination, ConnectorMode::Destination);
        PropertyTree &destination = appendDestination(channel, recipe.destinationName, type);
        applySettingRules(channel, destination, type, type.settingRules);
    }

    auto settings = recipe.settings;
    if (recipe.listens() && values.port > 0)
        settings.push_back(ofSource(listenerPortKey, QByteArray::number(values.port)));
    if (recipe.source == u"File Reader")
        settings.push_back(ofSource("host", values.folder.toUtf8()));
    else if (recipe.destination == u"File Writer")
        settings.push_back(ofDestination("host", values.folder.toUtf8()));
    for (const auto &[path, value] : settings)
        channel.set(path, value);
    return channel;
}

} // namespace millrace::authoring
