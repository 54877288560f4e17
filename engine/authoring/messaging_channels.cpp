// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/messaging_channels.h"

#include "engine/authoring/broker_address.h"
#include "engine/authoring/channel_templates.h"
#include "engine/base/literals.h"

namespace millrace::authoring {

namespace {

QString dataTypeOfDocuments(const publisher::DocumentType &type)
{
    const QStringList names{u"RAW"_s, u"XML"_s, u"JSON"_s}; // In the order of publisher::Format.
    return names.at(int(type.format));
}

} // namespace

PropertyTree publishingChannel(const publisher::DocumentType &type)
{
    return channelFrom(
        {.source = u"Channel Reader"_s,
         .dataType = dataTypeOfDocuments(type),
         .destination = u"Document Publisher"_s,
         .destinationName = u"Publish"_s,
         .settings = {{QByteArray(destinationSettingsPath) + "documentType", type.name.toUtf8()}}},
        {});
}

PropertyTree subscribingChannel(const publisher::DocumentType &type, const QString &clientId,
                                const QString &folder)
{
    ChannelRecipe recipe = channelRecipe(u"queue-to-file"_s);
    recipe.dataType = dataTypeOfDocuments(type);
    PropertyTree channel = channelFrom(recipe, {{}, 0, folder});
    PropertyTree &listener = *channel.find("sourceConnector/properties");
    listener.set("destinationName", topicOfDocuments(type.name).name.toUtf8());
    listener.set("topic", "true");
    listener.set("durableTopic", "true");
    listener.set("clientId", clientId.toUtf8());
    return channel;
}

PropertyTree as4ListeningChannel(const QString &host, int port, const QString &folder)
{
    PropertyTree channel = channelFrom(channelRecipe(u"as4-to-file"_s), {{}, port, folder});
    channel.set("sourceConnector/properties/listenerConnectorProperties/host", host.toUtf8());
    return channel;
}

PropertyTree as4SendingChannel(const QString &profile, const QString &folder)
{
    PropertyTree channel = channelFrom(channelRecipe(u"file-to-as4"_s), {{}, 0, folder});
    setExchangeProfile(channel, profile);
    return channel;
}

void setExchangeProfile(PropertyTree &channel, const QString &profile)
{
    if (PropertyTree *setting = channel.find(
            "destinationConnectors/connector/properties/exchangeProfile"))
        setting->text = profile.toUtf8();
}

bool isAs4Listener(const QString &transportName)
{
    return transportName == u"AS4 Listener";
}

} // namespace millrace::authoring
