// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/warnings/payload_structure.h"

#include "engine/base/literals.h"
#include "engine/channel/attachment/attachment_tokens.h"
#include "engine/datatype/envelope_scanner.h"

namespace millrace {

namespace {

bool isInterchange(const QByteArray &text)
{
    const QByteArrayView start = QByteArrayView(text).trimmed();
    return start.startsWith("ISA") || start.startsWith("UNA") || start.startsWith("UNB");
}

bool hasAdjacentTokens(const std::optional<Content> &content)
{
    return content && content->data.contains('}' + attachmentTokenStart.toByteArray());
}

} // namespace

Diagnostics checkEnvelope(const QByteArray &payload, const std::function<OutputSources()> &sources)
{
    // An attachment that is not here may hold segments.
    if (!isInterchange(payload) || hasAttachmentTokens(payload))
        return {};
    QByteArrayList faults = EnvelopeScanner::scan(payload).faults;
    if (faults.isEmpty())
        return {};

    bool hasReceivedOne = false;
    for (const QByteArray &received : sources().received) {
        const EnvelopeReport envelope = EnvelopeScanner::scan(received);
        hasReceivedOne = hasReceivedOne || (envelope.hasEnvelope && isInterchange(received));
        faults.removeIf([&](const QByteArray &fault) { return envelope.faults.contains(fault); });
    }
    if (!hasReceivedOne || faults.isEmpty())
        return {};
    return {diagnostic("broken-envelope"_code, {QString::fromLatin1(faults.join(", "))})};
}

Diagnostics checkJoinedPayloads(const Destination &destination, const ConnectorMessage &message)
{
    static const QString payloadsKey = u"as4Payloads"_s;
    const Value payloads = message.sourceMap.value(payloadsKey);
    if (!payloads.list() || payloads.list()->size() < 2 || destination.keepsAttachmentsApart())
        return {};

    const QByteArray payload = destination.config().properties.value(
        destination.properties().payloadKey());
    const bool isJoined = (payload.contains("message.encodedData")
                           && hasAdjacentTokens(message.encoded))
        || (payload.contains("message.rawData") && hasAdjacentTokens(message.raw));
    if (!isJoined)
        return {};
    return {diagnostic("joined-payloads"_code, {QString::number(payloads.list()->size())})};
}

} // namespace millrace
