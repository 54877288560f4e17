// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/connectors/channel/channel_writer.h"

#include "engine/base/literals.h"
#include "engine/channel/spi/streamed_attachments.h"
#include "engine/connectors/send_failure.h"
#include "engine/connectors/shared_properties.h"
#include "engine/model/message/run_record.h"

namespace millrace {

namespace {

// Appends this hop to the routing history in the source map.
Value history(const ValueMap &sourceMap, const QString &listKey, const QString &lastKey,
              const Value &own)
{
    ValueList ids;
    if (const ValueList *const earlier = sourceMap.value(listKey).list())
        ids = *earlier;
    else
        ids.push_back(sourceMap.value(lastKey));
    ids.push_back(own);
    return ids;
}

QString routedText(const QString &target)
{
    return u"Message routed successfully to channel id: "_s + target;
}

} // namespace

ConnectorType ChannelWriter::descriptor()
{
    ConnectorType type;
    type.transportName = u"Channel Writer"_s;
    type.mode = ConnectorMode::Destination;
    type.propertiesClass = "com.mirth.connect.connectors.vm.VmDispatcherProperties";
    type.properties = propertySpecs();
    type.iconName = u"channel"_s;
    type.summary = [](const PropertyTree &properties) {
        return properties.trimmed("channelId", u"none"_s);
    };

    type.summaryLabel = SpecText::tr("Channel");
    type.summaryKind = PropertyKind::Channel;
    type.payloadKey = "channelTemplate";
    type.keepsAttachmentsApart = true;
    type.streamedKey = [](const PropertyTree &) { return QByteArray("channelTemplate"); };
    type.externalResources = externalResources;
    type.createDestination = create;
    type.getsReplyContent = [](const PropertyTree &settings) {
        return settings.trimmed("channelId", u"none"_s) != u"none";
    };
    type.completeSimulatedResponse = [](const OutgoingMessage &message, Response &response) {
        const QString target = message.properties->trimmed("channelId", u"none"_s);
        if (response.status != MessageStatus::Sent)
            return;
        if (target == QLatin1String("none"))
            response = {};
        response.statusMessage = routedText(target);
    };
    return type;
}

std::vector<PropertySpec> ChannelWriter::propertySpecs()
{
    const std::vector<PropertySpec> own = {
        {.key = "channelId",
         .kind = PropertyKind::Channel,
         .defaultValue = "none",
         .label = SpecText::tr("Channel"),
         .help = SpecText::tr(
             "The ID of the target channel. If none is selected, the message is discarded."),
         .use = PropertyUse::Template,
         .validate = notEmpty},
        {.key = "channelTemplate",
         .kind = PropertyKind::MultiLine,
         .defaultValue = "${message.encodedData}",
         .label = SpecText::tr("Template"),
         .help = SpecText::tr("The content to send to the target channel."),
         .use = PropertyUse::Template,
         .target = TemplateTarget::Content},
        {.key = "mapVariables",
         .kind = PropertyKind::TextList,
         .defaultValue = "",
         .label = SpecText::tr("Message metadata"),
         .help = SpecText::tr("Map variables to copy into the source map of the target channel.")},
    };
    return joinSpecs({destinationConnectorSpecs(), own});
}

std::vector<ExternalResource> ChannelWriter::externalResources(const PropertyTree &properties)
{
    const QString target = fixedText(properties, "channelId", u"none"_s);
    if (target == QLatin1String("none"))
        return {};
    return {{.kind = ExternalResource::Kind::SendsTo, .key = "channelId", .target = target}};
}

Result<std::unique_ptr<DestinationConnector>> ChannelWriter::create(ConnectorContext &context)
{
    return std::unique_ptr<DestinationConnector>(std::make_unique<ChannelWriter>(context));
}

ValueMap ChannelWriter::sourceMapFor(const OutgoingMessage &message) const
{
    const QString idKey = u"sourceChannelId"_s;
    const QString messageKey = MapKey::sourceMessageId;
    const ValueMap &own = message.message->sourceMap;
    ValueMap map;
    if (own.contains(idKey)) {
        map.insert(u"sourceChannelIds"_s,
                   history(own, u"sourceChannelIds"_s, idKey, context().channelId()));
        map.insert(u"sourceMessageIds"_s,
                   history(own, u"sourceMessageIds"_s, messageKey, message.message->messageId));
    }
    map.insert(idKey, context().channelId());
    map.insert(messageKey, message.message->messageId);

    const PropertyTree *const variables = message.properties->child("mapVariables");
    for (const PropertyTree &variable :
         variables ? variables->children : std::vector<PropertyTree>()) {
        const QString key = QString::fromUtf8(variable.text);
        const Value value = context().variable(*message.message, key);
        if (!value.isNull())
            map.insert(key, value);
    }
    return map;
}

bool ChannelWriter::discards(const PropertyTree &settings) const
{
    return settings.trimmed("channelId", u"none"_s) == QLatin1String("none");
}

Response ChannelWriter::send(const OutgoingMessage &message, std::stop_token)
{
    const QString target = message.properties->trimmed("channelId", u"none"_s);
    Response response;
    response.statusMessage = routedText(target);
    if (discards(*message.properties))
        return response;

    RawMessage raw;
    auto parts = message.splitAtAttachments(message.value("channelTemplate"));
    if (!parts)
        return {};
    QStringList ids;
    for (Attachment &part : *parts) {
        if (!part.streamed) {
            raw.content += part.content;
            continue;
        }
        if (ids.contains(part.id)) // They may be from different messages.
            part.id = Attachment::newId();
        ids << part.id;
        raw.content += localAttachmentToken(part.id);
        raw.attachments.push_back(std::move(part));
    }
    raw.sourceMap = sourceMapFor(message);
    raw.earlierRoutes = earlierRoutesOf(*message.message, EarlierRoutes::Sender::ChannelWriter);
    raw.outputDurability = message.durability;
    raw.duringOutage = DuringOutage::Wait;
    raw.trail = message.trail;
    raw.origin = MessageOrigin{context().channelId(),
                               message.isStored ? message.message->messageId : 0,
                               message.message->metaDataId};
    const auto routing = raw.routing = std::make_shared<std::atomic<Routing>>(Routing::None);
    const Result<std::optional<Response>> routed = context().routeMessage(target, std::move(raw));
    if (!routed) {
        // After any other error, the target may have begun to process the message.
        const ErrorCode code = routed.error().code;
        const bool wasKeptOut = code == ErrorCode::Stopped || code == ErrorCode::NotFound
            || code == ErrorCode::Busy;
        const SendResult result = wasKeptOut ? SendResult::NotSent : SendResult::MayHaveArrived;
        return sendFailure(MessageStatus::Queued, result, u"Channel Writer"_s,
                           u"Error routing message to channel id: "_s + target,
                           routed.error().message);
    }
    response.routing = *routing;
    if (response.routing == Routing::None || response.routing == Routing::UnstoredFailure)
        message.message->addUnconfirmedReason(UnconfirmedReason::UnstoredTarget);
    if (response.routing == Routing::UnstoredFailure) {
        message.message->addWarning(diagnostic("unstored-target-failed"_code));
    }
    if (*routed)
        response.message = (*routed)->message;
    if (message.properties->flag("destinationConnectorProperties/validateResponse", false))
        response.check = ResponseCheck::Validate;
    return response;
}

} // namespace millrace
