// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/message_jobs/reprocess_jobs.h"

#include "engine/base/check.h"
#include "engine/base/log.h"
#include "engine/channel/batch.h"
#include "engine/channel/channel.h"
#include "engine/message_jobs/message_audit.h"
#include "engine/message_jobs/repair_preview.h"
#include "engine/message_jobs/reprocess_planner.h"
#include "engine/model/run_record.h"
#include "engine/runtime/channel_compiler.h"
#include "engine/runtime/deployment_registry.h"
#include "engine/runtime/message_router.h"
#include "engine/runtime/preview_runner.h"
#include "engine/store/message_relatives.h"
#include "engine/store/sql_message_store.h"
#include "engine/workspace/channel_repository.h"
#include "engine/workspace/event_log.h"

#include <deque>
#include <ranges>
#include <thread>

namespace millrace {

namespace {

using JobState = ReprocessJob::State;

// A run pauses if this many messages in a row have failed.
constexpr size_t failuresBeforePause = 3;

constexpr auto onlyChangedReason = "It was started with --only-changed, which has been removed"_L1;

// Where a run has made no content, the message has its earlier result again; see
// restoreUnchanged(). For the job, that run has failed.
void showRunsWithoutContent(const StoredJob &job, MessageSummary &message)
{
    for (const ConnectorSummary &attempt : message.earlierErrors) {
        const auto row = std::ranges::find(message.connectors, attempt.metaDataId,
                                           &ConnectorSummary::metaDataId);
        const bool isNewest = row != message.connectors.end() && isCompleted(row->status)
            && attempt.receivedDate >= std::max({job.created, row->receivedDate, row->sendDate});
        if (isNewest) {
            *row = attempt;
            row->status = MessageStatus::Error;
        }
    }
}

// A message that was sent again in place keeps the old results of what did not run.
void keepPartOf(const ReprocessItem &item, const StoredJob &job, MessageSummary &message)
{
    showRunsWithoutContent(job, message);
    const bool hasSourceRun = !message.connectors.empty()
        && message.connectors.front().receivedDate >= job.created;
    const auto hasRun = [&](MetaDataId id) {
        return id == sourceMetaDataId ? hasSourceRun
                                      : std::ranges::count(item.destinations, id) > 0;
    };
    std::erase_if(message.connectors,
                  [&hasRun](const ConnectorSummary &row) { return !hasRun(row.metaDataId); });
    std::erase_if(message.continuations, [&hasRun](const Continuation &next) {
        return next.connector && !hasRun(*next.connector);
    });
}

// Returns those of `ids` that are still stored.
Result<std::map<MessageId, MessageSummary>> loadResults(MessageReader &reader,
                                                        const ChannelId &channel,
                                                        std::vector<MessageId> ids)
{
    MessageQuery query;
    query.channelId = channel;
    query.limit = int(ids.size());
    query.ids = std::move(ids);
    ASSIGN_OR_RETURN(MessagePage page, reader.find(query));
    std::map<MessageId, MessageSummary> messages;
    for (MessageSummary &message : page.messages)
        messages[message.messageId] = std::move(message);
    return messages;
}

// Returns whether a message has certainly not reached the receiver of a destination.
bool hasMissed(const MessageSummary &message, MetaDataId destination)
{
    const auto row = std::ranges::find(message.connectors, destination,
                                       &ConnectorSummary::metaDataId);
    if (row == message.connectors.end())
        return std::ranges::count(message.connectors, MessageStatus::Error,
                                  &ConnectorSummary::status)
            > 0;
    return row->status == MessageStatus::Error && row->sendResult < SendResult::MayHaveArrived;
}

// Returns the results of a job that have an error.
Result<std::map<std::pair<ChannelId, MessageId>, MessageSummary>> loadFailures(
    MessageReader &reader, const ItemResults &results)
{
    constexpr size_t resultsPerQuery = 1000;
    std::map<ChannelId, std::vector<MessageId>> idsByChannel;
    for (const auto &[index, result] : results)
        idsByChannel[result.channelId].push_back(result.messageId);
    std::map<std::pair<ChannelId, MessageId>, MessageSummary> failures;
    for (const auto &[channel, ids] : idsByChannel) {
        MessageQuery query;
        query.channelId = channel;
        query.statuses = {MessageStatus::Error};
        query.limit = resultsPerQuery;
        for (size_t start = 0; start < ids.size(); start += resultsPerQuery) {
            const auto page = std::span(ids).subspan(start,
                                                     std::min(resultsPerQuery, ids.size() - start));
            query.ids.assign(page.begin(), page.end());
            ASSIGN_OR_RETURN(const MessagePage found, reader.find(query));
            for (const MessageSummary &message : found.messages)
                failures[{channel, message.messageId}] = message;
        }
    }
    return failures;
}

// A failure counts even if it has been resolved since.
ReprocessResult reprocessResultOf(const MessageSummary &message)
{
    for (const ConnectorSummary &row : message.connectors) {
        if (row.status != MessageStatus::Error)
            continue;
        if (row.error == filteredRepairError)
            return ReprocessResult::Filtered;
        if (row.metaDataId == sourceMetaDataId)
            return ReprocessResult::Failed;
        switch (row.sendResult) {
        case SendResult::NotSent: return ReprocessResult::NotSent;
        case SendResult::Refused: return ReprocessResult::Refused;
        case SendResult::MayHaveArrived: return ReprocessResult::MayHaveArrived;
        case SendResult::Accepted:
        case SendResult::Routed: return ReprocessResult::Failed;
        }
    }

    switch (message.outcome()) {
    case MessageOutcome::Resolved:
    case MessageOutcome::Failed: return ReprocessResult::Failed;
    case MessageOutcome::Unconfirmed: return ReprocessResult::MayHaveArrived;
    case MessageOutcome::Waiting: return ReprocessResult::Waiting;
    case MessageOutcome::Filtered: return ReprocessResult::Filtered;
    case MessageOutcome::Simulated:
    case MessageOutcome::Delivered: break;
    }
    return ReprocessResult::Accepted;
}

// Returns whether destinations have tried to send the message, and none of them has reached its
// receiver. A script that fails as "not sent" has not tried to reach one.
bool hasReachedNoReceiver(const MessageSummary &message, const ChannelConfig &channel)
{
    bool hasTried = false;
    for (const ConnectorSummary &row : message.connectors) {
        if (row.metaDataId == sourceMetaDataId || row.status == MessageStatus::Filtered)
            continue;
        const ConnectorConfig *config = channel.connector(row.metaDataId);
        if (row.status != MessageStatus::Error || row.sendResult != SendResult::NotSent
            || row.sendAttempts == 0 || !config || config->transportName == "JavaScript Writer"_L1)
            return false;
        hasTried = true;
    }
    return hasTried;
}

// Returns whether a run has taken a message out of a queue, and has made nothing to replace it.
bool hasLostPlace(const MessageSummary &message, const std::vector<KeptPlace> &places)
{
    return std::ranges::any_of(places, [&message](const KeptPlace &place) {
        const auto row = std::ranges::find(message.connectors, place.destination,
                                           &ConnectorSummary::metaDataId);
        return row == message.connectors.end()
            || (row->status == MessageStatus::Error && row->sendAttempts == 0);
    });
}

// Fails if stored content would take credentials to one of `servers` without the user's consent.
Result<void> checkServersConfirmed(const auto &servers, const ReprocessRequest &request)
{
    for (const QString &server : servers) {
        if (request.way == ReprocessWay::StoredContent
            && !request.confirmedServers.contains(server)) {
            return Error{
                ErrorCode::Invalid,
                u"%1 would get changed credentials with the stored content, which needs your confirmation"_s
                    .arg(server)};
        }
    }
    return {};
}

// Like withRoutedFailures(). A channel that lacks the chosen key column uses its default one.
Result<std::vector<ReprocessRequest>> followPaths(const std::vector<ReprocessRequest> &chosen,
                                                  MessageReader &reader,
                                                  const ChannelRepository &channels,
                                                  const JobControl &control)
{
    ASSIGN_OR_RETURN(auto requests, withRoutedFailures(chosen, reader, control.stop));
    std::vector<bool> hasColumn;
    for (const ReprocessRequest &request : requests) {
        const auto channel = channels.find(request.messages.query.channelId);
        hasColumn.push_back(
            channel
            && std::ranges::any_of(channel->metaDataColumns, [&](const MetaDataColumn &column) {
                   return column.name.compare(request.keyColumn.value_or(QString()),
                                              Qt::CaseInsensitive)
                       == 0;
               }));
    }
    // If no channel has the column, planning reports that.
    const bool isKnown = std::ranges::count(hasColumn, true) > 0;
    for (size_t at = 0; isKnown && at < requests.size(); ++at) {
        if (!hasColumn[at])
            requests[at].keyColumn.reset();
    }
    return requests;
}

// Merges the lists of several channels by the time of their originals, keeping the order of each.
std::vector<ReprocessItem> mergeByReceipt(std::vector<std::deque<ReprocessItem>> lists,
                                          const StoredJob &job)
{
    // The repairs and the copies of one channel can have arrived within the same millisecond.
    const auto isOlder = [&job](const ReprocessItem &a, const ReprocessItem &b) {
        if (job.channelOf(a.request) == job.channelOf(b.request))
            return a.firstId < b.firstId;
        return a.received < b.received;
    };

    std::vector<ReprocessItem> merged;
    for (;;) {
        std::erase_if(lists, [](const auto &list) { return list.empty(); });
        if (lists.empty())
            return merged;
        const auto next = std::ranges::min_element(
            lists, isOlder, [](const auto &list) -> const auto & { return list.front(); });
        merged.push_back(std::move(next->front()));
        next->pop_front();
    }
}

std::vector<ChannelId> channelsOfJob(const StoredJob &job)
{
    std::vector<ChannelId> ids;
    for (size_t request = 0; request < job.requests.size(); ++request) {
        if (std::ranges::count(ids, job.channelOf(request)) == 0)
            ids.push_back(job.channelOf(request));
    }
    return ids;
}

// Gives `way` to a job that repairs and has none yet.
Result<void> setWay(StoredJob &job, std::optional<ReprocessWay> way)
{
    const std::optional<ReprocessWay> own = job.repairs() ? job.requests.front().way
                                                          : ReprocessWay::ProcessAgain;
    if (own && way && own != way) {
        return Error{ErrorCode::Invalid,
                     u"Job %1 uses %2, which cannot be changed. Start a new job instead."_s.arg(
                         QString::number(job.id), reprocessWayName(*own))};
    }
    if (!own && !way) {
        return Error{
            ErrorCode::Invalid,
            u"Choose whether to send the stored content or to process the messages again"_s};
    }

    for (ReprocessRequest &request : job.requests) {
        if (request.isRepair())
            request.way = own ? own : way;
    }
    return {};
}

std::vector<ReprocessPlan> plansOf(const std::vector<ReprocessSelection> &selections)
{
    std::vector<ReprocessPlan> plans;
    std::ranges::transform(selections, std::back_inserter(plans), &ReprocessSelection::plan);
    return plans;
}

// A repair and a resend of the same channel select the same messages, so each leaves out some that
// the other sends.
qint64 countLeftOut(const std::vector<ReprocessSelection> &selections)
{
    std::map<ChannelId, std::set<MessageId>> sent;
    qint64 count = 0;
    for (const ReprocessSelection &selection : selections) {
        const auto [ofChannel, isFirst] = sent.try_emplace(selection.plan.channelId);
        if (isFirst)
            count += selection.leftOut + std::ssize(selection.items);
        for (const ReprocessItem &item : selection.items)
            count -= ofChannel->second.insert(item.messageId).second ? 1 : 0;
    }
    return std::max<qint64>(count, 0);
}

// Removes the requests that have nothing to do from `job`, together with their selections, so that
// it is listed as what it does. Repairs come first afterward.
void removeIdleRequests(StoredJob &job, std::vector<ReprocessSelection> &selections)
{
    for (size_t at = selections.size(); at-- > 0;) {
        if (selections[at].items.empty()) {
            selections.erase(selections.begin() + std::ptrdiff_t(at));
            job.requests.erase(job.requests.begin() + std::ptrdiff_t(at));
        }
    }
    std::ranges::stable_partition(job.requests, &ReprocessRequest::isRepair);
    std::ranges::stable_partition(selections, &ReprocessPlan::isRepair, &ReprocessSelection::plan);
}

// Returns the attributes of the event of a run, which has reprocessed the items `done`.
QMap<QString, QString> runAttributes(const StoredJob &job, const std::vector<ReprocessItem> &done,
                                     const ChannelRepository &channels)
{
    QMap<QString, QString> attributes{{u"job"_s, QString::number(job.id)},
                                      {u"state"_s, jobStateName(job.state)},
                                      {u"count"_s, QString::number(done.size())},
                                      {u"remaining"_s, QString::number(job.total - job.position)}};
    if (const std::optional<ReprocessWay> way = job.requests.front().way)
        attributes.insert(u"way"_s, reprocessWayName(*way));

    std::map<ChannelId, std::vector<MessageId>> ids;
    for (const ReprocessItem &item : done)
        ids[job.channelOf(item.request)].push_back(item.messageId);
    if (channelsOfJob(job).size() == 1) {
        attributes.insert(u"channelId"_s, job.channelOf(0));
        attributes.insert(u"messageIds"_s, messageIdRanges(ids[job.channelOf(0)]));
        return attributes;
    }

    for (const auto &[id, ofChannel] : ids) {
        const auto channel = channels.find(id);
        attributes.insert(u"messageIds (%1)"_s.arg(channel ? channel->name : id),
                          messageIdRanges(ofChannel));
    }
    return attributes;
}

// Returns StoredJob::results, completed from the messages `made` as they are now.
Result<std::map<qint64, ReprocessResult>> currentResults(const StoredJob &job,
                                                         const ItemResults &made,
                                                         const ReprocessJobStore &jobs,
                                                         MessageReader &reader,
                                                         const std::stop_token &stop)
{
    constexpr size_t resultsPerQuery = 1000;
    std::map<qint64, ReprocessResult> results = job.results;
    std::map<ChannelId, std::vector<qint64>> missing;
    for (const auto &[index, message] : made) {
        if (!results.contains(index) && index < job.total)
            missing[message.channelId].push_back(index);
    }

    if (missing.empty())
        return results;
    const Result<std::vector<ReprocessItem>> items = jobs.items(job);
    if (!items && items.error().code == ErrorCode::Corrupt)
        return results; // It must not hide the other jobs.
    RETURN_IF_ERROR(items);
    for (const auto &[channel, indexes] : missing) {
        for (size_t start = 0; start < indexes.size(); start += resultsPerQuery) {
            if (stop.stop_requested())
                return Error{ErrorCode::Stopped, JobControl::reason()};
            const auto page = std::span(indexes).subspan(
                start, std::min(resultsPerQuery, indexes.size() - start));
            std::vector<MessageId> ids;
            for (const qint64 index : page)
                ids.push_back(made.at(index).messageId);
            const auto messages = loadResults(reader, channel, std::move(ids));
            if (!messages && messages.error().code != ErrorCode::NotFound)
                return messages.error();
            for (const qint64 index : page) {
                results[index] = ReprocessResult::Removed;
                if (!messages || !messages->contains(made.at(index).messageId))
                    continue;
                MessageSummary message = messages->at(made.at(index).messageId);
                keepPartOf((*items)[size_t(index)], job, message);
                results[index] = reprocessResultOf(message);
            }
        }
    }
    return results;
}

ReprocessJob describeJob(const StoredJob &stored, const ItemResults &made,
                         const std::map<qint64, ReprocessResult> &results)
{
    ReprocessJob job{.id = stored.id,
                     .state = stored.state,
                     .reason = stored.reason,
                     .created = stored.created,
                     .updated = stored.updated,
                     .recipients = stored.requests.front().recipients,
                     .channelIds = channelsOfJob(stored),
                     .destinationNames = stored.destinationNames,
                     .total = stored.total,
                     .way = stored.requests.front().way,
                     .wasOnlyChanged = stored.wasOnlyChanged};
    for (const auto &[index, message] : made)
        job.messages[message.channelId].add(message.messageId);
    for (const auto &[index, result] : results)
        ++job.results[result];

    // A paused job has results past its position, which it will try again.
    const qint64 handled = std::max(stored.position,
                                    results.empty() ? 0 : results.rbegin()->first + 1);
    job.results[ReprocessResult::LeftOut] = handled - std::ssize(results);
    std::erase_if(job.results, [](const auto &entry) { return entry.second == 0; });
    return job;
}

// Requires that `job` is not running, although it may be stored as Running.
Result<void> markCanceled(ReprocessJobStore &jobs, StoredJob &job, const QString &reason)
{
    ASSIGN_OR_RETURN(const ItemResults results, jobs.results(job));
    job.position = ReprocessJobStore::position(job, results);
    job.state = JobState::Canceled;
    job.reason = reason;
    return jobs.save(job, ReprocessJobStore::Activity::Idle);
}

} // namespace

// One start of a stored job.
class ReprocessJobs::Run
{
public:
    Run(ReprocessJobs &owner, const JobControl &control, ReprocessRequest::Extent extent)
        : m_owner(owner), m_control(control), m_extent(extent),
          m_reader(owner.m_messages.openReader())
    {}

    // Also ends a run that is left by std::bad_alloc.
    ~Run()
    {
        const std::lock_guard lock(m_owner.m_jobsMutex);
        if (m_hasBegun)
            m_owner.m_running.erase(m_job.id);
    }

    Result<JobOutcome> execute(qint64 id, std::optional<ReprocessWay> way)
    {
        RETURN_IF_ERROR(prepare(id, way));
        RETURN_IF_ERROR(begin(way));
        const qint64 first = m_job.position;
        while (m_state == JobState::Running)
            step();
        for (; !m_unjudged.empty(); m_unjudged.pop_front())
            judge(m_unjudged.front(), resultOf(m_unjudged.front()));
        // Each message that has had its turn is counted once.
        MILLRACE_CHECK(m_outcome.done + m_outcome.failed + m_outcome.skipped
                       == m_job.position - first);
        if (const Result<void> ended = end(); !ended && m_outcome.abortReason.isEmpty())
            m_outcome.abortReason = ended.error().message;
        m_outcome.remaining = m_job.total - m_job.position;
        const QMap<QString, QString> attributes = runAttributes(m_job, m_done, m_owner.m_channels);
        for (auto attribute = attributes.begin(); attribute != attributes.end(); ++attribute)
            m_control.annotate(attribute.key(), attribute.value());
        if (m_outcome.done == 0 && m_outcome.failed == 0 && !m_outcome.abortReason.isEmpty())
            return Error{ErrorCode::Stopped, m_outcome.abortReason};
        return m_outcome;
    }

private:
    // A message that this run has sent again.
    struct SentItem
    {
        qint64 position = 0;
        ReprocessItem item;
        MessageId messageId = 0; // That of the result.
        std::vector<KeptPlace> keptPlaces = {};
    };

    Result<void> prepare(qint64 id, std::optional<ReprocessWay> way)
    {
        m_outcome.jobId = id;
        ASSIGN_OR_RETURN(m_job, m_owner.m_jobs.job(id));
        if (m_job.wasOnlyChanged) {
            return Error{
                ErrorCode::Invalid,
                u"Job %1 cannot be resumed. %2"_s.arg(QString::number(id), onlyChangedReason)};
        }
        if (m_job.state != JobState::Finished) { // Otherwise begin() refuses it.
            RETURN_IF_ERROR(setWay(m_job, way));
            if (m_job.repairs())
                RETURN_IF_ERROR(checkClock(m_job.created));
        }
        ASSIGN_OR_RETURN(m_items, m_owner.m_jobs.items(m_job));
        for (ReprocessRequest request : m_job.requests) {
            // The list says what is copied, even if the job's own repair has queued it elsewhere.
            if (!request.isRepair())
                request.waiting = ReprocessRequest::Waiting::Include;
            ASSIGN_OR_RETURN(ReprocessPlanner planner, m_owner.plannerFor(*m_reader, request));
            std::vector<MessageId> ids;
            for (const ReprocessItem &item : m_items) {
                if (item.request == m_planners.size())
                    ids.push_back(item.messageId);
            }
            if (!ids.empty() && request.outdated == ReprocessRequest::Outdated::LeaveOut)
                RETURN_IF_ERROR(planner.findOutdated(ids, m_control.stop));
            m_planners.push_back(std::move(planner));
        }
        return checkDestinations();
    }

    // Otherwise the rest of the list would be used up without being sent.
    Result<void> checkDestinations() const
    {
        for (size_t at = size_t(m_job.position); at < m_items.size(); ++at) {
            const ChannelConfig &channel = m_planners[m_items[at].request].channel();
            for (const MetaDataId id : m_items[at].destinations) {
                if (const ConnectorConfig *config = channel.connector(id);
                    !config || !config->enabled) {
                    return Error{
                        ErrorCode::Invalid,
                        u"Job %1 sends to destination %2 of channel \"%3\", which is now disabled or removed"_s
                            .arg(QString::number(m_job.id), QString::number(id), channel.name)};
                }
            }
        }
        return {};
    }

    Result<void> begin(std::optional<ReprocessWay> way)
    {
        const std::lock_guard lock(m_owner.m_jobsMutex);
        if (m_owner.m_running.contains(m_job.id))
            return Error{ErrorCode::Busy, u"Job %1 is running"_s.arg(m_job.id)};
        RETURN_IF_ERROR(m_owner.keepResults(*m_reader));
        ASSIGN_OR_RETURN(m_job, m_owner.m_jobs.job(m_job.id)); // It may have run meanwhile.
        if (m_job.state == JobState::Finished)
            return Error{ErrorCode::Invalid, u"Job %1 has finished"_s.arg(m_job.id)};
        RETURN_IF_ERROR(setWay(m_job, way));

        ASSIGN_OR_RETURN(const ItemResults results, m_owner.m_jobs.results(m_job));
        m_job.position = ReprocessJobStore::position(m_job, results);
        m_firstUntried = results.empty() ? 0 : results.rbegin()->first + 1;
        if (m_job.resends()) {
            ASSIGN_OR_RETURN(m_sentByOthers, m_owner.sendsSince(m_job));
        }

        SendSet own;
        for (size_t at = size_t(m_job.position); at < m_items.size(); ++at) {
            ReprocessItem item = m_items[at];
            if (subtractSendsOfOthers(item))
                own.add(m_job.channelOf(item.request), item);
        }

        m_job.results.erase(m_job.results.lower_bound(m_job.position), m_job.results.end());
        m_job.hasAllResults = false;
        m_job.state = JobState::Running;
        m_job.reason.clear();
        m_job.user = Actor::current().user;
        ++m_job.run;
        RETURN_IF_ERROR(m_owner.m_jobs.save(m_job, ReprocessJobStore::Activity::Active));
        m_owner.m_running[m_job.id] = {std::move(own)};
        m_hasBegun = true;
        return {};
    }

    // Returns whether anything is left of `item`. A repair sees for itself what has been sent.
    bool subtractSendsOfOthers(ReprocessItem &item) const
    {
        return m_job.requests[item.request].isRepair()
            || m_sentByOthers.subtractFrom(m_job.channelOf(item.request), item)
            != SendSet::Overlap::All;
    }

    void stop(JobState state, const QString &reason)
    {
        m_state = state;
        m_outcome.abortReason = reason;
    }

    bool isCanceled() const
    {
        const std::lock_guard lock(m_owner.m_jobsMutex);
        return m_owner.m_running.at(m_job.id).isCanceled;
    }

    // Handles the item at the job's position, or ends the run.
    void step()
    {
        if (m_job.position >= m_job.total)
            return stop(JobState::Finished, {});
        if (!m_control.checkpoint(m_job.position, m_job.total) || isCanceled()) {
            return m_owner.m_isClosing ? stop(JobState::Interrupted, u"The engine was shut down"_s)
                                       : stop(JobState::Canceled, u"The job was canceled"_s);
        }

        const ReprocessItem &item = m_items[size_t(m_job.position)];
        if (const Result<void> ran = reprocess(item); !ran) {
            if (ran.error().code == ErrorCode::Stopped && (m_control.isStopped() || isCanceled()))
                return; // The next step ends the run.
            if (!isAboutMessage(ran.error()))
                return stop(JobState::Paused, ran.error().message);
            Log::error("engine", u"A message was not reprocessed"_s,
                       {{"channel", m_planners[item.request].channel().name},
                        {"message", QString::number(item.messageId)},
                        Log::reason(ran.error())});
            m_outcome.addFailure(item.messageId, ran.error().message);
        }

        ++m_job.position;
        judgeResults();
        if (m_job.position < m_job.total)
            pauseIfNeeded();
    }

    void pauseIfNeeded()
    {
        if (m_lostPlace != 0) {
            return stop(
                JobState::Paused,
                u"Message %1 was waiting in a queue, and has failed without new content"_s.arg(
                    m_lostPlace));
        }
        // Each pause needs a new message that has failed, so that resuming always gets further.
        if (m_failures >= failuresBeforePause && m_job.position > m_firstUntried) {
            const QString reason = u"%1 messages in a row have failed"_s.arg(m_failures);
            return stop(JobState::Paused,
                        m_failedAt.isEmpty() ? reason
                                             : u"%1 at %2"_s.arg(reason, m_failedAt.join(u", "_s)));
        }
        if (m_extent == ReprocessRequest::Extent::FirstMessage && m_outcome.done > 0)
            m_state = JobState::Paused; // The user has asked for this, so it is no abortReason.
    }

    // Returns false if the following messages would fail with `error` too. Only a write can tell an
    // outage of the database from, say, the missing file of one attachment.
    bool isAboutMessage(const Error &error)
    {
        if (error.code == ErrorCode::NotFound || error.code == ErrorCode::Corrupt)
            return true;
        const std::lock_guard lock(m_owner.m_jobsMutex);
        return error.code != ErrorCode::Stopped
            && m_owner.m_jobs.save(m_job, ReprocessJobStore::Activity::Active).ok();
    }

    Result<void> reprocess(ReprocessItem item)
    {
        const ReprocessPlanner &planner = m_planners[item.request];
        const ChannelId &channelId = planner.channel().id;
        if (!subtractSendsOfOthers(item)) {
            ++m_outcome.skipped;
            return {};
        }

        RETURN_IF_ERROR(waitForLastResult());

        // Otherwise two repairs could both find that a destination lacks the message.
        const auto turn = m_owner.turnOf(channelId).acquire(m_control.stop);
        if (!turn)
            return Error{ErrorCode::Stopped, JobControl::reason()};

        ASSIGN_OR_RETURN(ReprocessStep planned, planner.plan(item.messageId, item.destinations));
        // An earlier item has routed a successor, which has had its attempt and was not in the
        // plan.
        const bool hasNewSuccessor = planned.messageId != item.messageId
            && planned.original != item.original;
        if (hasNewSuccessor) {
            ++m_outcome.skipped;
            return {};
        }

        RETURN_IF_ERROR(checkClock(planned.lastStored));
        // A channel that was removed and imported again uses the same IDs for other messages.
        if (m_job.run > 1 && planned.originalReceived > m_job.created) {
            return Error{
                ErrorCode::NotFound,
                u"it is newer than the job, so its ID was used again or the clock was set back"_s};
        }

        const bool sendsStored = m_job.requests[item.request].way == ReprocessWay::StoredContent;
        m_outcome.leftOpen += sendsStored && !planned.decision.obstacles.empty() ? 1 : 0;
        if (planned.decision.skip != ReprocessDecision::Skip::No) {
            ++m_outcome.skipped;
            return {};
        }

        // The credentials may have been changed since the job was planned.
        RETURN_IF_ERROR(
            checkServersConfirmed(planned.decision.serversToConfirm, m_job.requests[item.request]));
        for (const QString &server : planned.serversOfSkipped) {
            if (m_job.requests[item.request].confirmedServers.contains(server))
                continue;
            m_outcome.addFailure(
                item.messageId,
                u"%1 would get the changed credentials, because a skipped destination has supplied "
                "that server. Send an edited copy or a resend to both destinations."_s.arg(server));
            return {};
        }

        const std::vector<KeptPlace> keptPlaces = planned.input.run ? planned.input.run->keptPlaces
                                                                    : std::vector<KeptPlace>();
        const bool runsSource = planned.decision.action != ReprocessDecision::Action::SendStored;
        ASSIGN_OR_RETURN(const MessageId sent,
                         runsSource ? process(channelId, std::move(planned.input))
                                    : sendStored(planner, planned));
        ++m_outcome.done;
        m_outcome.scriptsRanAgain += runsSource ? 1 : 0;

        // The caller takes this for a message of the channel that it has named first.
        m_outcome.lastMessageId = channelId == m_job.channelOf(0) ? sent : 0;
        m_done.push_back(item);
        m_lastResult = {channelId, sent};
        m_unjudged.push_back({m_job.position, item, sent, keptPlaces});
        return {};
    }

    // A run from Raw may still be in the source queue. In a job that both repairs and resends, the
    // next item could be the same message, or stored content that would overtake it.
    Result<void> waitForLastResult() const
    {
        if (m_done.empty() || !m_job.repairs() || !m_job.resends())
            return {};
        return waitUntilProcessed(m_lastResult.channelId, m_lastResult.messageId);
    }

    Result<void> waitUntilProcessed(const ChannelId &channelId, MessageId id) const
    {
        constexpr std::chrono::milliseconds pollInterval{2};
        while (m_control.checkpoint(m_job.position, m_job.total) && !isCanceled()) {
            ASSIGN_OR_RETURN(const auto last, Relatives::summaryOf(*m_reader, channelId, id));
            if (!last || last->processed)
                return {};
            const auto channel = m_owner.m_deployments.channel(channelId);
            if (!channel || channel->state() == ChannelState::Stopped)
                return Error{ErrorCode::Stopped, u"A channel of the job was stopped"_s};
            std::this_thread::sleep_for(pollInterval);
        }
        return Error{ErrorCode::Stopped, JobControl::reason()};
    }

    // Each send changes the message, so the next destination is planned from what is stored then.
    // Only the last records the job's progress, so that a resumed job skips none of them.
    Result<MessageId> sendStored(const ReprocessPlanner &planner, const ReprocessStep &whole)
    {
        const std::vector<MetaDataId> &ids = whole.decision.destinations;
        for (const MetaDataId id : ids) {
            ASSIGN_OR_RETURN(const ReprocessStep step,
                             ids.size() == 1 ? whole
                                             : planner.plan(whole.messageId, std::vector{id}));
            if (step.decision.skip != ReprocessDecision::Skip::No)
                continue;
            RETURN_IF_ERROR(m_owner.m_router.sendStoredContent(
                planner.channel().id, step.stored, id == ids.back() ? inputId() : QString()));
        }
        return whole.messageId;
    }

    QString inputId() const { return ReprocessJobStore::inputId(m_job, m_job.position); }

    // Returns the message that has the result.
    Result<MessageId> process(const ChannelId &channelId, RawMessage input)
    {
        input.inputId = inputId();
        ASSIGN_OR_RETURN(DispatchResult result,
                         m_owner.m_router.reprocess(channelId, std::move(input)));
        result.delivered({}); // There is no sender to reply to.
        return result.messageId;
    }

    // Returns nothing if the message cannot be read.
    std::optional<MessageSummary> resultOf(const SentItem &sent) const
    {
        auto stored = loadResults(*m_reader, m_job.channelOf(sent.item.request), {sent.messageId});
        if (!stored || stored->empty())
            return std::nullopt;
        return std::move(stored->begin()->second);
    }

    // A source queue processes the messages later. The run gets ahead of it only by as many as may
    // fail before a pause.
    void judgeResults()
    {
        for (; !m_unjudged.empty(); m_unjudged.pop_front()) {
            const SentItem &sent = m_unjudged.front();
            const bool mustKnow = m_extent == ReprocessRequest::Extent::FirstMessage
                || (m_job.position < m_job.total
                    && m_failures + m_unjudged.size() >= failuresBeforePause);
            std::optional<MessageSummary> message = resultOf(sent);
            if (message && !message->processed) {
                // After an error, the next step ends the run.
                if (!mustKnow
                    || !waitUntilProcessed(m_job.channelOf(sent.item.request), sent.messageId))
                    return;
                message = resultOf(sent);
            }
            judge(sent, std::move(message));
        }
    }

    void judge(const SentItem &sent, std::optional<MessageSummary> message)
    {
        if (!message)
            return noteSuccess();

        keepPartOf(sent.item, m_job, *message);
        const ReprocessResult result = reprocessResultOf(*message);
        if (result != ReprocessResult::Waiting)
            m_job.results[sent.position] = result;
        switch (result) {
        case ReprocessResult::Filtered:
            m_outcome.filtered += sent.item.destinations.empty() ? 0 : 1;
            break;
        case ReprocessResult::Accepted:
            m_outcome.delivered += message->outcome() == MessageOutcome::Delivered;
            break;
        case ReprocessResult::Waiting: ++m_outcome.waiting; break;
        default: m_outcome.endedInError += message->outcome() != MessageOutcome::Unconfirmed;
        }

        if (message->outcome() == MessageOutcome::Failed)
            noteFailure(sent, *message);
        else if (result != ReprocessResult::Filtered) // A filter says nothing about the receiver.
            noteSuccess();
    }

    void noteFailure(const SentItem &sent, const MessageSummary &message)
    {
        ++m_failures;
        for (const ConnectorSummary &row : message.connectors) {
            if (row.status == MessageStatus::Error && !m_failedAt.contains(row.connectorName))
                m_failedAt += row.connectorName;
        }
        if (hasLostPlace(message, sent.keptPlaces))
            m_lostPlace = sent.item.messageId;

        if (!hasReachedNoReceiver(message, m_planners[sent.item.request].channel()))
            m_firstUnsent.reset();
        else if (!m_firstUnsent)
            m_firstUnsent = sent.position;
    }

    void noteSuccess()
    {
        m_failures = 0;
        m_failedAt.clear();
        m_firstUnsent.reset();
    }

    Result<void> end()
    {
        const std::lock_guard lock(m_owner.m_jobsMutex);
        m_hasBegun = false;
        m_owner.m_running.erase(m_job.id);
        if (m_state != JobState::Finished) {
            // A halted channel may have stored the last message, although its dispatch has failed.
            ASSIGN_OR_RETURN(const ItemResults results, m_owner.m_jobs.results(m_job));
            const qint64 next = ReprocessJobStore::position(m_job, results);
            // No receiver has got the last attempts, so the next run begins with them again.
            m_job.position = next == m_job.position ? m_firstUnsent.value_or(next) : next;
        }
        m_job.state = m_state;
        m_job.reason = m_state == JobState::Paused ? m_outcome.abortReason : QString();
        if (m_state == JobState::Paused && m_job.reason.isEmpty())
            m_job.reason = u"Only the first message was to be sent"_s;
        m_owner.m_jobs.noteState(m_job); // The database may be the reason for the pause.
        RETURN_IF_ERROR(m_owner.m_jobs.save(m_job, ReprocessJobStore::Activity::Active));
        if (m_state != JobState::Finished)
            return {};
        SendSet all;
        for (const ReprocessItem &item : m_items)
            all.add(m_job.channelOf(item.request), item);
        return m_owner.finishSuperseded(all);
    }

    ReprocessJobs &m_owner;
    const JobControl &m_control;
    const ReprocessRequest::Extent m_extent;
    const std::unique_ptr<MessageReader> m_reader;
    StoredJob m_job;
    std::vector<ReprocessItem> m_items;
    std::vector<ReprocessPlanner> m_planners; // By request.
    SendSet m_sentByOthers; // Since this job was made.
    bool m_hasBegun = false;
    JobState m_state = JobState::Running;
    JobOutcome m_outcome;
    std::vector<ReprocessItem> m_done;
    ItemResult m_lastResult;

    std::deque<SentItem> m_unjudged; // Their results are not counted yet.
    size_t m_failures = 0; // In a row, up to the last message that was judged.
    QStringList m_failedAt; // The connectors of those failures.
    std::optional<qint64> m_firstUnsent; // From here on, no message has reached a receiver.
    MessageId m_lostPlace = 0; // See hasLostPlace().
    qint64 m_firstUntried = 0; // By the earlier runs.
};

ReprocessJobs::ReprocessJobs(const ChannelRepository &channels,
                             const DeploymentRegistry &deployments, const ChannelCompiler &compiler,
                             MessageRouter &router, const PreviewRunner &previews,
                             SqlMessageStore &store)
    : m_channels(channels), m_deployments(deployments), m_compiler(compiler), m_router(router),
      m_previews(previews), m_messages(store), m_jobs(store)
{}

// A channel that is not deployed has only its saved version.
Result<ReprocessPlanner> ReprocessJobs::plannerFor(MessageReader &reader,
                                                   const ReprocessRequest &request) const
{
    const ChannelId &id = request.messages.query.channelId;
    if (const auto deployed = m_deployments.channel(id))
        return ReprocessPlanner(reader, StoredContentCheck(deployed->compiled()), request);
    ASSIGN_OR_RETURN(const ChannelConfig saved, m_channels.config(id));
    return ReprocessPlanner(reader, m_compiler.storedContentCheck(saved), request);
}

Result<void> ReprocessJobs::checkVersions(const ChannelVersions &planned,
                                          MessageReader &reader) const
{
    for (const auto &[id, version] : planned) {
        ReprocessRequest request;
        request.messages.query.channelId = id;
        ASSIGN_OR_RETURN(const ReprocessPlanner planner, plannerFor(reader, request));
        if (planner.version() != version) {
            return Error{ErrorCode::Conflict,
                         u"Nothing was sent, because channel \"%1\" or a value that it can use has "
                         "changed since the plan was made"_s.arg(planner.channel().name)};
        }
    }
    return {};
}

FairSemaphore &ReprocessJobs::turnOf(const ChannelId &id)
{
    const std::lock_guard lock(m_turnsMutex);
    return m_turns.try_emplace(id, 1).first->second;
}

Result<SendSet> ReprocessJobs::sendsOfJobs(
    const std::function<bool(const StoredJob &)> &wanted) const
{
    SendSet sends;
    for (const auto &[id, running] : m_running)
        sends.add(running.sends);
    ASSIGN_OR_RETURN(const std::vector<StoredJob> jobs, m_jobs.jobs());
    for (const StoredJob &job : jobs) {
        if (!wanted(job))
            continue;
        const Result<std::vector<ReprocessItem>> items = m_jobs.items(job);
        if (!items && items.error().code == ErrorCode::Corrupt)
            continue; // It must not block all resends.
        RETURN_IF_ERROR(items);
        ASSIGN_OR_RETURN(const ItemResults results, m_jobs.results(job));
        const qint64 end = std::min(ReprocessJobStore::position(job, results), job.total);
        ASSIGN_OR_RETURN(const auto failures, loadFailures(*m_messages.openReader(), results));
        for (const auto &[index, result] : results) {
            if (index >= end)
                continue;
            ReprocessItem item = (*items)[size_t(index)];
            if (const auto failure = failures.find({result.channelId, result.messageId});
                failure != failures.end()) {
                std::erase_if(item.destinations,
                              std::bind_front(hasMissed, std::cref(failure->second)));
                if (item.destinations.empty())
                    continue;
            }
            sends.add(result.channelId, item);
        }
    }
    return sends;
}

Result<SendSet> ReprocessJobs::sendsSince(const StoredJob &job) const
{
    return sendsOfJobs(
        [&job](const StoredJob &other) { return other.id != job.id && other.newestJob >= job.id; });
}

Result<SendSet> ReprocessJobs::unfinishedSends(const std::vector<ReprocessRequest> &requests)
{
    if (std::ranges::all_of(requests, [](const ReprocessRequest &request) {
            return request.isRepair() || request.recipients == ReprocessRequest::Recipients::Edited;
        }))
        return SendSet();
    const std::lock_guard lock(m_jobsMutex);
    return sendsOfJobs(
        [](const StoredJob &job) { return job.state != JobState::Finished && job.resends(); });
}

Result<void> ReprocessJobs::finishSuperseded(const SendSet &finished)
{
    if (!m_running.empty())
        return {}; // What those are about to send may never be sent.

    ASSIGN_OR_RETURN(std::vector<StoredJob> jobs, m_jobs.jobs());
    for (StoredJob &job : jobs) {
        // A job that has not begun is about to.
        if (job.state == JobState::Finished || job.state == JobState::Running || job.run == 0)
            continue;
        Result<std::vector<ReprocessItem>> items = m_jobs.items(job);
        if (!items)
            continue;
        const auto rest = std::span(*items).subspan(size_t(std::min(job.position, job.total)));
        const auto isIn = [&job](const SendSet &sends) {
            return [&job, &sends](ReprocessItem item) {
                return sends.subtractFrom(job.channelOf(item.request), item)
                    == SendSet::Overlap::All;
            };
        };
        if (!rest.empty() && std::ranges::none_of(rest, isIn(finished)))
            continue;
        ASSIGN_OR_RETURN(SendSet sends, sendsSince(job));
        sends.add(finished);
        if (!std::ranges::all_of(rest, isIn(sends)))
            continue;
        job.state = JobState::Finished;
        job.reason.clear();
        job.position = job.total;
        RETURN_IF_ERROR(m_jobs.save(job, ReprocessJobStore::Activity::Idle));
    }
    return {};
}

Result<void> ReprocessJobs::keepResults(MessageReader &reader)
{
    ASSIGN_OR_RETURN(std::vector<StoredJob> jobs, m_jobs.jobs());
    for (StoredJob &job : jobs) {
        if (job.hasAllResults || m_running.contains(job.id))
            continue;
        ASSIGN_OR_RETURN(const ItemResults made, m_jobs.results(job));
        auto results = currentResults(job, made, m_jobs, reader, {});
        if (!results)
            continue; // A damaged channel must not block the jobs of all others.
        job.results = std::move(*results);
        const auto isWaiting = [](const auto &each) {
            return each.second == ReprocessResult::Waiting;
        };
        job.hasAllResults = std::erase_if(job.results, isWaiting) == 0;
        RETURN_IF_ERROR(m_jobs.save(job, ReprocessJobStore::Activity::Idle));
    }
    return {};
}

Result<qint64> ReprocessJobs::add(StoredJob &job, std::vector<ReprocessItem> items,
                                  const std::vector<StoredJob> &before)
{
    const std::lock_guard lock(m_jobsMutex);
    if (job.resends()) {
        // Another may have begun or been resumed, and finished, while this one was being planned.
        const auto overlaps = [&before](const StoredJob &other) {
            const auto then = std::ranges::find(before, other.id, &StoredJob::id);
            return other.resends() && (then == before.end() || then->state != JobState::Finished);
        };
        ASSIGN_OR_RETURN(const SendSet sent, sendsOfJobs(overlaps));
        for (ReprocessItem &item : std::exchange(items, {})) {
            const ReprocessRequest &request = job.requests[item.request];
            const bool mayRepeat = request.isRepair()
                || request.alreadyResent == ReprocessRequest::AlreadyResent::Send;
            if (mayRepeat
                || sent.subtractFrom(job.channelOf(item.request), item) != SendSet::Overlap::All)
                items.push_back(std::move(item));
        }
    }
    if (!items.empty())
        RETURN_IF_ERROR(m_jobs.add(job, items));
    return std::ssize(items);
}

Result<DispatchResult> ReprocessJobs::sendEdited(const ChannelId &id, RawMessage edited)
{
    ReprocessRequest request{.messages = {},
                             .destinations = edited.destinationIds,
                             .recipients = ReprocessRequest::Recipients::Edited};
    request.messages.query.channelId = id;
    const std::unique_ptr<MessageReader> reader = m_messages.openReader();
    ASSIGN_OR_RETURN(const ReprocessPlanner planner, plannerFor(*reader, request));
    const auto turn = turnOf(id).acquire({});
    const Result<ReprocessStep> step = planner.plan(edited.reprocessing->messageId, std::nullopt);
    // The original may be damaged, or have been pruned since the user has opened it.
    if (!step && step.error().code != ErrorCode::NotFound
        && step.error().code != ErrorCode::Corrupt)
        return step.error();
    if (step && step->decision.waitingElsewhere) {
        const Continuation::Place &place = *step->decision.waitingElsewhere;
        return Error{
            ErrorCode::Conflict,
            u"Message %1 is waiting in channel \"%2\" as message %3. Correct it there, so that it keeps its place."_s
                .arg(QString::number(step->messageId), place.channelName,
                     QString::number(place.messageId))};
    }
    if (step && !step->decision.isChosen()) {
        return Error{
            ErrorCode::Busy,
            u"Message %1 has not been processed yet, and would be sent as well as its edited copy"_s
                .arg(step->messageId)};
    }

    RunRecord run;
    if (step) {
        edited.destinationIds = step->input.destinationIds;
        edited.reprocessing = step->input.reprocessing;
        run = *step->input.run;
    }
    run.isEdited = true;
    edited.run = std::make_shared<const RunRecord>(std::move(run));
    removeRunEntries(edited.sourceMap);
    edited.sourceMap.insert(MapKey::reprocessed, true);
    edited.sourceMap.insert(MapKey::replaced, false);
    return m_router.reprocess(id, std::move(edited));
}

Result<void> ReprocessJobs::checkForAddedRecords(const ReprocessRequest &request,
                                                 MessageReader &reader,
                                                 ReprocessSelection &selection) const
{
    const auto deployed = m_deployments.channel(selection.plan.channelId);
    if (!request.editedContent || !deployed || selection.plan.messages == 0)
        return {};

    ASSIGN_OR_RETURN(const Message original,
                     reader.load(selection.plan.channelId, selection.items.front().messageId));
    if (const std::optional<Content> &raw = original.connectorMessages.front().raw) {
        selection.plan.addedRecords = findAddedRecords(deployed->compiled(), raw->data,
                                                       *request.editedContent);
    }
    return {};
}

Result<ReprocessPreview> ReprocessJobs::preview(ReprocessRequest request,
                                                const std::vector<MessageId> &ids,
                                                std::chrono::milliseconds time,
                                                MessageReader &reader,
                                                const JobControl &control) const
{
    request.way = ReprocessWay::ProcessAgain;
    ASSIGN_OR_RETURN(const ReprocessPlanner planner, plannerFor(reader, request));
    return previewRepair(ids, planner, time, reader, m_previews, control);
}

Result<std::vector<ReprocessPlan>> ReprocessJobs::plan(const std::vector<ReprocessRequest> &chosen,
                                                       const JobControl &control)
{
    const std::unique_ptr<MessageReader> reader = m_messages.openReader();
    ASSIGN_OR_RETURN(const auto requests, followPaths(chosen, *reader, m_channels, control));
    ASSIGN_OR_RETURN(auto selections, select(requests, *reader, control));

    constexpr std::chrono::milliseconds timeForPreviews{2000};
    const auto previews = std::ranges::count_if(
        selections, [](const ReprocessSelection &each) { return !each.repaired.empty(); });
    for (size_t at = 0; at < requests.size(); ++at) {
        ReprocessSelection &selection = selections[at];
        RETURN_IF_ERROR(checkForAddedRecords(requests[at], *reader, selection));
        if (requests[at].preview == ReprocessRequest::Preview::Run && !selection.repaired.empty()) {
            ASSIGN_OR_RETURN(selection.plan.preview,
                             preview(requests[at], selection.repaired, timeForPreviews / previews,
                                     *reader, control));
        }
    }
    return plansOf(selections);
}

Result<std::vector<ReprocessSelection>> ReprocessJobs::select(
    const std::vector<ReprocessRequest> &requests, MessageReader &reader, const JobControl &control)
{
    ASSIGN_OR_RETURN(const SendSet resent, unfinishedSends(requests));
    const auto selectOne = [&](const ReprocessRequest &request,
                               const std::set<MessageId> &leftOut) -> Result<ReprocessSelection> {
        ASSIGN_OR_RETURN(ReprocessPlanner planner, plannerFor(reader, request));
        return selectForReprocessing(request, planner, reader, resent, leftOut, control);
    };

    std::vector<ReprocessSelection> selections;
    for (const ReprocessRequest &request : requests) {
        ASSIGN_OR_RETURN(selections.emplace_back(), selectOne(request, {}));
    }

    ASSIGN_OR_RETURN(const auto routedAgain, findRoutedAgain(selections, reader));
    for (size_t at = 0; at < requests.size(); ++at) {
        if (!routedAgain[at].empty()) {
            ASSIGN_OR_RETURN(selections[at], selectOne(requests[at], routedAgain[at]));
        }
    }
    return selections;
}

Result<JobOutcome> ReprocessJobs::start(const std::vector<ReprocessRequest> &chosen,
                                        const JobControl &control)
{
    // The event names the messages that were reprocessed, instead of the selected ones.
    JobControl selecting = control;
    selecting.annotate = [&control](const QString &key, const QString &value) {
        if (key != "messageIds"_L1)
            control.annotate(key, value);
    };
    control.setCount(0);
    if (std::ranges::count(chosen, ReprocessRequest::Recipients::Edited,
                           &ReprocessRequest::recipients)
        > 0)
        return Error{ErrorCode::Invalid, u"A job cannot send an edited message"_s};
    if (chosen.empty())
        return JobOutcome();

    ASSIGN_OR_RETURN(const std::vector<StoredJob> before, m_jobs.jobs());
    std::unique_ptr<MessageReader> reader = m_messages.openReader();
    StoredJob job;
    ASSIGN_OR_RETURN(job.requests, followPaths(chosen, *reader, m_channels, control));
    ASSIGN_OR_RETURN(auto selections, select(job.requests, *reader, selecting));
    RETURN_IF_ERROR(checkVersions(chosen.front().plannedVersions, *reader));
    RETURN_IF_ERROR(checkClock(earliestStartOf(plansOf(selections))));
    reader.reset();

    // Where stored content is preselected, both ways have the same list.
    const std::optional<ReprocessWay> way = chosen.front().way;
    RETURN_IF_ERROR(setWay(job, way ? std::nullopt : preselectedWay(plansOf(selections))));

    for (size_t at = 0; at < selections.size(); ++at) {
        RETURN_IF_ERROR(checkServersConfirmed(selections[at].plan.storedContent.serversToConfirm
                                                  | std::views::keys,
                                              job.requests[at]));
    }

    qint64 leftOut = countLeftOut(selections);
    qint64 leftOpen = 0;
    for (const ReprocessSelection &selection : selections) {
        if (way == ReprocessWay::StoredContent)
            leftOpen += selection.plan.storedContent.impossible.count;
    }
    // A job stays listed under its only channel, even if it repairs in later ones.
    if (chosen.size() > 1)
        removeIdleRequests(job, selections);

    std::vector<std::deque<ReprocessItem>> lists;
    for (ReprocessSelection &selection : selections) {
        job.destinationNames += selection.destinationNames;
        for (ReprocessItem &item : selection.items)
            item.request = lists.size();
        lists.emplace_back(selection.items.begin(), selection.items.end());
    }
    job.destinationNames.removeDuplicates();

    Result<JobOutcome> outcome = JobOutcome();
    if (const std::vector<ReprocessItem> items = mergeByReceipt(std::move(lists), job);
        !items.empty()) {
        ASSIGN_OR_RETURN(const qint64 added, add(job, items, before));
        leftOut += std::ssize(items) - added;
        if (added > 0)
            outcome = run(job.id, std::nullopt, control, chosen.front().extent);
    }
    if (outcome) {
        outcome->skipped += leftOut;
        outcome->leftOpen += leftOpen;
        if (outcome->done > 0 && job.channelOf(0) != chosen.front().messages.query.channelId)
            outcome->lastMessageId = 0;
    }
    return outcome;
}

Result<JobOutcome> ReprocessJobs::run(qint64 id, std::optional<ReprocessWay> way,
                                      const JobControl &control, ReprocessRequest::Extent extent)
{
    return Run(*this, control, extent).execute(id, way);
}

Result<void> ReprocessJobs::cancel(qint64 id)
{
    const std::lock_guard lock(m_jobsMutex);
    if (const auto running = m_running.find(id); running != m_running.end()) {
        running->second.isCanceled = true;
        return {};
    }

    ASSIGN_OR_RETURN(StoredJob job, m_jobs.job(id));
    if (job.state == JobState::Finished || job.state == JobState::Canceled)
        return Error{ErrorCode::Invalid, u"Job %1 is not running or paused"_s.arg(id)};
    return markCanceled(m_jobs, job, {});
}

Result<std::vector<ReprocessJob>> ReprocessJobs::list(const std::vector<ChannelId> &channels,
                                                      int maxFinished, const std::stop_token &stop)
{
    std::unique_lock lock(m_jobsMutex);
    ASSIGN_OR_RETURN(std::vector<StoredJob> stored, m_jobs.jobs());
    for (StoredJob &job : stored) {
        if (job.state == JobState::Running && !m_running.contains(job.id))
            job.state = JobState::Interrupted;
    }
    lock.unlock();

    const auto isWanted = [&channels](const ReprocessRequest &request) {
        return channels.empty()
            || std::ranges::count(channels, request.messages.query.channelId) > 0;
    };
    const std::unique_ptr<MessageReader> reader = m_messages.openReader();
    std::vector<ReprocessJob> jobs;
    for (const StoredJob &job : stored) {
        if (std::ranges::none_of(job.requests, isWanted)
            || (job.state == JobState::Finished && maxFinished-- <= 0))
            continue;
        ASSIGN_OR_RETURN(const ItemResults made, m_jobs.results(job));
        ASSIGN_OR_RETURN(const auto results, currentResults(job, made, m_jobs, *reader, stop));
        jobs.push_back(describeJob(job, made, results));
    }
    return jobs;
}

void ReprocessJobs::recover(EventBus &events)
{
    const auto report = [this, &events](StoredJob &job) -> Result<void> {
        ASSIGN_OR_RETURN(const std::vector<ReprocessItem> items, m_jobs.items(job));
        ASSIGN_OR_RETURN(const ItemResults results, m_jobs.results(job));
        std::vector<ReprocessItem> done;
        for (const auto &[index, result] : results) {
            if (result.run == job.run && index < job.total)
                done.push_back(items[size_t(index)]);
        }
        job.position = ReprocessJobStore::position(job, results);
        job.state = JobState::Interrupted;
        const QString text = u"Job %1 was interrupted after %2 of %3 messages, and can be resumed"_s
                                 .arg(job.id)
                                 .arg(job.position)
                                 .arg(job.total);
        QMap<QString, QString> attributes = runAttributes(job, done, m_channels);
        attributes.insert(u"startedBy"_s, job.user);
        events.publish(auditEvent(eventName(), Error{ErrorCode::Stopped, text}, attributes));
        Log::warning("engine", text);
        return m_jobs.save(job, ReprocessJobStore::Activity::Active);
    };

    const auto warnIfFailed = [](const auto &result) {
        if (!result)
            Log::warning("engine", u"An interrupted job could not be checked"_s,
                         {Log::reason(result.error())});
    };

    Result<std::vector<StoredJob>> jobs = m_jobs.jobs();
    warnIfFailed(jobs);
    for (size_t at = 0; jobs && at < jobs->size(); ++at) {
        StoredJob &job = (*jobs)[at];
        const bool hasEnded = job.state == JobState::Finished || job.state == JobState::Canceled;
        if (job.wasOnlyChanged && !hasEnded)
            warnIfFailed(markCanceled(m_jobs, job, onlyChangedReason));
        else if (job.state == JobState::Running)
            warnIfFailed(report(job));
        m_jobs.noteState(job);
    }
}

} // namespace millrace
