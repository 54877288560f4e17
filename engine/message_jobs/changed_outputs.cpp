// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/message_jobs/changed_outputs.h"

#include "engine/channel_tests/global_dependencies.h"
#include "engine/channel_tests/history_check.h"
#include "engine/channel_tests/partial_run_comparison.h"
#include "engine/channel_tests/stored_input.h"
#include "engine/message_jobs/reprocess_planner.h"
#include "engine/runtime/preview_runner.h"

#include <QDateTime>

namespace millrace {

namespace {

// Returns whether `destination` comes after an enabled one that is not `running`.
bool followsSkipped(MetaDataId destination, const std::vector<MetaDataId> &running,
                    const ChannelConfig &channel)
{
    for (const ConnectorConfig &earlier : channel.destinations) {
        if (earlier.metaDataId == destination)
            break;
        if (earlier.enabled && std::ranges::count(running, earlier.metaDataId) == 0)
            return true;
    }
    return false;
}

// A complete run shows which outputs have changed. The resend runs at most those destinations,
// so further checks leave out the ones that would then send something else.
class ChangedOutputFinder
{
public:
    ChangedOutputFinder(PreviewSetup setup, QStringList ignored, const ReprocessPlanner &planner,
                        const RunningDestinations &running, MessageReader &reader,
                        const PreviewRunner &previews, const JobControl &control)
        : m_setup(std::move(setup)), m_ignored(std::move(ignored)), m_planner(planner),
          m_running(running), m_reader(reader), m_previews(previews), m_control(control)
    {}

    Result<DestinationsByMessage> find(const std::vector<MessageId> &ids, ReprocessPlan &plan)
    {
        ASSIGN_OR_RETURN(const TestObstacle obstacle, compareCompleteRuns(ids));
        if (!obstacle.text.isEmpty()) {
            return Error{ErrorCode::Invalid,
                         u"The output of channel \"%1\" cannot be compared: %2"_s.arg(
                             m_setup.channel.name, obstacle.text)};
        }
        plan.isDeployScriptBlocked = bool(obstacle.blocked);

        // Leaving one destination out can affect a later one, so this repeats until none is.
        DestinationsByMessage checked;
        while (checked != changed()) {
            checked = changed();
            const DestinationsByMessage sends = sendsOf(checked);
            checkGlobalKeys(sends);
            if (checked == changed())
                RETURN_IF_ERROR(checkPartialRuns(ids, sends));
        }

        for (const MessageId id : ids)
            count(id, plan);
        return checked;
    }

private:
    using Kind = OutputComparison::Verdict::Kind;
    // What one destination last got of a message.
    struct Output
    {
        MessageId storedIn = 0; // The message itself, or a copy.
        OutputComparison::Verdict verdict = {};
    };

    Result<TestObstacle> replay(const PreviewSetup &setup, const std::vector<MessageId> &ids,
                                ReplayObserver &observer, const InputVariant &variant = {}) const
    {
        const auto progress = [this](qint64) { m_control.report(0, 0); };
        return replayMessages(setup, ids, m_reader,
                              std::bind_front(&PreviewRunner::open, &m_previews), observer,
                              m_control.stop, progress, variant);
    }

    DestinationsByMessage changed() const
    {
        DestinationsByMessage found;
        for (const auto &[id, outputs] : m_outputs) {
            for (const auto &[destination, output] : outputs) {
                if (output.verdict.kind == Kind::Changed)
                    found[id].push_back(destination);
            }
        }
        return found;
    }

    // Returns what the job would send of the `changed` outputs.
    DestinationsByMessage sendsOf(const DestinationsByMessage &changed) const
    {
        DestinationsByMessage sends;
        for (const auto &[id, destinations] : changed) {
            if (!m_control.checkpoint(0, 0))
                break;
            if (std::vector<MetaDataId> running = m_running(id, destinations); !running.empty())
                sends[id] = std::move(running);
        }
        return sends;
    }

    Result<TestObstacle> compareCompleteRuns(const std::vector<MessageId> &ids)
    {
        std::set<MessageId> toReplay;
        for (auto id = ids.begin(); id != ids.end() && m_control.checkpoint(0, 0); ++id) {
            const auto found = m_planner.lastOutputs(*id);
            if (!found)
                continue;
            auto &outputs = m_outputs[*id];
            for (const auto &[destination, message] : *found) {
                outputs[destination] = {message};
                toReplay.insert(message);
            }
        }

        OutputComparison comparison(m_setup.channel, m_ignored);
        ASSIGN_OR_RETURN(const TestObstacle obstacle,
                         replay(m_setup, {toReplay.begin(), toReplay.end()}, comparison));
        for (auto &[id, outputs] : m_outputs) {
            for (auto &[destination, output] : outputs)
                output.verdict = comparison.verdict(output.storedIn, destination);
        }
        return obstacle;
    }

    // Leaves out the destinations that name a global key which a skipped one sets.
    void checkGlobalKeys(const DestinationsByMessage &sends)
    {
        const GlobalDependencies dependencies = globalDependenciesOf(
            {m_setup.channel, *m_previews.withSharedCode(m_setup).libraries});
        for (const auto &[id, running] : sends) {
            const std::set<MetaDataId> sorted(running.begin(), running.end());
            for (const MetaDataId destination : running) {
                const auto needed = dependencies.find(destination);
                if (needed != dependencies.end() && !std::ranges::includes(sorted, needed->second))
                    m_outputs[id][destination].verdict.kind = Kind::Unknown;
            }
        }
    }

    // Previews the resend of `sends`, and leaves out those that would be wrong or duplicates.
    Result<void> checkPartialRuns(std::vector<MessageId> ids, const DestinationsByMessage &sends)
    {
        std::vector<std::pair<MessageId, MetaDataId>> toCheck;
        for (const auto &[id, running] : sends) {
            for (const MetaDataId destination : running) {
                if (followsSkipped(destination, running, m_setup.channel))
                    toCheck.emplace_back(id, destination);
            }
        }
        if (toCheck.empty())
            return {};

        PreviewSetup setup = m_setup;
        setup.clock = QDateTime::currentMSecsSinceEpoch(); // Both runs must write the same time.
        std::erase_if(ids, [&sends](MessageId id) { return !sends.contains(id); });
        PartialRunComparison comparison(setup.channel, m_ignored,
                                        std::bind_front(&ChangedOutputFinder::loadLastCopy, this));
        const auto asResent = [&](MessageId id, RawMessage &input) {
            limitTo(sends.at(id), id, input);
        };
        RETURN_IF_ERROR(replay(setup, ids, comparison, asResent));

        // If one message gets a stale value, then the others that run the same destinations get
        // the right one only by chance.
        std::set<std::pair<std::vector<MetaDataId>, MetaDataId>> unsafe;
        for (const auto &[id, destination] : toCheck) {
            if (!comparison.matchesCompleteRun(id, destination))
                unsafe.emplace(sends.at(id), destination);
        }
        for (const auto &[id, destination] : toCheck) {
            OutputComparison::Verdict &verdict = m_outputs[id][destination].verdict;
            if (unsafe.contains({sends.at(id), destination}))
                verdict.kind = Kind::Unknown;
            else if (comparison.repeatsLastCopy(id, destination))
                verdict = {Kind::Same};
        }
        return {};
    }

    // Makes `input` skip all other destinations, whose stored maps it gets as in a real resend.
    void limitTo(const std::vector<MetaDataId> &destinations, MessageId id, RawMessage &input) const
    {
        input.destinationIds = destinations;
        const Result<ReprocessStep> step = m_planner.plan(id, destinations);
        if (!step || !step->input.run)
            return; // The message has changed in the meantime.

        const auto run = std::make_shared<RunRecord>();
        run->skipped = step->input.run->skipped;
        input.run = run;
    }

    std::optional<ReplayedMessage> loadLastCopy(MessageId id, MetaDataId destination) const
    {
        const auto &outputs = m_outputs.at(id);
        const auto output = outputs.find(destination);
        if (output == outputs.end() || output->second.storedIn == id)
            return std::nullopt;
        const Result<Message> copy = m_reader.load(m_setup.channel.id, output->second.storedIn);
        if (!copy)
            return std::nullopt;
        return ReplayedMessage{*copy, processingSpan(*copy), loadSentAttachments(m_reader, *copy)};
    }

    Kind finalKindOf(const Output &output, MetaDataId destination) const
    {
        if (output.verdict.kind != Kind::Same)
            return output.verdict.kind;
        const Result<bool> mayDiffer = m_planner.mayScriptActDifferently(output.storedIn,
                                                                         destination);
        return !mayDiffer || *mayDiffer ? Kind::Unknown : Kind::Same;
    }

    void count(MessageId id, ReprocessPlan &plan) const
    {
        if (!m_outputs.contains(id)) {
            plan.uncompared.add(id);
            return;
        }

        std::set<Kind> kinds;
        std::set<QString> fields;
        for (const auto &[destination, output] : m_outputs.at(id)) {
            kinds.insert(finalKindOf(output, destination));
            fields.insert(output.verdict.fields.begin(), output.verdict.fields.end());
        }

        constexpr size_t maxFields = 100; // The names of JSON members can be data.
        for (const QString &field : fields) {
            if (plan.differences.size() < maxFields || plan.differences.contains(field))
                ++plan.differences[field];
        }

        if (kinds.contains(Kind::Dropped))
            plan.dropped.add(id);
        if (kinds.contains(Kind::Unknown))
            plan.uncompared.add(id);
        plan.unchanged += kinds == std::set{Kind::Same} ? 1 : 0;
        plan.resolved += kinds.empty() ? 1 : 0;
    }

    const PreviewSetup m_setup;
    const QStringList m_ignored;
    const ReprocessPlanner &m_planner;
    const RunningDestinations &m_running;
    MessageReader &m_reader;
    const PreviewRunner &m_previews;
    const JobControl &m_control;
    std::map<MessageId, std::map<MetaDataId, Output>> m_outputs; // Lacks unreadable messages.
};

} // namespace

Result<PreviewSetup> setupOfComparison(const ChannelConfig &channel,
                                       ReprocessRequest::Version version,
                                       const PreviewRunner &previews)
{
    // What is sent again must not depend on answers that were recorded for development.
    const PreviewSetup setup{.channel = channel, .savedCalls = SavedCalls::Ignored};
    if (version != ReprocessRequest::Version::Deployed)
        return setup;

    ASSIGN_OR_RETURN(std::optional<ChannelCode> code,
                     previews.currentCode(channel.id, std::nullopt));
    if (!code)
        return setup;
    code->channel = channel;
    return withCode(previews.withSharedCode(setup), std::move(*code));
}

Result<DestinationsByMessage> findChangedOutputs(
    const std::vector<MessageId> &ids, const ReprocessRequest &request,
    const ReprocessPlanner &planner, const RunningDestinations &running, MessageReader &reader,
    const PreviewRunner &previews, const JobControl &control, ReprocessPlan &plan)
{
    ASSIGN_OR_RETURN(PreviewSetup setup,
                     setupOfComparison(planner.channel(), request.plannedVersion, previews));
    ChangedOutputFinder finder(std::move(setup), request.ignored, planner, running, reader,
                               previews, control);
    return finder.find(ids, plan);
}

} // namespace millrace
