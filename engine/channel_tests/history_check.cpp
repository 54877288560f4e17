// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel_tests/history_check.h"

#include "engine/base/side_thread.h"
#include "engine/channel_tests/history_tally.h"
#include "engine/channel_tests/stored_input.h"
#include "engine/model/imported_message.h"
#include "engine/preview/channel_preview.h"

#include <QDateTime>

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

// A stored message and, once it has run, its new results.
struct Rerun
{
    Message stored;
    RawMessage input;
    PreviewOutput output = {};
    RunNotes notes = {};
    TimeSpan span = {};
    bool hasTimedOut = false;
};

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

// Makes each destination reply as it did, so that only the edit causes differences.
ChannelPreview::Replay replayOf(const Message &stored)
{
    ChannelPreview::Replay replay{stored.importId.value_or(stored.messageId), {}, unusedNewContent};
    for (const ConnectorMessage &connector : stored.connectorMessages) {
        if (connector.isSource())
            continue;
        if (connector.response) {
            replay.replies[connector.metaDataId] = {*connector.response, connector.connectorMap};
        } else if (connector.sendAttempts > 0 && connector.status == MessageStatus::Error) {
            replay.replies[connector.metaDataId] = {
                {MessageStatus::Error, {}, {}, connector.processingError}};
        }
    }
    return replay;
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

class HistoryCheck
{
public:
    HistoryCheck(const PreviewSetup &setup, MessageReader &reader, ReplayObserver &observer,
                 std::stop_token stop, const std::function<void(qint64)> &progress)
        : m_setup(setup), m_reader(reader), m_stop(std::move(stop)), m_progress(progress),
          m_observer(observer)
    {
        m_setup.replies.clear();
        m_setup.timeout = testScriptTimeout;
        // The receivers of the other channel would get each stored message a second time.
        m_setup.recorded.setFlag(SideEffect::Channels, false);
        m_setup.allowed.setFlag(SideEffect::Channels, false);
    }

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
        const Result<void> opened = start({}, [&](std::vector<Rerun> &) {
            m_preview = open(m_setup, m_stop);
            deployed = takeDeployNotes(*m_preview);
        });
        if (!opened)
            return opened.error();
        finishOldest();
        addOieDifferences(deployed, std::nullopt);
        const TestObstacle &obstacle = deployed.obstacle;
        if (!obstacle.text.isEmpty() && !m_stop.stop_requested())
            return obstacle;

        constexpr size_t batchesAhead = 3;
        for (auto next = ids.begin(); next != ids.end() && !m_stop.stop_requested();) {
            ASSIGN_OR_RETURN(std::vector<Rerun> batch, read(next, ids.end()));
            if (auto started = start(std::move(batch), [this](auto &reruns) { process(reruns); });
                !started)
                return started.error();
            if (m_running.size() >= batchesAhead)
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
    const std::vector<RepeatedOieDifference> &oieDifferences() const { return m_oieDifferences; }
    /// Requires that run() has succeeded.
    QByteArray recording() const { return m_preview->calls().recording().text(); }

private:
    using IdIterator = std::vector<MessageId>::const_iterator;
    struct Batch
    {
        std::vector<Rerun> reruns;
        std::future<void> done = {};
    };

    // Batches keep the threads from waking each other for every message.
    Result<std::vector<Rerun>> read(IdIterator &next, IdIterator end)
    {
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
            if (input && isFinished(*stored)) {
                keepChosenDestinations(*stored, *input);
                bytes += input->content.size();
                reruns.push_back({std::move(*stored), std::move(*input)});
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
        constexpr int maxTimeoutsInARow = 3;
        for (Rerun &rerun : reruns) {
            if (m_stop.stop_requested())
                return;
            rerun.hasTimedOut = m_timeoutsInARow >= maxTimeoutsInARow;
            if (rerun.hasTimedOut)
                continue;
            rerun.span.from = QDateTime::currentMSecsSinceEpoch();
            rerun.output = m_preview->process(std::move(rerun.input), replayOf(rerun.stored));
            rerun.span.to = QDateTime::currentMSecsSinceEpoch();
            rerun.notes = takeRunNotes(*m_preview);
            rerun.hasTimedOut = rerun.span.to - rerun.span.from >= m_setup.timeout.count();
            m_timeoutsInARow = rerun.hasTimedOut ? m_timeoutsInARow + 1 : 0;
        }
    }

    void addOieDifferences(const RunNotes &notes, std::optional<MessageId> message)
    {
        for (const OieDifference &difference : notes.oieDifferences) {
            auto same = std::ranges::find(m_oieDifferences, difference,
                                          &RepeatedOieDifference::difference);
            if (same == m_oieDifferences.end())
                same = m_oieDifferences.insert(same, {difference});
            if (message)
                same->messages.push_back(*message);
        }
    }

    void finishOldest()
    {
        Batch &batch = m_running.front();
        // Reporting progress is also how a job learns that it was canceled.
        while (batch.done.wait_for(std::chrono::milliseconds(50)) != std::future_status::ready)
            m_progress(m_done);
        for (Rerun &rerun : batch.reruns) {
            const MessageId id = rerun.stored.messageId;
            const TestObstacle &obstacle = rerun.notes.obstacle;
            m_blocked |= obstacle.blocked;
            m_unrecorded |= obstacle.unrecorded;
            addOieDifferences(rerun.notes, id);
            if (obstacle.blocked || !obstacle.text.isEmpty())
                m_observer.addUnchecked(id, UncheckedReason::Blocked, obstacle.text);
            else if (rerun.hasTimedOut)
                m_observer.addUnchecked(id, UncheckedReason::TimedOut, {});
            else if (rerun.output.messages.empty())
                m_observer.addRefused(id, rerun.output.error);
            else
                m_observer.compare(std::move(rerun.stored),
                                   std::move(rerun.output.messages.front()), rerun.span);
            ++m_done;
        }
        m_running.pop_front();
        m_progress(m_done);
    }

    PreviewSetup m_setup;
    MessageReader &m_reader;
    const std::stop_token m_stop;
    const std::function<void(qint64)> &m_progress;
    ReplayObserver &m_observer;
    SideEffects m_blocked;
    SideEffects m_unrecorded;
    std::vector<RepeatedOieDifference> m_oieDifferences;
    qint64 m_done = 0;
    int m_timeoutsInARow = 0; // Used on m_thread.
    std::unique_ptr<ChannelPreview> m_preview;
    std::deque<Batch> m_running;
    SideThread m_thread{u"History Check Preview Thread"_s};
};

} // namespace

Result<HistoryCheckReport> checkAgainstHistory(const HistoryCheckRequest &request,
                                               const std::vector<MessageId> &ids,
                                               MessageReader &reader, const OpenPreview &open,
                                               const std::stop_token &stop,
                                               const std::function<void(qint64)> &progress,
                                               ChannelVersion version)
{
    HistoryTally tally(request.setup.channel, request.ignored, version);
    HistoryCheck check(request.setup, reader, tally, stop, progress);
    ASSIGN_OR_RETURN(const TestObstacle obstacle, check.run(ids, open));
    HistoryCheckReport report = tally.report();
    report.obstacle = {obstacle.text, obstacle.blocked | check.blocked(),
                       obstacle.unrecorded | check.unrecorded()};
    report.oieDifferences = check.oieDifferences();
    if (request.setup.recorded)
        report.recording = check.recording();
    return report;
}

Result<TestObstacle> replayMessages(const PreviewSetup &setup, const std::vector<MessageId> &ids,
                                    MessageReader &reader, const OpenPreview &open,
                                    ReplayObserver &observer, const std::stop_token &stop,
                                    const std::function<void(qint64)> &progress)
{
    return HistoryCheck(setup, reader, observer, stop, progress).run(ids, open);
}

} // namespace millrace
