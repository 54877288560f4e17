// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runtime/jobs/repair_preview.h"

#include "engine/model/message/earlier_runs.h"
#include "engine/runtime/jobs/reprocess_planner.h"
#include "engine/runtime/preview_runner.h"
#include "engine/testing/history_check.h"
#include "engine/testing/output_comparison.h"

#include <QDeadlineTimer>

namespace millrace {

namespace {

// Counts what the runs for the chosen destinations have made, until its time is up.
class RepairPreviewer final : public ReplayObserver
{
public:
    RepairPreviewer(const ReprocessPlanner &planner, std::chrono::milliseconds time)
        : m_planner(planner), m_comparison(planner.channel()), m_time(time)
    {}

    bool isOutOfTime() const { return m_deadline.hasExpired(); }

    // Makes `input` run as it would in the job.
    void prepare(MessageId id, RawMessage &input)
    {
        const Result<ReprocessStep> step = m_planner.plan(id, std::nullopt);
        if (!step || !step->input.run)
            return; // The message has changed in the meantime.

        const auto run = std::make_shared<RunRecord>();
        run->skipped = step->input.run->skipped;
        input.run = run;
        input.sourceMap = step->input.sourceMap;
        input.destinationIds = step->decision.destinations;
        m_decisions[id] = step->decision;
    }

    bool needsAttachments() const override { return true; }
    bool assumesDelivery() const override { return true; }
    void addDeployment(const RunNotes &, const std::optional<RunNotes> &) override
    {
        m_deadline.setRemainingTime(m_time);
    }
    void addRefused(MessageId, const QString &) override { addUnknown(); }
    void addUnchecked(MessageId, UncheckedMessages::Reason, const QString &) override
    {
        addUnknown();
    }

    void compare(const ReplayedMessage &stored, const ReplayedMessage &,
                 const std::optional<ReplayedMessage> &repaired) override
    {
        const auto decision = m_decisions.find(stored.message.messageId);
        if (!repaired || !repaired->message.processed || decision == m_decisions.end())
            return addUnknown();

        const std::vector<MetaDataId> &running = decision->second.destinations;
        std::set<Finding> findings{Finding::Same};
        std::set<QString> fields;
        for (const MetaDataId id : running) {
            const ConnectorMessage *row = connectorAt(repaired->message, id);
            if (row && row->sent)
                findings.insert(compareAt(stored, *repaired, *row, fields));
            else if (isMeantFor(id, stored.message, decision->second))
                findings.insert(Finding::WithoutContent);
        }
        ++countOf(*findings.begin());

        const auto followsRunning = [&](MetaDataId id) {
            return std::ranges::find_first_of(running, precedingInChain(m_planner.channel(), id))
                != running.end();
        };
        m_preview.lackingResponses += std::ranges::any_of(running, followsRunning) ? 1 : 0;
    }

    ReprocessPreview result()
    {
        std::ranges::stable_sort(m_preview.differences, std::greater(),
                                 &ReprocessPreview::Difference::messages);
        return m_preview;
    }

private:
    enum class Finding { Unknown, WithoutContent, Changed, Added, Same }; // In order of precedence.

    // A copy also runs for the destinations that had filtered the original, or never got it.
    bool isMeantFor(MetaDataId id, const Message &stored, const ReprocessDecision &decision) const
    {
        if (m_planner.isRepair())
            return std::ranges::count(decision.followers, id) == 0;
        const ConnectorMessage *was = connectorAt(stored, id);
        return decision.destinations.size() == 1 || (was && was->status != MessageStatus::Filtered);
    }

    qint64 &countOf(Finding finding)
    {
        switch (finding) {
        case Finding::Unknown: return m_preview.unknown;
        case Finding::WithoutContent: return m_preview.withoutContent;
        case Finding::Changed: return m_preview.changed;
        case Finding::Added: return m_preview.added;
        case Finding::Same: break;
        }
        return m_preview.same;
    }

    // The messages that were no longer run arrive here too.
    void addUnknown() { m_preview.unknown += isOutOfTime() ? 0 : 1; }

    // `fields` has those in which the message is already known to differ.
    Finding compareAt(ReplayedMessage stored, const ReplayedMessage &repaired,
                      const ConnectorMessage &row, std::set<QString> &fields)
    {
        const MetaDataId id = row.metaDataId;
        addServer(m_preview.servers, id, m_planner.check().serverOf(id, row.sent->data));

        stored.message = withLatestContent(stored.message, id);
        const ConnectorMessage *was = connectorAt(stored.message, id);
        if (!was || (!was->sent && was->sendAttempts == 0)) {
            addExample(row);
            ++m_preview.addedAt[id];
            return Finding::Added;
        }

        using Kind = OutputComparison::Verdict::Kind;
        const OutputComparison::Verdict verdict = m_comparison.verdictOn(stored, repaired, id);
        if (verdict.kind != Kind::Changed)
            return verdict.kind == Kind::Same ? Finding::Same : Finding::Unknown;

        addExample(row);
        for (const TestDifference &difference : verdict.differences)
            addDifference(difference, fields);
        return Finding::Changed;
    }

    void addExample(const ConnectorMessage &row)
    {
        constexpr size_t maxExamples = 20;
        constexpr qsizetype maxBytes = 8 << 20;
        if (m_preview.examples.size() >= maxExamples || m_exampleBytes > maxBytes)
            return;
        m_exampleBytes += row.sent->data.size();
        m_preview.examples.push_back({row.messageId, row.metaDataId, *row.sent, row.encoded});
    }

    void addDifference(const TestDifference &difference, std::set<QString> &fields)
    {
        constexpr size_t maxFields = 100; // The names of JSON members can be data.
        constexpr qsizetype maxValueLength = 60;
        const QString field = groupName(difference).remove(u"[*]"_s);
        const QString before = difference.expected.value_or(QString());
        const QString after = difference.actual.value_or(QString());

        std::vector<ReprocessPreview::Difference> &all = m_preview.differences;
        auto known = std::ranges::find(all, field, &ReprocessPreview::Difference::field);
        if (known == all.end() && all.size() >= maxFields)
            return;
        if (known == all.end())
            known = all.insert(known, {field, 0, before, after});

        known->messages += fields.insert(field).second ? 1 : 0;
        const bool canBeQuoted = before != after
            && std::max(before.size(), after.size()) <= maxValueLength;
        if (known->before != before || known->after != after || !canBeQuoted)
            known->before = known->after = std::nullopt;
    }

    const ReprocessPlanner &m_planner;
    const OutputComparison m_comparison;
    const std::chrono::milliseconds m_time;
    QDeadlineTimer m_deadline = QDeadlineTimer::Forever; // Starts once the channel is deployed.
    std::map<MessageId, ReprocessDecision> m_decisions;
    ReprocessPreview m_preview;
    qsizetype m_exampleBytes = 0;
};

// Returns the setup in which `channel` runs as reprocessing would run it.
Result<PreviewSetup> setupOfRepair(const ChannelConfig &channel, const PreviewRunner &previews)
{
    // The result must not depend on answers that were recorded for development.
    const PreviewSetup setup{.channel = channel, .savedCalls = SavedCalls::Ignored};
    ASSIGN_OR_RETURN(std::optional<ChannelCode> code,
                     previews.currentCode(channel.id, std::nullopt));
    if (!code)
        return setup;
    code->channel = channel;
    return withCode(previews.withSharedCode(setup), std::move(*code));
}

} // namespace

Result<ReprocessPreview> previewRepair(const std::vector<MessageId> &ids,
                                       const ReprocessPlanner &planner,
                                       std::chrono::milliseconds time, MessageReader &reader,
                                       const PreviewRunner &previews, const JobControl &control)
{
    ASSIGN_OR_RETURN(const PreviewSetup setup, setupOfRepair(planner.channel(), previews));
    RepairPreviewer previewer(planner, time);
    std::stop_source stop;
    const auto progress = [&](qint64) {
        if (!control.checkpoint(0, 0) || previewer.isOutOfTime())
            stop.request_stop();
    };
    const Result<TestObstacle> obstacle = replayMessages(
        setup, ids, reader, std::bind_front(&PreviewRunner::open, &previews), previewer,
        stop.get_token(), progress, std::bind_front(&RepairPreviewer::prepare, &previewer));
    if (control.isStopped())
        return Error{ErrorCode::Stopped, JobControl::reason()};
    if (!obstacle && !stop.stop_requested())
        return obstacle.error();

    ReprocessPreview preview = previewer.result();
    preview.total = std::ssize(ids);
    if (obstacle)
        preview.obstacle = obstacle->text;
    return preview;
}

} // namespace millrace
