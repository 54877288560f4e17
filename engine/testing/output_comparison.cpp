// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/testing/output_comparison.h"

#include "engine/authoring/documents.h"
#include "engine/channel/attachment/token_text.h"
#include "engine/channel_xml/document_parts.h"
#include "engine/testing/code_units.h"
#include "engine/testing/message_results.h"

namespace millrace {

namespace {

// Returns null unless the destination has sent the message, has tried to, or is going to.
const ConnectorMessage *sendAt(const Message &message, MetaDataId destination)
{
    const auto row = std::ranges::find(message.connectorMessages, destination,
                                       &ConnectorMessage::metaDataId);
    if (row == message.connectorMessages.end() || row->status == MessageStatus::Filtered)
        return nullptr;
    return row->status != MessageStatus::Error || row->sent || row->sendAttempts > 0 ? &*row
                                                                                     : nullptr;
}

TestResults outputOf(const ConnectorMessage &send, const ChannelConfig &channel)
{
    Message message;
    message.connectorMessages = {send};
    TestResults parts = resultsOf(message, channel, {});
    const QString prefix = connectorPart(send.metaDataId) + u'/';
    const QString sent = prefix + "sent"_L1;
    const QString payload = parts.contains(sent) ? sent : QString(prefix + "encoded"_L1);
    const QString settings = prefix + "settings/"_L1;
    for (const QString &name : parts.keys()) {
        if (name != payload && !name.startsWith(settings))
            parts.remove(name);
    }
    return parts;
}

// Returns the code of a destination that is a script. What that has done is not stored.
QByteArray sentCodeOf(const ConnectorMessage &send)
{
    const Result<PropertyTree> sent = authoring::readElement(send.sent->data);
    if (!sent)
        return {};
    QByteArray code;
    for (const PropertyTree &setting : sent->children) {
        if (isScriptElement(*sent, setting))
            code += bareCodeOf(setting.text);
    }
    return code;
}

// Returns what each token in the Sent content stands for, or nothing if one is not stored. Streamed
// data and the attachments of other messages stay what they are, so their IDs suffice.
std::optional<QByteArrayList> sentAttachmentsOf(const ConnectorMessage &send,
                                                const std::vector<Attachment> &attachments)
{
    QByteArrayList contents;
    for (const AttachmentToken &token : tokensIn(send.sent->data)) {
        const auto found = std::ranges::find(attachments, token.id, &Attachment::id);
        if (found != attachments.end() && !found->streamed)
            contents += found->content;
        else if (found != attachments.end() || !token.isLocal() || !token.hasGeneratedId())
            contents += token.id.toUtf8();
        else
            return std::nullopt;
    }
    return contents;
}

bool isCausedByRun(const TestDifference &difference, const ReplayedMessage &stored,
                   const ReplayedMessage &rerun)
{
    if (!difference.expected || !difference.actual)
        return false;
    const QString &was = *difference.expected;
    const QString &is = *difference.actual;

    // Times do not count, because a sender often writes the same time as the channel.
    const std::optional<Content> &raw = stored.message.connectorMessages.front().raw;
    const QByteArray input = raw ? raw->data : QByteArray();
    return differsByRun(was, stored.span, is, rerun.span) && !differsInValueOfInput(was, is, input)
        && !differsInValueOfInput(is, was, input);
}

} // namespace

OutputComparison::Verdict OutputComparison::verdictOn(const ReplayedMessage &stored,
                                                      const ReplayedMessage &rerun,
                                                      MetaDataId destination) const
{
    const ConnectorMessage *was = sendAt(stored.message, destination);
    const ConnectorMessage *is = sendAt(rerun.message, destination);
    if (!is || (was && !was->sent))
        return {Verdict::Kind::Unknown};

    std::vector<TestDifference> differences;
    if (!was) {
        differences.push_back({connectorPart(destination) + "/status"_L1, {}, {}, {}});
    } else if (!is->sent || !is->encoded || !was->encoded || was->sent->data != is->sent->data
               || was->encoded->data != is->encoded->data) { // Taking them apart is slow.
        differences = compareResults(outputOf(*was, m_channel), outputOf(*is, m_channel), m_channel,
                                     m_rules);
    }
    bool lacksAttachment = false;
    if (was && is->sent) {
        const QString prefix = connectorPart(destination);
        if (was->sent->data != is->sent->data && sentCodeOf(*was) != sentCodeOf(*is))
            differences.push_back({prefix + "/script"_L1, {}, {}, {}});
        const auto before = sentAttachmentsOf(*was, stored.attachments);
        const auto after = sentAttachmentsOf(*is, rerun.attachments);
        lacksAttachment = !before || !after;
        if (!lacksAttachment && *before != *after)
            differences.push_back({prefix + "/attachments"_L1, {}, {}, {}});
    }
    Verdict result{lacksAttachment ? Verdict::Kind::Unknown : Verdict::Kind::Same};
    for (const TestDifference &difference : differences) {
        if (isCausedByRun(difference, stored, rerun))
            continue;
        result.differences.push_back(difference);
        if (!difference.isIgnored && !m_rules.matches(difference))
            result.kind = Verdict::Kind::Changed;
    }
    return result;
}

} // namespace millrace
