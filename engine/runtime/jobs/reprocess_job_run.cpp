// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runtime/jobs/reprocess_job_run.h"

#include "engine/base/check.h"
#include "engine/base/log.h"
#include "engine/channel/channel.h"
#include "engine/runtime/deployment_registry.h"
#include "engine/runtime/jobs/message_audit.h"
#include "engine/runtime/jobs/reprocess_results.h"
#include "engine/runtime/message_router.h"
#include "engine/store/outcomes/message_relatives.h"
#include "engine/workspace/channel_repository.h"
#include "engine/workspace/event_log.h"

#include <thread>

namespace millrace {

namespace {

// A run pauses if this many messages in a row have failed.
constexpr size_t failuresBeforePause = 3;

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

} // namespace

ReprocessJobs::Run::Run(ReprocessJobs &owner, const JobControl &control,
                        ReprocessRequest::Extent extent)
    : m_owner(owner), m_control(control), m_extent(extent), m_reader(owner.m_messages.openReader())
{}

// Also ends a run that is left by std::bad_alloc.
ReprocessJobs::Run::~Run()
{
    const std::lock_guard lock(m_owner.m_jobsMutex);
    if (m_hasBegun)
        m_owner.m_running.erase(m_job.id);
}

Result<JobOutcome> ReprocessJobs::Run::execute(qint64 id, std::optional<ReprocessWay> way)
{
    RETURN_IF_ERROR(prepare(id, way));
    RETURN_IF_ERROR(begin(way));
    const qint64 first = m_job.position;
    while (m_state == ReprocessJob::State::Running)
        step();
    for (; !m_unjudged.empty(); m_unjudged.pop_front())
        judge(m_unjudged.front(), resultOf(m_unjudged.front()));
    // Each message that has had its turn is counted once.
    MILLRACE_CHECK(m_outcome.done + m_outcome.failed + m_outcome.skipped == m_job.position - first);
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

Result<void> ReprocessJobs::Run::prepare(qint64 id, std::optional<ReprocessWay> way)
{
    m_outcome.jobId = id;
    ASSIGN_OR_RETURN(m_job, m_owner.m_jobs.job(id));
    if (m_job.state != ReprocessJob::State::Finished) { // Otherwise begin() refuses it.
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
        // A failure may have been overtaken while the job was paused.
        const bool holdsBackOvertaken = request.isRepair()
            && request.possiblyReplaced == ReprocessRequest::PossiblyReplaced::HoldBack;
        const bool leavesOutOutdated = request.outdated == ReprocessRequest::Outdated::LeaveOut;
        if (!ids.empty() && (holdsBackOvertaken || leavesOutOutdated))
            RETURN_IF_ERROR(planner.findOutdated(ids, m_control.stop));
        m_planners.push_back(std::move(planner));
    }
    return checkDestinations();
}

// Otherwise the rest of the list would be used up without being sent.
Result<void> ReprocessJobs::Run::checkDestinations() const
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

Result<void> ReprocessJobs::Run::begin(std::optional<ReprocessWay> way)
{
    const std::lock_guard lock(m_owner.m_jobsMutex);
    if (m_owner.m_running.contains(m_job.id))
        return Error{ErrorCode::Busy, u"Job %1 is running"_s.arg(m_job.id)};
    RETURN_IF_ERROR(m_owner.keepResults(*m_reader));
    ASSIGN_OR_RETURN(m_job, m_owner.m_jobs.job(m_job.id)); // It may have run meanwhile.
    if (m_job.state == ReprocessJob::State::Finished)
        return Error{ErrorCode::Invalid, u"Job %1 has finished"_s.arg(m_job.id)};
    if (m_job.state == ReprocessJob::State::Canceled && m_job.position >= m_job.total)
        return Error{ErrorCode::Invalid, u"Job %1 has nothing left to send"_s.arg(m_job.id)};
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
    m_job.state = ReprocessJob::State::Running;
    m_job.reason.clear();
    m_job.user = Actor::current().user;
    ++m_job.run;
    RETURN_IF_ERROR(m_owner.m_jobs.save(m_job, ReprocessJobStore::Activity::Active));
    m_owner.m_running[m_job.id] = {std::move(own)};
    m_hasBegun = true;
    return {};
}

// A repair sees for itself what has been sent.
bool ReprocessJobs::Run::subtractSendsOfOthers(ReprocessItem &item) const
{
    return m_job.requests[item.request].isRepair()
        || m_sentByOthers.subtractFrom(m_job.channelOf(item.request), item)
        != SendSet::Overlap::All;
}

void ReprocessJobs::Run::stop(ReprocessJob::State state, const QString &reason)
{
    m_state = state;
    m_outcome.abortReason = reason;
}

bool ReprocessJobs::Run::isCanceled() const
{
    const std::lock_guard lock(m_owner.m_jobsMutex);
    return m_owner.m_running.at(m_job.id).isCanceled;
}

void ReprocessJobs::Run::step()
{
    if (m_job.position >= m_job.total)
        return stop(ReprocessJob::State::Finished, {});
    if (!m_control.checkpoint(m_job.position, m_job.total) || isCanceled()) {
        return m_owner.m_isClosing
            ? stop(ReprocessJob::State::Interrupted, u"The engine was shut down"_s)
            : stop(ReprocessJob::State::Canceled, u"The job was canceled"_s);
    }

    const ReprocessItem &item = m_items[size_t(m_job.position)];
    if (const Result<void> ran = reprocess(item); !ran) {
        if (ran.error().code == ErrorCode::Stopped && (m_control.isStopped() || isCanceled()))
            return; // The next step ends the run.
        if (!isAboutMessage(ran.error()))
            return stop(ReprocessJob::State::Paused, ran.error().message);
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

void ReprocessJobs::Run::pauseIfNeeded()
{
    if (m_lostPlace != 0) {
        return stop(ReprocessJob::State::Paused,
                    u"Message %1 was waiting in a queue, and has failed without new content"_s.arg(
                        m_lostPlace));
    }
    // Each pause needs a new message that has failed, so that resuming always gets further.
    if (m_failures >= failuresBeforePause && m_job.position > m_firstUntried) {
        const QString reason = u"%1 messages in a row have failed"_s.arg(m_failures);
        return stop(ReprocessJob::State::Paused,
                    m_failedAt.isEmpty() ? reason
                                         : u"%1 at %2"_s.arg(reason, m_failedAt.join(u", "_s)));
    }
    if (m_extent == ReprocessRequest::Extent::FirstMessage && m_outcome.done > 0)
        m_state =
            ReprocessJob::State::Paused; // The user has asked for this, so it is no abortReason.
}

// Only a write can tell an outage of the database from, say, the missing file of one attachment.
bool ReprocessJobs::Run::isAboutMessage(const Error &error)
{
    if (error.code == ErrorCode::NotFound || error.code == ErrorCode::Corrupt)
        return true;
    const std::lock_guard lock(m_owner.m_jobsMutex);
    return error.code != ErrorCode::Stopped
        && m_owner.m_jobs.save(m_job, ReprocessJobStore::Activity::Active).ok();
}

Result<void> ReprocessJobs::Run::reprocess(ReprocessItem item)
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
    for (const QString &server : planned.decision.serversToConfirm)
        RETURN_IF_ERROR(checkServerConfirmed(server, m_job.requests[item.request]));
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
Result<void> ReprocessJobs::Run::waitForLastResult() const
{
    if (m_done.empty() || !m_job.repairs() || !m_job.resends())
        return {};
    return waitUntilProcessed(m_lastResult.channelId, m_lastResult.messageId);
}

Result<void> ReprocessJobs::Run::waitUntilProcessed(const ChannelId &channelId, MessageId id) const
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
Result<MessageId> ReprocessJobs::Run::sendStored(const ReprocessPlanner &planner,
                                                 const ReprocessStep &whole)
{
    const std::vector<MetaDataId> &ids = whole.decision.destinations;
    for (const MetaDataId id : ids) {
        ASSIGN_OR_RETURN(const ReprocessStep step,
                         ids.size() == 1 ? whole : planner.plan(whole.messageId, std::vector{id}));
        if (step.decision.skip != ReprocessDecision::Skip::No)
            continue;
        RETURN_IF_ERROR(m_owner.m_router.sendStoredContent(
            planner.channel().id, step.stored, id == ids.back() ? inputId() : QString()));
    }
    return whole.messageId;
}

QString ReprocessJobs::Run::inputId() const
{
    return ReprocessJobStore::inputId(m_job, m_job.position);
}

Result<MessageId> ReprocessJobs::Run::process(const ChannelId &channelId, RawMessage input)
{
    input.inputId = inputId();
    ASSIGN_OR_RETURN(DispatchResult result,
                     m_owner.m_router.reprocess(channelId, std::move(input)));
    result.delivered({}); // There is no sender to reply to.
    return result.messageId;
}

std::optional<MessageSummary> ReprocessJobs::Run::resultOf(const SentItem &sent) const
{
    auto stored = loadResults(*m_reader, m_job.channelOf(sent.item.request), {sent.messageId});
    if (!stored || stored->empty())
        return std::nullopt;
    return std::move(stored->begin()->second);
}

// A source queue processes the messages later. The run gets ahead of it only by as many as may
// fail before a pause.
void ReprocessJobs::Run::judgeResults()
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

void ReprocessJobs::Run::judge(const SentItem &sent, std::optional<MessageSummary> message)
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

void ReprocessJobs::Run::noteFailure(const SentItem &sent, const MessageSummary &message)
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

void ReprocessJobs::Run::noteSuccess()
{
    m_failures = 0;
    m_failedAt.clear();
    m_firstUnsent.reset();
}

Result<void> ReprocessJobs::Run::end()
{
    const std::lock_guard lock(m_owner.m_jobsMutex);
    m_hasBegun = false;
    m_owner.m_running.erase(m_job.id);
    if (m_state != ReprocessJob::State::Finished) {
        // A halted channel may have stored the last message, although its dispatch has failed.
        ASSIGN_OR_RETURN(const ItemResults results, m_owner.m_jobs.results(m_job));
        const qint64 next = ReprocessJobStore::position(m_job, results);
        // No receiver has got the last attempts, so the next run begins with them again.
        m_job.position = next == m_job.position ? m_firstUnsent.value_or(next) : next;
    }
    m_job.state = m_state;
    m_job.reason = m_state == ReprocessJob::State::Paused ? m_outcome.abortReason : QString();
    if (m_state == ReprocessJob::State::Paused && m_job.reason.isEmpty())
        m_job.reason = u"Only the first message was to be sent"_s;
    m_owner.m_jobs.noteState(m_job); // The database may be the reason for the pause.
    RETURN_IF_ERROR(m_owner.m_jobs.save(m_job, ReprocessJobStore::Activity::Active));
    if (m_state != ReprocessJob::State::Finished)
        return {};
    SendSet all;
    for (const ReprocessItem &item : m_items)
        all.add(m_job.channelOf(item.request), item);
    return m_owner.finishSuperseded(all);
}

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

Result<void> checkServerConfirmed(const QString &server, const ReprocessRequest &request)
{
    if (request.way != ReprocessWay::StoredContent || request.confirmedServers.contains(server))
        return {};
    return Error{
        ErrorCode::Invalid,
        u"%1 would get changed credentials with the stored content, which needs your confirmation"_s
            .arg(server)};
}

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
    if (job.channelIds().size() == 1) {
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

} // namespace millrace
