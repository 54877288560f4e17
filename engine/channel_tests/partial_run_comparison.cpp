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

} // namespace

void PartialRunComparison::compare(const ReplayedMessage &stored, const ReplayedMessage &complete,
                                   const std::optional<ReplayedMessage> &partial)
{
    if (!partial)
        return;

    // The maps of the skipped destinations can contain the time of the stored run.
    ReplayedMessage resend = *partial;
    resend.span.from = stored.span.from;
    m_outputs.compare(complete, resend, std::nullopt);

    const auto isSameText = [&](const QString &first, const QString &second) {
        return first == second || differsByRun(first, complete.span, second, resend.span);
    };
    for (const ConnectorConfig &destination : m_channel.destinations) {
        using Kind = OutputComparison::Verdict::Kind;
        const MetaDataId id = destination.metaDataId;

        // Unknown is no difference: the preview lacks the attachments of skipped destinations.
        const Kind kind = m_outputs.verdict(complete.message.messageId, id).kind;
        const bool hasSameOutput = kind == Kind::Same || kind == Kind::Unknown;
        const bool hasSameWrites = std::ranges::equal(writesOfDestination(complete, id),
                                                      writesOfDestination(resend, id), isSameText);
        if (hasSameOutput && hasSameWrites)
            m_same.emplace(stored.message.messageId, id);
    }
}

} // namespace millrace
