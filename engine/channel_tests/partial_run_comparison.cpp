// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel_tests/partial_run_comparison.h"

namespace millrace {

namespace {

QStringList writesOfDestination(const ReplayedMessage &run, MetaDataId destination)
{
    QStringList writes;
    for (const ListedCall &call : run.notes.calls) {
        if (call.isWrite && call.position.connector == destination)
            writes << call.name << QString::fromUtf8(call.content);
    }
    return writes;
}

// Returns all that a destination has sent or written.
QString textOfDestination(const ReplayedMessage &run, MetaDataId destination)
{
    QStringList texts = writesOfDestination(run, destination);
    for (const ConnectorMessage &row : run.message.connectorMessages) {
        if (row.metaDataId == destination && row.sent)
            texts += QString::fromUtf8(row.sent->data);
    }
    return texts.join(u' ');
}

} // namespace

void PartialRunComparison::compare(const ReplayedMessage &stored, const ReplayedMessage &complete,
                                   const std::optional<ReplayedMessage> &partial)
{
    if (!partial)
        return;

    // The maps of the skipped destinations can have times and attachments of the stored run.
    ReplayedMessage resend = *partial;
    resend.span.from = stored.span.from;
    std::ranges::copy(stored.attachments, std::back_inserter(resend.attachments));

    const auto isSameText = [&](const QString &first, const QString &second) {
        return first == second || differsByRun(first, complete.span, second, resend.span);
    };
    for (const ConnectorConfig &destination : m_channel.destinations) {
        using Kind = OutputComparison::Verdict::Kind;
        const MetaDataId id = destination.metaDataId;
        if (std::ranges::count(resend.message.connectorMessages, id, &ConnectorMessage::metaDataId)
            == 0)
            continue;

        const bool hasSameOutput = m_outputs.verdictOn(complete, resend, id).kind == Kind::Same;
        const bool hasSameWrites = std::ranges::equal(writesOfDestination(complete, id),
                                                      writesOfDestination(resend, id), isSameText);
        const bool lacksValueOfInput = differsInValueOfInput(
            textOfDestination(complete, id), textOfDestination(resend, id),
            rawInputOf(stored.message), RunValues::UuidsAndTimes);
        if (!hasSameOutput || !hasSameWrites || lacksValueOfInput)
            continue;
        m_same.emplace(stored.message.messageId, id);

        const std::optional<ReplayedMessage> copy = m_lastCopy(stored.message.messageId, id);
        if (copy && m_outputs.verdictOn(*copy, resend, id).kind == Kind::Same)
            m_repeated.emplace(stored.message.messageId, id);
    }
}

} // namespace millrace
