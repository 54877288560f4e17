// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/testing/history_check.h"

#include "engine/base/check.h"
#include "engine/base/large_blocks.h"
#include "engine/base/side_thread.h"
#include "engine/channel/preview/channel_preview.h"
#include "engine/model/message/imported_message.h"
#include "engine/testing/channel_edits.h"
#include "engine/testing/effect_count.h"
#include "engine/testing/oie_syntax.h"
#include "engine/testing/stored_input.h"

#include <QDateTime>
#include <QDeadlineTimer>
#include <QElapsedTimer>

#include <deque>

namespace millrace {

namespace {

using UncheckedReason = UncheckedMessages::Reason;

// Decoding the content that is neither compared nor replayed would take much of the time.
constexpr ContentType unusedStoredContent[] = {ContentType::ProcessedRaw, ContentType::Transformed,
                                               ContentType::ResponseTransformed,
                                               ContentType::ResponseMap};
constexpr ContentType unusedNewContent[] = {ContentType::ConnectorMap, ContentType::ResponseMap,
                                            ContentType::SourceMap};
constexpr ContentType unusedContentOfTwoRuns[] = {ContentType::SourceMap};

// How many of the newest messages run even if the time for a check is up.
constexpr size_t alwaysRun = 10;

// A stored message and, once it has run, its new results.
struct Rerun
{
    ReplayedMessage stored;
    RawMessage input;
    std::optional<RawMessage> variant = {}; // If set, the input for `before`.
    ChannelRun after = {};
    ChannelRun before = {}; // In the Baseline.
    bool isLate = false; // If so, it has not run, because the time was up.

    // Returns whether saving memory matters more than saving time.
    bool isLarge() const { return input.content.size() > HistoryCheckRequest::affordableSize; }
};

// Most stages and versions of a message have the same content, so one copy of each will do.
void shareEqualContents(Rerun &rerun)
{
    QByteArrayList known{rerun.input.content};
    const auto share = [&known](Message &message) {
        for (ConnectorMessage &row : message.connectorMessages) {
            for (std::optional<Content> *content :
                 {&row.raw, &row.processedRaw, &row.transformed, &row.encoded, &row.sent}) {
                if (!*content)
                    continue;
                if (const qsizetype at = known.indexOf((*content)->data); at >= 0)
                    (*content)->data = known.at(at);
                else
                    known += (*content)->data;
            }
        }
    };
    share(rerun.stored.message);
    std::ranges::for_each(rerun.after.output.messages, share);
    std::ranges::for_each(rerun.before.output.messages, share);
}

// What one run has freed would otherwise stay with its threads while the next one allocates anew.
void releaseSpareMemory(Rerun &rerun)
{
    if (!rerun.isLarge())
        return;
    shareEqualContents(rerun);
    returnFreeMemory();
}

// Returns whether nothing is missing from the results, apart from those of queued messages.
bool isFinished(Message &stored)
{
    if (!stored.importId)
        return stored.processed;
    std::ranges::for_each(stored.connectorMessages, restoreUnfinished);
    return std::ranges::none_of(stored.connectorMessages, [](const ConnectorMessage &row) {
        return row.status == MessageStatus::Received || row.status == MessageStatus::Pending;
    });
}

// A server's copy of a message that was repaired went only to the destinations that had failed.
void keepChosenDestinations(const Message &stored, RawMessage &input)
{
    if (!stored.importId || input.sourceMap.value(MapKey::reprocessed).toText() != u"true")
        return;
    std::vector<MetaDataId> chosen;
    for (const ConnectorMessage &connector : stored.connectorMessages) {
        if (!connector.isSource())
            chosen.push_back(connector.metaDataId);
    }
    if (!chosen.empty())
        input.destinationIds = chosen;
}

PreviewSetup setupOfReplay(PreviewSetup setup)
{
    setup.replies.clear();
    setup.timeout = testScriptTimeout;
    // The receivers of the other channel would get each stored message a second time.
    setup.recorded.setFlag(SideEffect::Channels, false);
    setup.allowed.setFlag(SideEffect::Channels, false);
    return setup;
}

class HistoryCheck
{
public:
    // `before` is the setup of the Baseline, if that is to run too.
    HistoryCheck(const PreviewSetup &setup, const std::optional<PreviewSetup> &before,
                 MessageReader &reader, ReplayObserver &observer, std::stop_token stop,
                 const std::function<void(qint64)> &progress, InputVariant variant = {})
        : m_reader(reader), m_stop(std::move(stop)), m_progress(progress), m_observer(observer),
          m_setup(setupOfReplay(setup)), m_formerSetup(before), m_variant(std::move(variant))
    {}

    // Leaves out the messages that are too large, and those that would begin after `time`. The
    // newest ones always run, since they say most about the next ones.
    void limitCost(std::chrono::milliseconds time) { m_allowedTime = time; }

    // The tasks refer to this object.
    ~HistoryCheck()
    {
        for (const Batch &batch : m_running) {
            if (batch.done.valid())
                batch.done.wait();
        }
    }

    Result<TestObstacle> run(const std::vector<MessageId> &ids, const OpenPreview &open)
    {
        RunNotes deployed;
        std::optional<RunNotes> deployedBefore;
        const Result<void> opened = start({}, [&](std::vector<Rerun> &) {
            deployed = m_after.emplace(open, m_stop).deploy(m_setup).notes;
            if (m_formerSetup)
                deployedBefore =
                    m_before.emplace(open, m_stop).deploy(setupOfReplay(*m_formerSetup)).notes;
            if (deployedBefore && !deployedBefore->obstacle.text.isEmpty()) {
                deployedBefore.reset();
                m_before.reset();
            }
        });
        if (!opened)
            return opened.error();
        finishOldest();
        m_observer.addDeployment(deployed, deployedBefore);
        if (deployedBefore)
            noteReached(*deployedBefore, deployed);
        const TestObstacle &obstacle = deployed.obstacle;
        if (!obstacle.text.isEmpty() && !m_stop.stop_requested())
            return obstacle;

        if (m_allowedTime)
            m_deadline.setRemainingTime(*m_allowedTime);
        m_newest = {ids.end() - std::ptrdiff_t(std::min(ids.size(), alwaysRun)), ids.end()};

        constexpr size_t batchesAhead = 3;
        for (auto next = ids.begin(); next != ids.end() && !m_stop.stop_requested();) {
            ASSIGN_OR_RETURN(std::vector<Rerun> batch, read(next, ids.end()));
            const size_t maxRunning = std::ranges::any_of(batch, &Rerun::isLarge) ? 1
                                                                                  : batchesAhead;
            if (auto started = start(std::move(batch), [this](auto &reruns) { process(reruns); });
                !started)
                return started.error();
            while (m_running.size() >= maxRunning)
                finishOldest();
        }
        while (!m_running.empty())
            finishOldest();
        if (m_stop.stop_requested())
            return Error{ErrorCode::Stopped, u"The check was canceled"_s};
        return obstacle;
    }

    /// Returns what the scripts of the messages were refused.
    SideEffects blocked() const { return m_blocked; }
    SideEffects unrecorded() const { return m_unrecorded; }
    const QStringList &receivers() const { return m_receivers; }
    bool hasImportedMessages() const { return m_hasImportedMessages; }
    const std::vector<MessageId> &idsThatRan() const { return m_ran; }
    /// These require that run() has succeeded.
    QByteArray recording() const { return m_after->preview().calls().recording().text(); }
    EditCoverage coverage() const
    {
        EditCoverage coverage = m_coverage;
        if (m_before) {
            coverage.before = m_before->preview().coverage(m_reachedBefore);
            coverage.after = m_after->preview().coverage(m_reachedAfter);
        }
        return coverage;
    }

private:
    using IdIterator = std::vector<MessageId>::const_iterator;
    struct Batch
    {
        std::vector<Rerun> reruns;
        std::future<void> done = {};
    };

    bool isLate(MessageId id) const { return m_deadline.hasExpired() && !m_newest.contains(id); }

    // Batches keep the threads from waking each other for every message.
    Result<std::vector<Rerun>> read(IdIterator &next, IdIterator end)
    {
        for (; isLate(*next); ++next, ++m_done)
            m_observer.addUnchecked(*next, UncheckedReason::TooSlow, {});

        constexpr std::ptrdiff_t maxMessages = 32;
        constexpr qsizetype maxBytes = 1 << 20;
        ASSIGN_OR_RETURN(std::vector<Result<Message>> batch,
                         m_reader.loadBatch(m_setup.channel.id,
                                            {next, next + std::min(maxMessages, end - next)},
                                            unusedStoredContent, maxBytes));
        std::vector<Rerun> reruns;
        qsizetype bytes = 0; // Includes attachments, which the reader has not counted.
        for (Result<Message> &stored : batch) {
            if (bytes >= maxBytes)
                break;
            const MessageId id = *next++;
            Result<RawMessage> input = stored ? storedInput(m_reader, *stored, m_setup.channel)
                                              : stored.error();
            // Attachments may have made it larger than its stored size.
            const bool isTooLarge = input && m_allowedTime
                && input->content.size() > HistoryCheckRequest::affordableSize;
            if (isTooLarge) {
                bytes += input->content.size();
                m_observer.addUnchecked(id, UncheckedReason::TooLarge, {});
                ++m_done;
                continue;
            }
            if (input && isFinished(*stored)) {
                keepChosenDestinations(*stored, *input);
                bytes += input->content.size();
                const TimeSpan span = processingSpan(*stored);
                std::vector<Attachment> attachments;
                if (m_observer.needsAttachments())
                    attachments = loadSentAttachments(m_reader, *stored);
                for (const Attachment &attachment : attachments)
                    bytes += attachment.content.size();
                reruns.push_back(
                    {{std::move(*stored), span, std::move(attachments)}, std::move(*input)});
                if (m_variant)
                    m_variant(id, reruns.back().variant.emplace(reruns.back().input));
                continue;
            }
            const std::optional<UncheckedReason> reason = input ? UncheckedReason::Unfinished
                                                                : reasonFor(input.error());
            if (!reason)
                return input.error();
            m_observer.addUnchecked(id, *reason, {});
            ++m_done;
        }
        return reruns;
    }

    static std::optional<UncheckedReason> reasonFor(const Error &error)
    {
        switch (error.code) {
        case ErrorCode::NotFound: return UncheckedReason::NoContent;
        case ErrorCode::Invalid: return UncheckedReason::Attachments;
        case ErrorCode::Corrupt: return UncheckedReason::Damaged;
        default: return std::nullopt;
        }
    }

    Result<void> start(std::vector<Rerun> reruns,
                       const std::function<void(std::vector<Rerun> &)> &work)
    {
        Batch &batch = m_running.emplace_back(Batch{std::move(reruns)});
        const auto task = std::make_shared<std::packaged_task<void()>>(
            [work, &batch] { work(batch.reruns); });
        std::future<void> done = task->get_future();
        Result<void> posted = m_thread.post([task] { (*task)(); });
        if (posted)
            batch.done = std::move(done);
        return posted;
    }

    // Runs on m_thread.
    void process(std::vector<Rerun> &reruns)
    {
        std::span<const ContentType> omitted = unusedNewContent;
        if (m_setup.tracksStatements)
            omitted = unusedContentOfTwoRuns;

        for (Rerun &rerun : reruns) {
            if (m_stop.stop_requested())
                return;
            rerun.isLate = isLate(rerun.stored.message.messageId);
            if (rerun.isLate)
                continue;

            releaseSpareMemory(rerun);
            rerun.after = m_after->replay(rerun.stored.message, rerun.input, omitted);
            releaseSpareMemory(rerun);
            if (!m_before)
                continue;

            Message replies = rerun.stored.message;
            std::erase_if(replies.connectorMessages, [this](const ConnectorMessage &row) {
                return m_observer.assumesDelivery() && !row.isSource()
                    && row.status != MessageStatus::Sent;
            });
            rerun.before = m_before->replay(replies, rerun.variant.value_or(rerun.input), omitted);
            releaseSpareMemory(rerun);
        }
    }

    // A statement in which both versions fail has not been checked, and it is not known which it
    // is.
    void noteReached(const RunNotes &before, const RunNotes &after)
    {
        if (before.hasScriptError && after.hasScriptError)
            return;
        m_reachedBefore.insert(before.reached.begin(), before.reached.end());
        m_reachedAfter.insert(after.reached.begin(), after.reached.end());
    }

    void compare(Rerun &rerun)
    {
        // Of a file that is split now, a row that fails is compared, or else the first.
        std::ranges::stable_partition(rerun.after.output.messages, [](const Message &each) {
            return !failingConnectorsOf(each).empty();
        });
        const ReplayedMessage after = takeMessage(rerun.after, 0);
        std::optional<ReplayedMessage> before;
        // The stored results are a better basis than a run that has lacked a global object.
        const bool isOnlyFormerPartial = after.notes.uncopiedObjects.empty()
            && !rerun.before.notes.uncopiedObjects.empty();
        if (rerun.before.isComparable() && !isOnlyFormerPartial) {
            before = takeMessage(rerun.before, 0);
            noteReached(before->notes, after.notes);
            m_coverage.hasComparedRuns = true;
            for (const ConnectorMessage &row : after.message.connectorMessages) {
                if (row.encoded)
                    m_coverage.connectors.insert(row.metaDataId);
            }
        }
        m_observer.compare(rerun.stored, after, before);
    }

    void finishOldest()
    {
        Batch &batch = m_running.front();
        // Reporting progress is also how a job learns that it was canceled.
        while (batch.done.wait_for(std::chrono::milliseconds(50)) != std::future_status::ready)
            m_progress(m_done);
        for (Rerun &rerun : batch.reruns) {
            const MessageId id = rerun.stored.message.messageId;
            ++m_done;
            if (rerun.isLate) {
                m_observer.addUnchecked(id, UncheckedReason::TooSlow, {});
                continue;
            }

            m_ran.push_back(id);
            const ChannelRun &run = rerun.after;
            m_hasImportedMessages |= rerun.stored.message.importId.has_value();
            m_blocked |= run.notes.obstacle.blocked;
            m_unrecorded |= run.notes.obstacle.unrecorded;
            m_receivers += run.notes.obstacle.receivers;
            m_receivers.removeDuplicates();
            if (run.isBlocked() && m_before)
                m_observer.compareBlocked(id, rerun.before, run);

            const bool isPartial = !run.notes.uncopiedObjects.empty()
                || !rerun.before.notes.uncopiedObjects.empty();
            if (run.isBlocked())
                m_observer.addUnchecked(id, UncheckedReason::Blocked, run.notes.obstacle.text);
            else if (run.hasTimedOut && rerun.before.isComparable())
                m_observer.addRefused(id, u"A script did not finish in time"_s);
            else if (run.hasTimedOut)
                m_observer.addUnchecked(id, UncheckedReason::TimedOut, {});
            else if (run.output.messages.empty() && run.output.error.isEmpty()) // Only a header.
                m_observer.addUnchecked(id, UncheckedReason::NoContent, {});
            else if (run.output.messages.empty())
                m_observer.addRefused(id, run.output.error);
            else if (isPartial && !m_observer.comparesPartialRuns())
                m_observer.addUnchecked(id, UncheckedReason::Blocked, {});
            else
                compare(rerun);
        }

        m_running.pop_front();
        m_progress(m_done);
    }

    MessageReader &m_reader;
    const std::stop_token m_stop;
    const std::function<void(qint64)> &m_progress;
    ReplayObserver &m_observer;
    SideEffects m_blocked;
    SideEffects m_unrecorded;
    QStringList m_receivers;
    EditCoverage m_coverage; // Lacks the statements, which the next two stand for.
    std::set<int> m_reachedBefore;
    std::set<int> m_reachedAfter;
    qint64 m_done = 0;
    std::vector<MessageId> m_ran;
    std::optional<std::chrono::milliseconds> m_allowedTime;
    // The next two are set before the first message goes to m_thread.
    QDeadlineTimer m_deadline{QDeadlineTimer::Forever};
    std::set<MessageId> m_newest;
    bool m_hasImportedMessages = false;
    const PreviewSetup m_setup;
    const std::optional<PreviewSetup> m_formerSetup;
    const InputVariant m_variant;
    std::optional<ChannelRunner> m_after; // Runs on m_thread, like the next one.
    std::optional<ChannelRunner> m_before;
    std::deque<Batch> m_running;
    SideThread m_thread{u"History Check Preview Thread"_s};
};

// Returns those of `ids` that an automatic check can afford, by their stored sizes. The newest are
// preferred. The others go to `observer`.
Result<std::vector<MessageId>> affordableIds(MessageReader &reader, const ChannelId &channel,
                                             std::vector<MessageId> ids, ReplayObserver &observer)
{
    constexpr qint64 affordableTotal = 6'000'000;
    if (ids.empty())
        return ids;

    MessageQuery query;
    query.channelId = channel;
    query.ids = ids;
    query.limit = int(ids.size());
    ASSIGN_OR_RETURN(const MessagePage newestFirst, reader.find(query));
    qint64 total = 0;
    for (const MessageSummary &message : newestFirst.messages) {
        const bool isTooLarge = message.rawSize > HistoryCheckRequest::affordableSize;
        total += isTooLarge ? 0 : std::max<qint64>(message.rawSize, 0);
        if (!isTooLarge && total <= affordableTotal)
            continue;
        std::erase(ids, message.messageId);
        observer.addUnchecked(message.messageId,
                              isTooLarge ? UncheckedReason::TooLarge : UncheckedReason::TooSlow,
                              {});
    }
    return ids;
}

// Returns the newest of the messages that `ran` within `milliseconds`, as many as can run several
// more times. `aggregator` is told of all others, including those that `first` has left out.
std::vector<MessageId> affordableAgain(std::vector<MessageId> ran, qint64 milliseconds,
                                       const HistoryCheckReport &first,
                                       HistoryAggregator &aggregator)
{
    for (const UncheckedMessages &each : first.unchecked) {
        using enum UncheckedMessages::Reason;
        const bool hasRun = each.reason == Blocked || each.reason == TimedOut
            || each.reason == NoReply || each.reason == SkippedWrite;
        for (qint64 at = 0; !hasRun && at < each.count; ++at)
            aggregator.addUnchecked(each.examples[std::min(size_t(at), each.examples.size() - 1)],
                                    each.reason, {});
    }

    constexpr qint64 millisecondsPerPass = 400;
    const auto fitting = size_t(std::ssize(ran) * millisecondsPerPass
                                / std::max<qint64>(milliseconds, 1));
    const auto firstKept = ran.end()
        - std::ptrdiff_t(std::min(ran.size(), std::max(fitting, alwaysRun)));
    for (auto id = ran.begin(); id != firstKept; ++id)
        aggregator.addUnchecked(*id, UncheckedReason::TooSlow, {});
    return {firstKept, ran.end()};
}

// Returns a few messages with a value that differs for no known reason, and so may be random.
std::vector<MessageId> messagesWithOtherValues(const HistoryCheckReport &report)
{
    constexpr size_t maxMessages = 10;
    std::set<MessageId> ids;
    for (const HistoryDifference &group : report.differences) {
        const auto &[id, difference] = group.examples.front();
        const bool isValue = difference.expected && difference.actual
            && !difference.part.endsWith(u"/status");
        if (isValue && (!group.isIgnored || !group.explanation.isEmpty())
            && ids.size() < maxMessages)
            ids.insert(id);
    }
    for (const UncheckedMessages &unchecked : report.unchecked) {
        if (unchecked.reason == UncheckedReason::SkippedWrite)
            ids.insert(unchecked.examples.front());
    }
    return {ids.begin(), ids.end()};
}

// Runs messages through a version and, if it is given, through the one before it.
using RunVersions =
    std::function<Result<TestObstacle>(const PreviewSetup &, const std::optional<PreviewSetup> &,
                                       const std::vector<MessageId> &, ReplayObserver &)>;

// As for a new test, a value is random if two runs disagree on it. If `report` has such a value,
// the check is repeated with `aggregator`, which must be unused. Nothing may have real effects.
Result<HistoryCheckReport> withoutRandomValues(const HistoryCheckReport &report,
                                               HistoryAggregator &aggregator,
                                               const PreviewSetup &setup,
                                               const std::optional<PreviewSetup> &before,
                                               const std::vector<MessageId> &ids,
                                               const RunVersions &run)
{
    const auto find = [&run](const PreviewSetup &version,
                             const std::vector<MessageId> &some) -> Result<RandomValues> {
        RandomValueFinder finder(version.channel);
        if (!some.empty())
            RETURN_IF_ERROR(run(version, version, some, finder));
        return finder.values();
    };
    const PreviewSetup &former = before ? *before : setup;
    ASSIGN_OR_RETURN(const RandomValues suspected, find(former, messagesWithOtherValues(report)));
    if (suspected.empty())
        return report;

    ASSIGN_OR_RETURN(RandomValues was, find(former, ids));
    ASSIGN_OR_RETURN(RandomValues is, find(setup, before ? ids : std::vector<MessageId>()));
    aggregator.ignoreRandomValues(std::move(was), std::move(is));
    RETURN_IF_ERROR(run(setup, before, ids, aggregator));
    return aggregator.report();
}

} // namespace

Result<HistoryCheckReport> checkAgainstHistory(const HistoryCheckRequest &request,
                                               const std::vector<MessageId> &ids,
                                               MessageReader &reader, const OpenPreview &open,
                                               const std::stop_token &stop,
                                               const std::function<void(qint64)> &progress,
                                               const Baseline *baseline)
{
    PreviewSetup setup = request.setup;
    std::vector<ChannelEdit> edits;
    if (baseline) {
        MILLRACE_CHECK(setup.libraries && setup.globalScripts);
        edits = editsBetween(baseline->code,
                             {setup.channel, *setup.libraries, *setup.globalScripts});
    }
    // What really happens must not happen twice, so both versions replay what one has recorded.
    const bool runsBoth = !edits.empty() && !setup.allowed;
    if (runsBoth && !setup.clock) // A time that a script writes must be the same in both.
        setup.clock = QDateTime::currentMSecsSinceEpoch();
    std::optional<QByteArray> recording;
    if (runsBoth && setup.recorded) {
        HistoryAggregator unused(request.setup.channel, {}, nullptr,
                                 HistoryAggregator::Version::Unedited);
        const std::function<void(qint64)> noProgress = [&progress](qint64) { progress(0); };
        HistoryCheck recorder(setup, std::nullopt, reader, unused, stop, noProgress);
        RETURN_IF_ERROR(recorder.run(ids, open));
        recording = setup.calls = recorder.recording();
        setup.recorded = {};
    }
    setup.tracksStatements = runsBoth;
    std::optional<PreviewSetup> before;
    if (runsBoth)
        before = withCode(setup, baseline->code);

    HistoryAggregator aggregator(request.setup.channel, request.ignored, baseline,
                                 edits.empty() ? HistoryAggregator::Version::Unedited
                                               : HistoryAggregator::Version::Edited);
    HistoryAggregator secondAggregator = aggregator;
    HistoryCheck check(setup, before, reader, aggregator, stop, progress);
    const bool isLimited = request.extent == HistoryCheckRequest::Extent::Affordable;
    std::vector<MessageId> chosen = ids;
    if (isLimited) {
        ASSIGN_OR_RETURN(chosen, affordableIds(reader, setup.channel.id, ids, aggregator));
        check.limitCost(std::chrono::milliseconds(1500));
    }

    QElapsedTimer timer;
    timer.start();
    ASSIGN_OR_RETURN(const TestObstacle obstacle, check.run(chosen, open));
    HistoryCheckReport report = aggregator.report();
    if (!setup.allowed) {
        if (std::exchange(setup.recorded, {}))
            setup.calls = check.recording();
        const std::function<void(qint64)> atEnd = [&](qint64) { progress(std::ssize(ids)); };
        const RunVersions run = [&](const auto &version, const auto &former, const auto &some,
                                    auto &observer) {
            return HistoryCheck(version, former, reader, observer, stop, atEnd).run(some, open);
        };

        // Telling random values from changed ones takes three more passes.
        if (isLimited)
            chosen = affordableAgain(check.idsThatRan(), timer.elapsed(), report, secondAggregator);
        ASSIGN_OR_RETURN(report,
                         withoutRandomValues(report, secondAggregator, setup, before, chosen, run));
    }

    report.effect.total = std::ssize(ids);
    report.obstacle = {obstacle.text, obstacle.blocked | check.blocked(),
                       obstacle.unrecorded | check.unrecorded(),
                       obstacle.receivers + check.receivers()};
    report.obstacle.receivers.removeDuplicates();
    if (request.setup.recorded)
        report.recording = recording ? *recording : check.recording();
    if (!edits.empty() && check.hasImportedMessages())
        addIntroducedWarnings(report, baseline->code,
                              {setup.channel, *setup.libraries, *setup.globalScripts});
    EditCoverage coverage = check.coverage();
    coverage.hasFoundHarm = report.changed > report.repaired;
    if (!ids.empty())
        report.uncheckedEdits = findUncheckedEdits(edits, coverage);
    return report;
}

Result<TestObstacle> replayMessages(const PreviewSetup &setup, const std::vector<MessageId> &ids,
                                    MessageReader &reader, const OpenPreview &open,
                                    ReplayObserver &observer, const std::stop_token &stop,
                                    const std::function<void(qint64)> &progress,
                                    const InputVariant &variant)
{
    const auto second = variant ? std::optional(setup) : std::nullopt;
    return HistoryCheck(setup, second, reader, observer, stop, progress, variant).run(ids, open);
}

} // namespace millrace
