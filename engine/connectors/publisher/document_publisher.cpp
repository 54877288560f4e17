// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/connectors/publisher/document_publisher.h"

#include "engine/base/literals.h"
#include "engine/connectors/send_failure.h"
#include "engine/connectors/shared_properties.h"

namespace millrace {

ConnectorType DocumentPublisher::descriptor(const PublishDocument &publish)
{
    const std::vector<PropertySpec> own = {
        {.key = "documentType",
         .kind = PropertyKind::Text,
         .defaultValue = "",
         .label = SpecText::tr("Document type"),
         .help = SpecText::tr("The name of a document type of this workspace. It determines the "
                              "schema, the broker, and whether documents are guaranteed."),
         .use = PropertyUse::Template,
         .validate = notEmpty,
         .target = TemplateTarget::Line,
         .namesReceiver = true,
         .namedItem = WorkspaceItem::DocumentType},
        {.key = "recipient",
         .kind = PropertyKind::Text,
         .defaultValue = "",
         .label = SpecText::tr("Recipient"),
         .help = SpecText::tr("The client to deliver the document to. If empty, the document is "
                              "published to all subscribers."),
         .use = PropertyUse::Template,
         .target = TemplateTarget::Line,
         .namesReceiver = true},
        {.key = "template",
         .kind = PropertyKind::MultiLine,
         .defaultValue = "${message.encodedData}",
         .label = SpecText::tr("Template"),
         .help = SpecText::tr("The content of the document."),
         .use = PropertyUse::Template,
         .target = TemplateTarget::Content},
    };

    ConnectorType type;
    type.transportName = u"Document Publisher"_s;
    type.writesToWorkspace = [](const PropertyTree &) { return true; };
    type.mode = ConnectorMode::Destination;
    type.propertiesClass = "millrace.connectors.DocumentPublisherProperties";
    type.properties = joinSpecs({destinationConnectorSpecs(), own});
    type.iconName = u"channel"_s;
    type.summary = [](const PropertyTree &properties) {
        return properties.trimmed("documentType");
    };

    type.summaryLabel = SpecText::tr("Document type");
    type.payloadKey = "template";
    type.expectsPayload = true;
    type.createDestination = [publish](ConnectorContext &context) {
        return std::unique_ptr<DestinationConnector>(
            std::make_unique<DocumentPublisher>(context, publish));
    };
    return type;
}

Response DocumentPublisher::send(const OutgoingMessage &message, std::stop_token stop)
{
    const auto fail = [](MessageStatus status, SendResult result, const QString &detail) {
        return sendFailure(status, result, u"Document Publisher"_s,
                           u"Error publishing the document"_s, detail);
    };
    if (!m_publish)
        return fail(MessageStatus::Error, SendResult::NotSent, u"there is no workspace"_s);

    const publisher::PublishRequest request{
        message.properties->trimmed("documentType"), message.value("template"),
        message.properties->trimmed("recipient"),
        u"%1 / %2"_s.arg(context().channelName(), context().config().name),
        MessageOrigin{context().channelId(), message.message->messageId,
                      message.message->metaDataId}};

    // A document that is meant for one client must not go to all subscribers.
    if (request.recipient.isEmpty() && !properties().trimmed("recipient").isEmpty())
        return fail(MessageStatus::Error, SendResult::NotSent,
                    u"the recipient is empty for this message"_s);

    const Result<publisher::Receipt> receipt = m_publish(request, stop);
    if (!receipt) {
        const ErrorCode code = receipt.error().code;
        const bool mayPass = code == ErrorCode::Busy || code == ErrorCode::Io
            || (code == ErrorCode::Stopped && stop.stop_requested());
        // These can end the wait for a commit or for the broker.
        const bool isUnclear = code == ErrorCode::Io || code == ErrorCode::Stopped
            || code == ErrorCode::Timeout;
        return fail(mayPass ? MessageStatus::Queued : MessageStatus::Error,
                    isUnclear ? SendResult::MayHaveArrived : SendResult::Refused,
                    receipt.error().message);
    }

    ValueMap &map = message.message->connectorMap;
    map.insert(u"documentId"_s, receipt->id);
    if (receipt->route == publisher::Receipt::Route::OutboundStore)
        map.insert(u"outboundStoreNumber"_s, receipt->number);
    Response response;
    response.statusMessage = receipt->route == publisher::Receipt::Route::Broker
        ? u"The broker accepted document %1"_s.arg(receipt->id)
        : u"Document %1 is in the outbound store"_s.arg(receipt->id);
    return response;
}

} // namespace millrace
