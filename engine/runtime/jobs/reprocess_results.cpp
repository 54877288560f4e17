// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runtime/jobs/reprocess_results.h"

#include "engine/model/message/run_record.h"
#include "engine/runtime/jobs/message_jobs.h"
#include "engine/store/message_store.h"

#include <span>

namespace millrace {

namespace {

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

} // namespace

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
                     .channelIds = stored.channelIds(),
                     .destinationNames = stored.destinationNames,
                     .total = stored.total,
                     .way = stored.requests.front().way};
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

} // namespace millrace
