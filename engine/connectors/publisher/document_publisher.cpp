// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/connectors/publisher/document_publisher.h"

#include "engine/base/literals.h"
#include "engine/connectors/send_failure.h"
#include "engine/connectors/shared_properties.h"

namespace millrace {

namespace {

Response publishFailure(MessageStatus status, SendResult result, const QString &detail)
{
    return sendFailure(status, result, u"Document Publisher"_s, u"Error publishing the document"_s,
                       detail);
}

// A document that is meant for one client must not go to all subscribers.
std::optional<Response> refuseEmptyRecipient(const PropertyTree &written,
                                             const PropertyTree &rendered)
{
    if (written.trimmed("recipient").isEmpty() || !rendered.trimmed("recipient").isEmpty())
        return std::nullopt;
    return publishFailure(MessageStatus::Error, SendResult::NotSent,
                          u"the recipient is empty for this message"_s);
}

} // namespace

ConnectorType DocumentPublisher::descriptor(const PublishDocument &publish,
                                            const DocumentChecks &checks)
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
         .help = SpecText::tr(
             "If empty, all subscribers get the document. Otherwise none does, and it "
             "waits in the queue client.<recipient> until a client reads that."),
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
    type.completeSimulatedResponse = [validate = checks.validate](const OutgoingMessage &message,
                                                                  Response &response) {
        if (!validate || response.status != MessageStatus::Sent)
            return;
        const Result<void> valid = validate({message.properties->trimmed("documentType"),
                                             message.value("template"),
                                             message.properties->trimmed("recipient")});
        // A test may run in a workspace without the type, and validation reports a missing one.
        if (!valid && valid.error().code == ErrorCode::Invalid)
            response = publishFailure(MessageStatus::Error, SendResult::Refused,
                                      valid.error().message);
    };
    type.refusal = refuseEmptyRecipient;
    type.createDestination = [publish, checks](ConnectorContext &context) {
        return std::unique_ptr<DestinationConnector>(
            std::make_unique<DocumentPublisher>(context, publish, checks));
    };
    return type;
}

Response DocumentPublisher::send(const OutgoingMessage &message, std::stop_token stop)
{
    if (!m_publish)
        return publishFailure(MessageStatus::Error, SendResult::NotSent,
                              u"there is no workspace"_s);

    const publisher::PublishRequest request{
        message.properties->trimmed("documentType"), message.value("template"),
        message.properties->trimmed("recipient"),
        u"%1 / %2"_s.arg(context().channelName(), context().config().name),
        MessageOrigin{context().channelId(), message.message->messageId,
                      message.message->metaDataId}};

    if (const std::optional<Response> refused = refuseEmptyRecipient(properties(),
                                                                     *message.properties))
        return *refused;

    const Result<publisher::Receipt> receipt = m_publish(request, stop);
    if (!receipt) {
        const ErrorCode code = receipt.error().code;
        const bool mayPass = code == ErrorCode::Busy || code == ErrorCode::Io
            || (code == ErrorCode::Stopped && stop.stop_requested());
        // These can end the wait for a commit or for the broker.
        const bool isUnclear = code == ErrorCode::Io || code == ErrorCode::Stopped
            || code == ErrorCode::Timeout;
        return publishFailure(mayPass ? MessageStatus::Queued : MessageStatus::Error,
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
    if (receipt->isDiscarded)
        response.statusMessage +=
            u", and discarded it, because the type %1 has no subscriber for it."_s.arg(
                request.documentType);
    return response;
}

} // namespace millrace
