// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/warnings/split_segments.h"

#include "engine/script/member_path.h"
#include "engine/script/step_generator.h"

#include <algorithm>

namespace millrace {

namespace {

void collectWrittenSegments(const ScriptElement &iterator, QSet<QByteArray> &segments)
{
    for (const ScriptElement &step : childElements(iterator)) {
        if (!step.enabled)
            continue;
        const std::optional<MemberPath> path = memberPath(step.properties.value("messageSegment"));
        if (path && !path->keys.isEmpty() && path->keys.front().trimmed().size() == 5)
            segments << path->keys.front().trimmed().mid(1, 3); // Without its quotes.
        collectWrittenSegments(step, segments);
    }
}

QList<QByteArray> segmentNamesIn(const QByteArray &message)
{
    QList<QByteArray> names;
    bool startsLine = true;
    for (qsizetype at = 0; at < message.size(); ++at) {
        const bool endsLine = message[at] == '\r' || message[at] == '\n';
        if (std::exchange(startsLine, endsLine) && !endsLine)
            names << message.mid(at, 3);
    }
    return names;
}

// Counts the runs of `segment`, where only the `separators` end one.
int runsOf(const QByteArray &segment, const QList<QByteArray> &names,
           const QSet<QByteArray> &separators)
{
    int runs = 0;
    bool isInRun = false;
    for (const QByteArray &name : names) {
        if (name == segment)
            runs += std::exchange(isInRun, true) ? 0 : 1;
        else if (separators.contains(name))
            isInRun = false;
    }
    return runs;
}

} // namespace

std::shared_ptr<const SplitSegmentCheck> SplitSegmentCheck::create(
    const TransformerConfig &transformer)
{
    SplitSegmentCheck check;
    check.m_template = transformer.outboundTemplate.trimmed();
    if (transformer.outbound.name != u"HL7V2"
        || (check.m_template.isEmpty() && transformer.inbound.name != u"HL7V2"))
        return nullptr;
    for (const ScriptElement &step : transformer.steps) {
        QSet<QByteArray> segments;
        if (step.enabled)
            collectWrittenSegments(step, segments);
        if (!segments.isEmpty())
            check.m_written.push_back(segments);
    }
    return check.m_written.empty() ? nullptr : std::make_shared<const SplitSegmentCheck>(check);
}

QByteArray SplitSegmentCheck::splitSegment(const QByteArray &input, const QByteArray &output) const
{
    const QList<QByteArray> before = segmentNamesIn(m_template.isEmpty() ? input : m_template);
    const QList<QByteArray> after = segmentNamesIn(output);
    for (const QSet<QByteArray> &written : m_written) {
        // Notes, and what the same Iterator writes, belong between the repetitions.
        QSet<QByteArray> separators(before.begin(), before.end());
        separators.subtract(written).remove("NTE");
        for (const QByteArray &segment : written) {
            if (segment != "NTE"
                && runsOf(segment, after, separators)
                    > std::max(1, runsOf(segment, before, separators)))
                return segment;
        }
    }
    return {};
}

} // namespace millrace
