// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/warnings/send_checks.h"

#include "engine/channel/attachment/attachment_tokens.h"
#include "engine/datatype/hl7v2/response_validator.h"
#include "engine/model/diagnostics/diagnostic_table.h"

namespace millrace {

namespace {

// Returns the text of a setting and of all its entries.
QByteArrayList textsOfSetting(const PropertyTree &setting)
{
    QByteArrayList texts;
    if (!setting.text.isEmpty())
        texts += setting.text;
    for (const PropertyTree &child : setting.children)
        texts += textsOfSetting(child);
    return texts;
}

// Returns nothing if the store cannot be read.
std::optional<OutputSources> loadOutputSources(const CompiledChannel &compiled,
                                               const ProcessingContext &processing,
                                               const ConnectorMessage &message)
{
    OutputSources sources = outputSourcesOf(message);
    std::optional<QByteArray> received = processing.received;
    if (!received) {
        const auto stored = compiled.store->openReader()->load(compiled.config.id,
                                                               message.messageId);
        if (!stored)
            return std::nullopt;
        for (const ConnectorMessage &row : stored->connectorMessages) {
            if (row.isSource() && row.raw)
                received = row.raw->data;
            // Without Encoded, the queue sends what its transformer has made earlier.
            const bool isOwnResult = row.metaDataId == message.metaDataId && !message.raw;
            if (row.encoded && (row.isSource() || isOwnResult))
                sources.checked += row.encoded->data;
        }
    }
    if (!received)
        return sources;

    // The defect may have been moved into an attachment.
    const auto whole = Reattacher(compiled, processing.storage, message)
                           .replaceTokens(*received, Reattach::Contents);
    sources.received += whole ? *whole : *received;
    return sources;
}

// Version 1.3 checked only content, so warningsAsErrors must not fail a message for an address.
Diagnostics withoutContentCodes(Diagnostics found)
{
    for (Diagnostic &each : found) {
        if (each.is("xml-in-value/component"_code))
            each = diagnostic("field-as-xml"_code, {each.arguments.first().replace(u'.', u'-')});
    }
    found.removeIf([](const Diagnostic &each) { return each.type().failsWithWarningsAsErrors; });
    return found;
}

} // namespace

// If it is unknown what has arrived, the output stands in for that, so the channel is not blamed.
OutputSources sourcesAtDestination(const CompiledChannel &compiled,
                                   const ProcessingContext &processing,
                                   const ConnectorMessage &message)
{
    return loadOutputSources(compiled, processing, message)
        .value_or(OutputSources{{message.encoded.value_or(Content()).data}});
}

Diagnostics checkOutgoing(const CompiledChannel &compiled, const ProcessingContext &processing,
                          const Destination &destination, const ConnectorMessage &message,
                          const PropertyTree &properties)
{
    OutputCheck check = destination.filterTransformer().outputCheck([&] {
        OutputSources sources = loadOutputSources(compiled, processing, message)
                                    .value_or(OutputSources{textsOfSetting(properties)});
        if (message.encoded)
            sources.checked += message.encoded->data;
        return sources;
    });

    Diagnostics found;
    for (const QByteArray &key : destination.properties().outputKeys()) {
        const PropertyTree *setting = properties.find(key);
        if (!setting || setting->text == processing.received)
            continue;

        if (!message.encoded || setting->text != message.encoded->data) {
            const PropertyTree *configured = destination.config().properties.find(key);
            check.templateText = configured ? textsOfSetting(*configured).join(' ') : QByteArray();
            const bool isContent = std::ranges::count(destination.properties().contentKeys(), key)
                > 0;
            for (const QByteArray &text : textsOfSetting(*setting)) {
                const Diagnostics own = check.checkValues(text);
                found += isContent ? own : withoutContentCodes(own);
            }
        }

        // The token of a streamed attachment stands for content that is not here.
        if (key != destination.properties().payloadKey() || hasAttachmentTokens(setting->text))
            continue;
        found += destination.properties().hasXmlPayload() ? OutputCheck::checkMarkup(setting->text)
                                                          : check.checkSyntax(setting->text);
    }
    return found;
}

std::optional<SendResult> resultOfIgnoredNack(const Destination &destination,
                                              const ConnectorMessage &message,
                                              const Response &response)
{
    const bool isValidated = response.check == ResponseCheck::Validate
        && destination.responseTransformer().inbound().name() == u"HL7V2";
    if (response.status != MessageStatus::Sent || isValidated)
        return std::nullopt;

    // This takes linear time. Interrupting it would make recovery send the message again.
    const Budget::Suspension suspension;
    if (!isNegativeAcknowledgement(response.message))
        return std::nullopt;

    // A late answer to another message says nothing about this one.
    const std::optional<Content> &content = message.encoded ? message.encoded : message.sent;
    const bool isForThis = content
        && content->data.contains(acknowledgedControlId(response.message));
    return isForThis ? SendResult::Refused : SendResult::MayHaveArrived;
}

} // namespace millrace
