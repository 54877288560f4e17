// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runtime/jobs/reprocess_jobs.h"

#include "engine/base/log.h"
#include "engine/channel/batch.h"
#include "engine/channel/channel.h"
#include "engine/model/message/run_record.h"
#include "engine/runtime/channel_compiler.h"
#include "engine/runtime/deployment_registry.h"
#include "engine/runtime/jobs/message_audit.h"
#include "engine/runtime/jobs/repair_preview.h"
#include "engine/runtime/jobs/reprocess_job_run.h"
#include "engine/runtime/jobs/reprocess_planner.h"
#include "engine/runtime/jobs/reprocess_results.h"
#include "engine/runtime/message_router.h"
#include "engine/runtime/preview_runner.h"
#include "engine/store/outcomes/message_relatives.h"
#include "engine/store/sql_message_store.h"
#include "engine/workspace/channel_repository.h"
#include "engine/workspace/event_log.h"

#include <deque>

namespace millrace {

namespace {

using JobState = ReprocessJob::State;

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

// Requires that `job` is not running, although it may be stored as Running.
} // namespace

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
        // A new resend leaves out what it has sent only while it stays canceled.
        if (job.state == JobState::Canceled && job.position >= job.total)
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
        selections, [](const ReprocessSelection &each) { return !each.previewed.empty(); });
    for (size_t at = 0; at < requests.size(); ++at) {
        ReprocessSelection &selection = selections[at];
        RETURN_IF_ERROR(checkForAddedRecords(requests[at], *reader, selection));
        if (requests[at].preview == ReprocessRequest::Preview::Run
            && !selection.previewed.empty()) {
            ASSIGN_OR_RETURN(selection.plan.preview,
                             preview(requests[at], selection.previewed, timeForPreviews / previews,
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
        for (const auto &[server, count] : selections[at].plan.storedContent.serversToConfirm)
            RETURN_IF_ERROR(checkServerConfirmed(server, job.requests[at]));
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
    ASSIGN_OR_RETURN(const ItemResults results, m_jobs.results(job));
    job.position = ReprocessJobStore::position(job, results);
    job.state = JobState::Canceled;
    job.reason.clear();
    return m_jobs.save(job, ReprocessJobStore::Activity::Idle);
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
        if (job.state == JobState::Running)
            warnIfFailed(report(job));
        m_jobs.noteState(job);
    }
}

} // namespace millrace
