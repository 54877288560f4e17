// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runtime/jobs/message_jobs.h"

#include "engine/api/message_deletion.h"
#include "engine/base/literals.h"
#include "engine/channel/channel.h"
#include "engine/channel/content_removal.h"
#include "engine/channel/queue/queue_addresses.h"
#include "engine/model/errors/warning_state.h"
#include "engine/model/matching/search_pattern.h"
#include "engine/runtime/channel_deployer.h"
#include "engine/runtime/jobs/message_audit.h"
#include "engine/runtime/jobs/take_out.h"
#include "engine/workspace/channel_repository.h"

#include <algorithm>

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

// A message is complete once its last queued or failed connector message has been deleted.
Result<void> removeWhatIsComplete(MessageStore &store, const ChannelConfig &config,
                                  const std::vector<MessageId> &ids)
{
    constexpr size_t messagesPerCommit = 200;
    for (size_t start = 0; start < ids.size(); start += messagesPerCommit) {
        WriteBatch batch(config.id, StorageSettings::forMode(config.storageMode));
        for (size_t at = start; at < std::min(ids.size(), start + messagesPerCommit); ++at)
            removeOnCompletion(config, ids[at], batch);
        RETURN_IF_ERROR(store.commit(std::move(batch), Durability::Durable));
    }
    return {};
}

Result<void> forEachSelected(MessageReader &reader, const ChannelId &channel,
                             std::span<const MessageId> ids,
                             const std::function<void(const MessageSummary &)> &visit)
{
    for (size_t start = 0; start < ids.size(); start += summariesPerPage) {
        const auto page = ids.subspan(start, std::min(summariesPerPage, ids.size() - start));
        MessageQuery query;
        query.channelId = channel;
        query.ids.assign(page.begin(), page.end());
        query.limit = int(page.size());
        ASSIGN_OR_RETURN(const MessagePage found, reader.find(query));
        std::ranges::for_each(found.messages, visit);
    }
    return {};
}

// Returns the causes of the warnings that `wanted` names by their cause or text, or nothing if it
// is about all warnings of the messages `ids`.
Result<std::optional<QStringList>> namedWarningCauses(MessageReader &reader,
                                                      const MessageQuery &wanted,
                                                      const std::vector<MessageId> &ids)
{
    std::vector<QRegularExpression> texts;
    for (const ContentCondition &each : wanted.contents) {
        const bool isPattern = each.kind == ContentCondition::Kind::Pattern;
        if (each.wanted == Wanted::Present
            && std::ranges::count(each.types, ContentType::Warnings) > 0)
            texts.push_back(compileSearchPattern(
                isPattern ? each.text : QRegularExpression::escape(each.text)));
    }
    const QStringList &causes = wanted.warningCauses;
    if (texts.empty())
        return causes.isEmpty() ? std::nullopt : std::optional(causes);

    QSet<QString> named;
    const auto add = [&](const MessageSummary &message) {
        for (const ConnectorSummary &connector : message.connectors) {
            for (const Diagnostic &warning : connector.warnings) {
                const auto isInText = [text = warning.text()](const QRegularExpression &each) {
                    return text.contains(each);
                };
                const bool hasCause = causes.isEmpty()
                    || hasWarningCause(causes, warning, connector.metaDataId);
                if (hasCause && std::ranges::all_of(texts, isInText))
                    named.insert(warningCause(warning, connector.metaDataId));
            }
        }
    };
    RETURN_IF_ERROR(forEachSelected(reader, wanted.channelId, ids, add));
    return std::optional(named.values());
}

// A message that a receiver has refused after an outage also has the error of the outage. Whoever
// resolves the failures with that error does not mean the refusal.
void keepPresentErrorsOnly(MessageQuery &query)
{
    for (ContentCondition &condition : query.contents) {
        const bool asksForError = condition.wanted == Wanted::Present
            && std::ranges::count(condition.types, ContentType::ProcessingError) > 0;
        if (asksForError)
            std::erase(condition.types, ContentType::EarlierAttempts);
    }
    for (std::vector<MessageQuery> &parts : query.alternatives)
        std::ranges::for_each(parts, keepPresentErrorsOnly);
}

// Returns whether an alternative of `query` names particular failures or warnings. Only those of
// the query itself narrow what is resolved, so the others of a message would be resolved too.
bool namesCauseInAlternative(const MessageQuery &query)
{
    const auto namesWarning = [](const ContentCondition &each) {
        return each.wanted == Wanted::Present
            && std::ranges::contains(each.types, ContentType::Warnings);
    };
    const auto namesCause = [&](const MessageQuery &part) {
        return !part.causes.isEmpty() || !part.warningCauses.isEmpty()
            || std::ranges::any_of(part.contents, namesWarning) || namesCauseInAlternative(part);
    };
    return std::ranges::any_of(query.alternatives, [&](const std::vector<MessageQuery> &parts) {
        return std::ranges::any_of(parts, namesCause);
    });
}

// Returns the selected messages by the connectors whose failures the request names. An empty list
// stands for all failures.
Result<std::map<std::vector<MetaDataId>, std::vector<MessageId>>> planResolution(
    MessageReader &reader, const ResolveRequest &request, const std::vector<MessageId> &ids)
{
    const MessageSelection &selection = request.messages;
    const MessageQuery &wanted = selection.query;
    std::map<std::vector<MetaDataId>, std::vector<MessageId>> plan;
    if (!request.includesFailures() || selection.ids || wanted.causes.isEmpty()) {
        plan[wanted.connectors] = ids;
        return plan;
    }

    const auto add = [&](const MessageSummary &message) {
        std::vector<MetaDataId> connectors;
        for (const ConnectorSummary &connector : message.connectors) {
            // A copy that has taken over may have failed for another cause.
            if (!isTakenOver(connector.resolvedBy) && wanted.causes.contains(connector.cause)
                && (wanted.connectors.empty()
                    || std::ranges::count(wanted.connectors, connector.metaDataId) > 0))
                connectors.push_back(connector.metaDataId);
        }
        if (!connectors.empty())
            plan[connectors].push_back(message.messageId);
    };
    RETURN_IF_ERROR(forEachSelected(reader, wanted.channelId, ids, add));
    return plan;
}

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
            const MessageQuery query = deletionQuery(request, connector, messages);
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

Result<qint64> MessageJobs::resolve(const ResolveRequest &request, const JobControl &control)
{
    const bool resolves = request.action == ResolveRequest::Action::Resolve;
    const QString note = request.note.trimmed();
    if (resolves && note.isEmpty())
        return Error{ErrorCode::Invalid, u"A note must say how the failure was resolved"_s};

    if (namesCauseInAlternative(request.messages.query)) {
        return Error{
            ErrorCode::Invalid,
            u"With \"or\", it is unclear which failures and warnings are meant. List their "
            "causes in one condition, as in cause is a, b"_s};
    }

    MessageSelection selection = request.messages;
    keepPresentErrorsOnly(selection.query);
    const std::unique_ptr<MessageReader> reader = m_store.openReader();
    ASSIGN_OR_RETURN(const std::vector<MessageId> ids, selectMessages(*reader, selection, control));
    if (control.isStopped())
        return Error{ErrorCode::Stopped, JobControl::reason()};

    ASSIGN_OR_RETURN(const auto causes, namedWarningCauses(*reader, request.messages.query, ids));
    const bool includesWarnings = request.includesWarnings() && !(causes && causes->isEmpty());
    if (includesWarnings)
        control.annotate(u"warnings"_s, causes ? causes->join(u',') : u"all"_s);

    ASSIGN_OR_RETURN(const auto plan, planResolution(*reader, request, ids));
    qint64 count = 0;
    for (const auto &[connectors, messages] : plan) {
        ASSIGN_OR_RETURN(
            const qint64 changed,
            m_store.resolveFailures({request.messages.query.channelId, messages, connectors,
                                     resolves ? std::optional(note) : std::nullopt,
                                     request.reach == ResolveRequest::Reach::Path,
                                     request.includesFailures(), includesWarnings,
                                     causes.value_or(QStringList())}));
        count += changed;
    }

    control.setCount(count);
    return count;
}

Result<std::vector<TakenOut>> MessageJobs::takeOutOfQueue(const TakeOutRequest &request,
                                                          const JobControl &control)
{
    const ChannelId &channelId = request.messages.query.channelId;
    ASSIGN_OR_RETURN(const ChannelConfig config, m_repository.config(channelId));
    const std::unique_ptr<MessageReader> reader = m_store.openReader();
    ASSIGN_OR_RETURN(const std::vector<MessageId> ids,
                     selectMessages(*reader, request.messages, control));
    if (control.isStopped())
        return Error{ErrorCode::Stopped, JobControl::reason()};

    ASSIGN_OR_RETURN(const QueuedIds queues, reader->queuedIds(channelId));
    QueuedIds taken = selectQueued(queues, request, ids);
    if (request.action == TakeOutRequest::Action::TakeOut) {
        ASSIGN_OR_RETURN(taken, failQueued(channelId, taken, control));
    }

    std::vector<TakenOut> results;
    qint64 count = 0;
    for (const auto &[destination, messages] : taken) {
        const ConnectorConfig *connector = config.connector(destination);
        results.push_back({destination, connector ? connector->name : QString::number(destination),
                           std::ssize(messages),
                           countOvertaking(queues.at(destination), messages)});
        count += std::ssize(messages);
    }
    control.setCount(count);
    return results;
}

// Runs as a task of the channel, so that no deployment starts another queue on the same rows.
Result<QueuedIds> MessageJobs::failQueued(const ChannelId &channelId, const QueuedIds &selected,
                                          const JobControl &control)
{
    QueuedIds failed;
    if (selected.empty())
        return failed;

    const auto task = [&](Channel *channel) -> Result<void> {
        const ChannelRepository::ConfigPtr saved = m_repository.trusted(channelId);
        const ChannelConfig *config = channel ? &channel->config() : saved.get();
        if (!config)
            return Error{ErrorCode::Invalid, u"The channel must be reviewed first"_s};
        if (!channel)
            RETURN_IF_ERROR(m_store.openChannel(channelId, config->metaDataColumns));

        for (const auto &[destination, ids] : selected) {
            ASSIGN_OR_RETURN(
                std::vector<MessageId> done,
                failQueuedMessages(m_store, *config, channel, destination, ids, control));
            if (done.empty())
                continue;
            control.annotate(u"takenOut (destination %1)"_s.arg(destination),
                             messageIdRanges(done));
            failed[destination] = std::move(done);
        }
        return {};
    };
    RETURN_IF_ERROR(m_deployer.runJob(channelId, u"TakeOutOfQueue"_s, task));
    return failed;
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
                    const ChannelRepository::ConfigPtr saved = m_repository.trusted(channelId);
                    const ChannelConfig *config = channel ? &channel->config() : saved.get();
                    if (!config || removal.part != MessageRemoval::Part::ConnectorMessages
                        || !(config->removeContentOnCompletion
                             || config->removeAttachmentsOnCompletion))
                        continue;
                    if (!channel)
                        RETURN_IF_ERROR(m_store.openChannel(channelId, config->metaDataColumns));
                    RETURN_IF_ERROR(removeWhatIsComplete(m_store, *config, removal.ids));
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
