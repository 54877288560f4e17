// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/messages/message_jobs.h"

#include "engine/api/message_deletion.h"
#include "engine/base/literals.h"
#include "engine/base/log.h"
#include "engine/channel/queue/queue_addresses.h"
#include "engine/messages/message_audit.h"
#include "engine/messages/reprocess_planner.h"
#include "engine/runtime/channel_deployer.h"
#include "engine/runtime/deployment_registry.h"
#include "engine/runtime/message_router.h"
#include "engine/workspace/channel_repository.h"

#include <algorithm>
#include <deque>
#include <list>

namespace millrace {

namespace {

// Limits how long a deletion occupies the channel's task thread.
constexpr size_t deletedPerTask = 50'000;
constexpr int idsPerPage = 10'000;
constexpr size_t summariesPerPage = 1000;

bool runs(const Channel *channel)
{
    return channel && channel->state() != ChannelState::Stopped;
}

// An overwritten message keeps the old results of the destinations that were not chosen.
void countResult(MessageReader &reader, const ChannelId &channelId, const ReprocessStep &step,
                 JobOutcome &outcome)
{
    MessageQuery query;
    query.channelId = channelId;
    query.ids = {outcome.lastMessageId};
    Result<MessagePage> page = reader.find(query);
    if (!page || page->messages.empty())
        return;
    MessageSummary &message = page->messages.front();
    std::erase_if(message.connectors, [&step](const ConnectorSummary &connector) {
        return connector.metaDataId != sourceMetaDataId
            && std::ranges::count(step.decision.destinations, connector.metaDataId) == 0;
    });
    const MessageOutcome result = outcomeOf(message.connectors, message.processed, {});
    outcome.endedInError += result == MessageOutcome::Failed ? 1 : 0;
    outcome.filtered += result == MessageOutcome::Filtered && !step.decision.destinations.empty()
        ? 1
        : 0;
}

// Returns the selected messages by the connectors whose failures the request names. An empty list
// stands for all failures.
Result<std::map<std::vector<MetaDataId>, std::vector<MessageId>>> planResolution(
    MessageReader &reader, const MessageSelection &selection, const std::vector<MessageId> &ids)
{
    const MessageQuery &wanted = selection.query;
    std::map<std::vector<MetaDataId>, std::vector<MessageId>> plan;
    if (selection.ids || wanted.causes.isEmpty()) {
        plan[selection.ids ? std::vector<MetaDataId>() : wanted.connectors] = ids;
        return plan;
    }
    for (size_t start = 0; start < ids.size(); start += summariesPerPage) {
        const auto page = std::span(ids).subspan(start,
                                                 std::min(summariesPerPage, ids.size() - start));
        MessageQuery query;
        query.channelId = wanted.channelId;
        query.ids.assign(page.begin(), page.end());
        query.limit = int(page.size());
        ASSIGN_OR_RETURN(const MessagePage found, reader.find(query));
        for (const MessageSummary &message : found.messages) {
            std::vector<MetaDataId> connectors;
            for (const ConnectorSummary &connector : message.connectors) {
                // A repair that has taken over may have failed for another cause.
                const bool isTakenOver = connector.resolvedBy.value_or(resolvedByUser)
                    != resolvedByUser;
                if (!isTakenOver && wanted.causes.contains(connector.cause)
                    && (wanted.connectors.empty()
                        || std::ranges::count(wanted.connectors, connector.metaDataId) > 0))
                    connectors.push_back(connector.metaDataId);
            }
            if (!connectors.empty())
                plan[connectors].push_back(message.messageId);
        }
    }
    return plan;
}

void addToPlan(ReprocessPlan &plan, const ReprocessStep &step)
{
    using Skip = ReprocessDecision::Skip;
    const ReprocessDecision &decision = step.decision;
    switch (decision.skip) {
    case Skip::No: ++plan.messages; break;
    case Skip::Delivered: ++plan.delivered; break;
    case Skip::Resolved: ++plan.resolved; break;
    case Skip::InProgress: ++plan.inProgress; break;
    case Skip::NotChosen: ++plan.notChosen; break;
    case Skip::Routed: ++plan.routed; break;
    }
    for (const MetaDataId destination : decision.destinations)
        ++plan.sends[destination];
    for (const MetaDataId destination : decision.repeats)
        ++plan.repeats[destination];
    for (const SendResult result : decision.groups)
        plan.groups[result].add(step.messageId);
    if (decision.isOutdated)
        plan.outdated.add(step.messageId);
    plan.lackingMaps += step.lacksMaps ? 1 : 0;
    plan.droppingDestinations += decision.dropsDestination ? 1 : 0;
}

// The messages of one channel that a job has yet to reprocess.
struct PendingReprocess
{
    ReprocessPlanner planner;
    std::deque<MessageId> ids;
    std::optional<Timestamp> received = {};

    Timestamp nextReceived()
    {
        if (!received)
            received = planner.firstReceived(ids.front());
        return *received;
    }

    MessageId takeNext()
    {
        const MessageId id = ids.front();
        ids.pop_front();
        received.reset();
        return id;
    }
};

// Message IDs by the connectors whose messages are deleted. The source stands for all of them.
using DeletionPlan = std::map<std::vector<MetaDataId>, std::vector<MessageId>>;

// Adds the parts of the messages `ids`, which are ascending, that match the request's query.
Result<void> planMatches(MessageReader &reader, const DeleteRequest &request,
                         std::span<const MessageId> ids, DeletionPlan &plan)
{
    MessageQuery byId;
    byId.channelId = request.messages.query.channelId;
    byId.ids.assign(ids.begin(), ids.end());
    byId.limit = int(ids.size());
    ASSIGN_OR_RETURN(const MessagePage page, reader.find(byId));
    std::map<MetaDataId, std::vector<MessageId>> candidates;
    for (const MessageSummary &message : page.messages) {
        for (const MetaDataId connector : deletionCandidates(request, message))
            candidates[connector].push_back(message.messageId);
    }

    std::map<MessageId, std::vector<MetaDataId>> matches;
    for (auto &[connector, messages] : candidates) {
        std::erase_if(messages, [&matches](MessageId id) {
            return matches.contains(id) && matches.at(id).front() == sourceMetaDataId;
        });
        if (!messages.empty() && deletionDependsOnContent(request)) {
            MessageQuery query = request.messages.query;
            query.ids = messages;
            query.since = ids.front();
            query.before = ids.back() + 1;
            query.limit = byId.limit;
            // What the source received also counts for its destinations.
            query.connectors = {connector};
            if (deletionExtent(request) == DeletionExtent::Matches)
                query.connectors.push_back(sourceMetaDataId);
            ASSIGN_OR_RETURN(const std::vector<MessageId> found, reader.findIds(query));
            messages = found;
        }
        for (const MessageId id : messages)
            matches[id].push_back(connector);
    }
    for (const auto &[id, connectors] : matches)
        plan[connectors].push_back(id);
    return {};
}

Result<DeletionPlan> planDeletion(MessageReader &reader, const DeleteRequest &request,
                                  std::span<const MessageId> ids)
{
    DeletionPlan plan;
    if (deletionExtent(request) == DeletionExtent::Messages) {
        plan[{sourceMetaDataId}].assign(ids.begin(), ids.end());
    } else if (request.connectors) {
        plan[*request.connectors].assign(ids.begin(), ids.end());
    } else {
        for (size_t start = 0; start < ids.size(); start += summariesPerPage) {
            const auto page = ids.subspan(start, std::min(summariesPerPage, ids.size() - start));
            RETURN_IF_ERROR(planMatches(reader, request, page, plan));
        }
    }
    return plan;
}

} // namespace

Result<std::vector<MessageId>> selectMessages(MessageReader &reader,
                                              const MessageSelection &selection,
                                              const JobControl &control)
{
    std::vector<MessageId> ids;
    if (selection.ids) {
        ids = *selection.ids;
        std::sort(ids.begin(), ids.end());
        ids.erase(std::unique(ids.begin(), ids.end()), ids.end());
        control.annotate(u"messageIds"_s, messageIdRanges(ids));
        return ids;
    }
    control.annotate(u"criteria"_s, searchCriteria(selection.query));
    MessageQuery query = selection.query;
    query.limit = idsPerPage;
    while (control.checkpoint(0, 0)) {
        ASSIGN_OR_RETURN(const std::vector<MessageId> page, reader.findIds(query));
        ids.insert(ids.end(), page.begin(), page.end());
        if (page.size() < size_t(idsPerPage))
            break;
        query.before = page.back();
    }
    std::reverse(ids.begin(), ids.end());
    control.annotate(u"messageIds"_s, messageIdRanges(ids));
    return ids;
}

Result<std::vector<ReprocessPlan>> MessageJobs::planReprocess(
    const std::vector<ReprocessRequest> &requests, const JobControl &control)
{
    const std::unique_ptr<MessageReader> reader = m_store.openReader();
    std::vector<ReprocessPlan> plans;
    for (const ReprocessRequest &request : requests) {
        ASSIGN_OR_RETURN(const ChannelConfig config,
                         configOf(request.messages.query.channelId, request.plannedVersion));
        ReprocessPlan &plan = plans.emplace_back();
        plan.channelId = config.id;
        const Result<std::vector<MessageId>> selected = selectMessages(*reader, request.messages,
                                                                       control);
        if (!selected && selected.error().code == ErrorCode::NotFound)
            continue; // The channel has never been deployed.
        RETURN_IF_ERROR(selected);
        ReprocessPlanner planner(*reader, config, request, m_channels.ids());
        ASSIGN_OR_RETURN(const auto ids, planner.order(*selected, control.stop));
        plan.copies = std::ssize(*selected) - std::ssize(ids);
        if (!ids.empty()) {
            ASSIGN_OR_RETURN(plan.keyColumn, planner.findOutdated(ids.front(), control.stop));
        }
        for (auto id = ids.begin(); id != ids.end() && !control.isStopped(); ++id) {
            if (const Result<ReprocessStep> step = planner.plan(*id))
                addToPlan(plan, *step);
            else
                ++plan.unreadable;
        }
    }
    if (control.isStopped())
        return Error{ErrorCode::Stopped, JobControl::reason()};
    return plans;
}

Result<ChannelConfig> MessageJobs::configOf(const ChannelId &id,
                                            ReprocessRequest::Version version) const
{
    const auto deployed = m_deployments.channel(id);
    if (deployed && version == ReprocessRequest::Version::Deployed)
        return deployed->config();
    return m_channels.config(id);
}

FairSemaphore &MessageJobs::reprocessingTurn(const ChannelId &id)
{
    const std::lock_guard lock(m_mutex);
    return m_reprocessingTurns.try_emplace(id, 1).first->second;
}

Result<void> MessageJobs::reprocessOne(const ReprocessPlanner &planner, MessageReader &reader,
                                       MessageId id, const std::stop_token &stop,
                                       JobOutcome &outcome)
{
    const ChannelId &channelId = planner.channel().id;
    // Otherwise two jobs could both find that a destination lacks the message.
    const auto turn = reprocessingTurn(channelId).acquire(stop);
    if (!turn)
        return Error{ErrorCode::Stopped, JobControl::reason()};
    ASSIGN_OR_RETURN(ReprocessStep step, planner.plan(id));
    if (step.decision.skip != ReprocessDecision::Skip::No) {
        ++outcome.skipped;
        return {};
    }
    ASSIGN_OR_RETURN(DispatchResult result, m_router.reprocess(channelId, std::move(step.input)));
    result.delivered({}); // There is no sender to reply to.
    ++outcome.done;
    outcome.lastMessageId = result.messageId;
    countResult(reader, channelId, step, outcome);
    return {};
}

Result<JobOutcome> MessageJobs::reprocess(const std::vector<ReprocessRequest> &requests,
                                          const JobControl &control)
{
    const std::unique_ptr<MessageReader> reader = m_store.openReader();
    JobOutcome outcome;
    qint64 total = 0;
    std::list<ChannelConfig> configs;
    std::list<PendingReprocess> pending;
    for (const ReprocessRequest &request : requests) {
        ASSIGN_OR_RETURN(
            configs.emplace_back(),
            configOf(request.messages.query.channelId, ReprocessRequest::Version::Deployed));
        JobControl ofChannel = control;
        if (requests.size() > 1) {
            ofChannel.annotate = [&](const QString &key, const QString &value) {
                control.annotate(u"%1 (%2)"_s.arg(key, configs.back().name), value);
            };
        }
        ASSIGN_OR_RETURN(const std::vector<MessageId> selected,
                         selectMessages(*reader, request.messages, ofChannel));
        ReprocessPlanner planner(*reader, configs.back(), request, m_channels.ids());
        ASSIGN_OR_RETURN(const std::vector<MessageId> ids, planner.order(selected, control.stop));
        if (!ids.empty() && request.outdated == ReprocessRequest::Outdated::LeaveOut)
            RETURN_IF_ERROR(planner.findOutdated(ids.front(), control.stop));
        total += std::ssize(selected);
        outcome.skipped += std::ssize(selected) - std::ssize(ids);
        if (!ids.empty())
            pending.push_back({planner, {ids.begin(), ids.end()}});
    }

    while (!pending.empty()) {
        if (!control.checkpoint(outcome.done + outcome.failed + outcome.skipped, total)) {
            outcome.abortReason = JobControl::reason();
            break;
        }
        const auto next = std::ranges::min_element(pending, {}, &PendingReprocess::nextReceived);
        const MessageId id = next->takeNext();
        const Result<void> ran = reprocessOne(next->planner, *reader, id, control.stop, outcome);
        if (!ran && ran.error().code == ErrorCode::Stopped) {
            outcome.abortReason = ran.error().message;
            break;
        }
        if (!ran) {
            Log::error("engine", u"A message was not reprocessed"_s,
                       {{"channel", next->planner.channel().name},
                        {"message", QString::number(id)},
                        Log::reason(ran.error())});
            outcome.addFailure(id, ran.error().message);
        }
        if (next->ids.empty())
            pending.erase(next);
    }
    control.setCount(outcome.done);
    if (outcome.done == 0 && outcome.failed == 0 && !outcome.abortReason.isEmpty())
        return Error{ErrorCode::Stopped, outcome.abortReason};
    return outcome;
}

Result<qint64> MessageJobs::resolve(const ResolveRequest &request, const JobControl &control)
{
    const bool resolves = request.action == ResolveRequest::Action::Resolve;
    const QString note = request.note.trimmed();
    if (resolves && note.isEmpty())
        return Error{ErrorCode::Invalid, u"A note must say how the failure was resolved"_s};
    const std::unique_ptr<MessageReader> reader = m_store.openReader();
    ASSIGN_OR_RETURN(const std::vector<MessageId> ids,
                     selectMessages(*reader, request.messages, control));
    if (control.isStopped())
        return Error{ErrorCode::Stopped, JobControl::reason()};
    ASSIGN_OR_RETURN(const auto plan, planResolution(*reader, request.messages, ids));
    qint64 count = 0;
    for (const auto &[connectors, messages] : plan) {
        ASSIGN_OR_RETURN(
            const qint64 changed,
            m_store.resolveFailures({request.messages.query.channelId, messages, connectors,
                                     resolves ? std::optional(note) : std::nullopt}));
        count += changed;
    }
    control.setCount(count);
    return count;
}

Result<RemovalCounts> MessageJobs::deleteMessages(const DeleteRequest &request,
                                                  const JobControl &control)
{
    const ChannelId &channelId = request.messages.query.channelId;
    const std::unique_ptr<MessageReader> reader = m_store.openReader();
    ASSIGN_OR_RETURN(const std::vector<MessageId> ids,
                     selectMessages(*reader, request.messages, control));

    const auto permit = m_deletions.acquire(control.stop);
    if (!permit)
        return Error{ErrorCode::Stopped, JobControl::reason()};
    RemovalCounts counts;
    control.setCount(0);
    for (size_t start = 0;
         start < ids.size() && control.checkpoint(qint64(start), qint64(ids.size()));
         start += deletedPerTask) {
        ASSIGN_OR_RETURN(const DeletionPlan plan,
                         planDeletion(*reader, request,
                                      std::span(ids).subspan(
                                          start, std::min(deletedPerTask, ids.size() - start))));
        const Result<void> removed = m_deployer.runJob(
            channelId, u"RemoveMessages"_s, [&](Channel *channel) -> Result<void> {
                for (const auto &[connectors, messages] : plan) {
                    MessageRemoval removal{channelId, messages};
                    if (connectors != std::vector{sourceMetaDataId}) {
                        removal.part = MessageRemoval::Part::ConnectorMessages;
                        removal.connectors = connectors;
                    }
                    removal.spare = runs(channel) ? MessageRemoval::Spare::Unprocessed
                                                  : MessageRemoval::Spare::Nothing;
                    const Result<RemovalCounts> done = m_store.removeMessages(removal);
                    if (channel)
                        channel->invalidateQueues();
                    if (!done)
                        return done.error();
                    counts.messages += done->messages;
                    counts.contents += done->contents;
                }
                return {};
            });
        if (!removed)
            return removed.error();
        control.setCount(counts.messages);
    }
    return counts;
}

Result<void> MessageJobs::deleteAll(const DeleteAllRequest &request, const JobControl &control)
{
    const auto permit = m_deletions.acquire();
    return m_deployer.runJob(
        request.channelId, u"RemoveAllMessages"_s,
        [this, &request, &control](Channel *channel) -> Result<void> {
            const bool restarts = runs(channel);
            if (restarts && request.whenRunning == DeleteAllRequest::WhenRunning::Refuse)
                return Error{
                    ErrorCode::Invalid,
                    u"Channel \"%1\" is running; stop it before removing all its messages"_s.arg(
                        channel->config().name)};
            const bool wasPaused = restarts && channel->state() == ChannelState::Paused;
            if (restarts)
                channel->stop();
            const Result<qint64> count = m_store.openReader()->count(request.channelId);
            Result<void> removed = m_store.removeAllMessages(request.channelId);
            if (removed && count)
                control.setCount(*count);
            if (removed && request.clearStatistics)
                removed = m_store.clearStatistics({.channelId = request.channelId});
            if (channel)
                channel->invalidateQueues();
            if (!restarts)
                return removed;
            const Result<void> started = wasPaused ? channel->startPaused() : channel->start();
            return removed ? started : removed;
        });
}

Result<std::vector<OutdatedQueue>> MessageJobs::outdatedQueues(const std::vector<ChannelId> &ids)
{
    std::vector<OutdatedQueue> queues;
    const auto collect = [&queues](Channel *channel) -> Result<void> {
        if (!channel)
            return {};
        ASSIGN_OR_RETURN(const auto found, findOutdatedQueues(*channel));
        queues.insert(queues.end(), found.begin(), found.end());
        return {};
    };
    for (const ChannelId &id : ids)
        RETURN_IF_ERROR(m_deployer.runJob(id, u"CheckQueues"_s, collect));
    return queues;
}

Result<JobOutcome> MessageJobs::readdressQueue(const ChannelId &id, MetaDataId destination,
                                               const JobControl &control)
{
    Result<JobOutcome> outcome = Error{ErrorCode::Stopped, u"The channel is not deployed"_s};
    const Result<void> ran = m_deployer.runJob(id, u"ReaddressQueue"_s, [&](Channel *channel) {
        if (channel)
            outcome = readdressQueuedMessages(*channel, destination, control.stop);
        return Result<void>();
    });
    if (!ran)
        return ran.error();
    return outcome;
}

} // namespace millrace
