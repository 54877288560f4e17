// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/services/local_message_service.h"

#include "engine/base/literals.h"
#include "engine/model/config/storage_settings.h"
#include "engine/model/matching/field_stage.h"
#include "engine/model/matching/value_lists.h"
#include "engine/runtime/jobs/message_analysis.h"
#include "engine/runtime/jobs/message_audit.h"
#include "engine/runtime/jobs/message_files.h"
#include "engine/runtime/jobs/message_jobs.h"
#include "engine/runtime/jobs/prune_scheduler.h"
#include "engine/runtime/jobs/reprocess_jobs.h"
#include "engine/runtime/message_router.h"
#include "engine/runtime/search_aids/completions.h"
#include "engine/runtime/search_aids/facets.h"
#include "engine/services/field_values.h"
#include "engine/services/reader_thread.h"
#include "engine/services/request_runner.h"
#include "engine/store/message_cursor.h"
#include "engine/workspace/channel_repository.h"

#include <QMetaMethod>
#include <QScopeGuard>

#include <ranges>

namespace millrace {

namespace {

RequestRunner::Audit channelAudit(const QString &name, const ChannelId &id)
{
    return {name, {{u"channelId"_s, id}}};
}

// Returns whether `query` looks for a text in stages that the channel does not store. Messages
// without any content are found by the store, if it has a row for them.
bool searchesUnstoredStages(const MessageQuery &query, StorageMode mode)
{
    const auto isStored = [settings = StorageSettings::forMode(mode)](ContentType type) {
        return settings.stores(type, true) || settings.stores(type, false);
    };
    return std::ranges::any_of(
        query.allContents(), [&isStored, mode](const ContentCondition &condition) {
            // Without responses, `MSA-1` can be found only in Raw.
            if (!condition.field.isEmpty() && condition.types.empty())
                return !std::ranges::all_of(FieldStages(condition).types(), isStored);
            return condition.types.empty() ? mode == StorageMode::Disabled
                                           : std::ranges::none_of(condition.types, isStored);
        });
}

bool searchesMissingColumn(const MessageQuery &query, const ChannelConfig &channel)
{
    return std::ranges::any_of(
               query.columns,
               [&channel](const ColumnCondition &condition) {
                   return std::ranges::none_of(
                       channel.metaDataColumns, [&](const MetaDataColumn &column) {
                           return column.name.compare(condition.column, Qt::CaseInsensitive) == 0;
                       });
               })
        || std::ranges::any_of(query.alternatives | std::views::join,
                               [&channel](const MessageQuery &part) {
                                   return searchesMissingColumn(part, channel);
                               });
}

// Like MessageReader::findIds(), in short steps so that it can be stopped.
Result<std::vector<MessageId>> findIdsUntilStopped(MessageReader &reader, std::stop_token stop,
                                                   MessageQuery query)
{
    query.maxMillis = 200;
    std::vector<MessageId> ids;
    while (!stop.stop_requested()) {
        const Result<MessagePage> page = reader.find(query);
        if (!page && page.error().code == ErrorCode::NotFound)
            return ids; // The channel has never been deployed.
        RETURN_IF_ERROR(page);

        std::ranges::transform(page->messages, std::back_inserter(ids), &MessageSummary::messageId);
        query.limit -= int(page->messages.size());
        query.before = page->stoppedAt;
        if (page->stoppedAt == 0 || query.limit <= 0)
            return ids;
    }
    return Error{ErrorCode::Stopped, JobControl::reason()};
}

search_aids::Context aidContext(MessageReader &reader, const ChannelRepository &repository,
                                std::stop_token stop, CountingEffort effort)
{
    return {reader, [&repository](const ChannelId &id) { return repository.find(id); },
            std::move(stop), search_aids::Limits::of(effort)};
}

// Returns a guard that emits messagesChanged(). A deletion needs it, because it leaves the counts
// that ChangeNotifier watches as they are.
auto announcingChange(MessageService &service, const ChannelId &id)
{
    return qScopeGuard([&service, id] {
        QMetaObject::invokeMethod(
            &service, [&service, id] { Q_EMIT service.messagesChanged({id}); },
            Qt::QueuedConnection);
    });
}

} // namespace

LocalMessageService::LocalMessageService(RequestRunner &runner, ReaderThread &reader,
                                         MessageAudit &audit, const ChannelRepository &repository,
                                         MessageRouter &router, MessageJobs &jobs,
                                         ReprocessJobs &reprocessing, MessageFiles &files,
                                         PruneScheduler &pruner, MessageStore &store)
    : m_runner(runner), m_reader(reader), m_audit(audit), m_repository(repository),
      m_router(router), m_jobs(jobs), m_reprocessing(reprocessing), m_files(files),
      m_pruner(pruner), m_store(store)
{}

QFuture<Result<SendOutcome>> LocalMessageService::send(const ChannelId &id, RawMessage message)
{
    return m_runner.run([this, id, raw = std::move(message)]() -> Result<SendOutcome> {
        const ThreadName name(u"Message Sender Thread"_s);
        const bool isEdited = raw.reprocessing
            && raw.reprocessing->target == Reprocessing::Target::NewMessage;
        ASSIGN_OR_RETURN(auto result,
                         isEdited ? m_reprocessing.sendEdited(id, raw)
                                  : m_router.dispatch(id, raw, Channel::Admission::Forced));
        result.delivered({}); // Returning the response counts as delivering it.
        return SendOutcome{result.messageId, result.sourceStatus, result.response};
    });
}

QFuture<Result<MessagePage>> LocalMessageService::findMessages(const MessageQuery &query)
{
    // The reader thread outlives this service, so the query must not capture `this`.
    return m_reader.read([&repository = m_repository, &audit = m_audit, actor = Actor::current(),
                          query](MessageReader &reader) -> Result<MessagePage> {
        Result<MessagePage> page = reader.find(query);
        // A channel that was never deployed has no tables yet.
        if (!page && page.error().code == ErrorCode::NotFound && repository.find(query.channelId))
            page = MessagePage();
        RETURN_IF_ERROR(page);
        audit.searched(actor, query, *page);
        if (query.fields.isEmpty())
            return page;

        if (const auto channel = repository.find(query.channelId))
            RETURN_IF_ERROR(addFieldValues(reader, *channel, query, page->messages));
        return page;
    });
}

QFuture<Result<std::vector<SearchGap>>> LocalMessageService::searchGaps(
    const std::vector<MessageQuery> &queries)
{
    const auto work = [this, queries](std::stop_token stop) -> Result<std::vector<SearchGap>> {
        const std::unique_ptr<MessageReader> reader = m_store.openReader();
        std::vector<SearchGap> all;
        for (const MessageQuery &query : queries) {
            if (stop.stop_requested())
                return Error{ErrorCode::Stopped, JobControl::reason()};
            Result<std::vector<SearchGap>> gaps = reader->searchGaps(query);
            if (!gaps && gaps.error().code == ErrorCode::NotFound)
                continue; // The channel has never been deployed.
            RETURN_IF_ERROR(gaps);
            const auto channel = m_repository.find(query.channelId);
            if (channel && searchesUnstoredStages(query, channel->storageMode)
                && std::ranges::count(*gaps, SearchGap::Kind::NotStored, &SearchGap::kind) == 0)
                gaps->push_back({SearchGap::Kind::NotStored, query.channelId});
            if (channel && searchesMissingColumn(query, *channel))
                gaps->push_back({SearchGap::Kind::NoColumn, query.channelId});
            all.insert(all.end(), gaps->begin(), gaps->end());
        }
        return all;
    };
    return m_runner.runCancelable(std::nullopt, work);
}

QFuture<Result<QStringList>> LocalMessageService::unmatchedValues(
    const std::vector<MessageSelection> &searches)
{
    return m_runner.runCancelable(std::nullopt, [this, searches](std::stop_token stop) {
        const std::unique_ptr<MessageReader> reader = m_store.openReader();
        return findUnmatchedValues(searches,
                                   std::bind_front(findIdsUntilStopped, std::ref(*reader), stop));
    });
}

QFuture<Result<Message>> LocalMessageService::loadMessage(const ChannelId &id, MessageId messageId)
{
    return m_reader.read([=, &audit = m_audit, actor = Actor::current()](MessageReader &reader) {
        Result<Message> message = reader.load(id, messageId);
        if (message)
            audit.viewed(actor, id, {messageId});
        return message;
    });
}

QFuture<Result<std::vector<Message>>> LocalMessageService::loadMessages(
    const ChannelId &id, const std::vector<MessageId> &messageIds)
{
    using Messages = Result<std::vector<Message>>;
    return m_reader.read([=, &audit = m_audit, actor = Actor::current()](MessageReader &reader) {
        const bool isAscending = std::ranges::adjacent_find(messageIds, std::greater_equal())
            == messageIds.end();
        if (messageIds.empty() || !isAscending)
            return Messages(Error{ErrorCode::Invalid, u"The message IDs must be ascending"_s});

        MessageCursor cursor(reader, id, messageIds);
        std::vector<Message> messages;
        do {
            Result<Message> message = cursor.next();
            if (!message && messages.empty())
                return Messages(message.error());
            if (!message)
                break;
            messages.push_back(std::move(*message));
        } while (!cursor.atEndOfPage());

        audit.viewed(actor, id, {messageIds.begin(), messageIds.begin() + std::ssize(messages)});
        return Messages(std::move(messages));
    });
}

QFuture<Result<Attachment>> LocalMessageService::attachment(const ChannelId &id,
                                                            MessageId messageId,
                                                            const QString &attachmentId)
{
    return m_reader.read([=, &audit = m_audit, actor = Actor::current()](MessageReader &reader) {
        Result<Attachment> found = reader.attachment(id, messageId, attachmentId);
        if (found)
            audit.viewedAttachment(actor, id, messageId, attachmentId);
        return found;
    });
}

QFuture<Result<std::vector<MessageId>>> LocalMessageService::messageIds(const ChannelId &id,
                                                                        MessageId since, int limit)
{
    return m_reader.read([=, &audit = m_audit, actor = Actor::current()](MessageReader &reader) {
        Result<std::vector<MessageId>> ids = reader.ids(id, since, limit);
        if (ids)
            audit.viewed(actor, id, *ids);
        return ids;
    });
}

QFuture<Result<std::vector<ErrorGroup>>> LocalMessageService::errorGroups(
    const std::vector<MessageQuery> &queries)
{
    return m_runner.job(u"Message Analysis Thread"_s, {u"View errors by cause"_s},
                        [this, queries](const JobControl &control) {
                            return groupErrors(*m_store.openReader(), queries, control);
                        });
}

QFuture<Result<FieldStatistics>> LocalMessageService::fieldStatistics(
    const FieldStatisticsRequest &request)
{
    return m_runner.job(u"Message Analysis Thread"_s, {u"View field statistics"_s},
                        [this, request](const JobControl &control) {
                            return countFields(*m_store.openReader(), request, control);
                        });
}

QFuture<Result<SearchCompletions>> LocalMessageService::completeSearch(
    const CompletionRequest &request)
{
    auditSearchAid(u"View search completions"_s, request.queries);
    return m_runner.runCancelable(std::nullopt, [this, request](std::stop_token stop) {
        const std::unique_ptr<MessageReader> reader = m_store.openReader();
        return search_aids::complete(
            aidContext(*reader, m_repository, std::move(stop), request.effort), request);
    });
}

QFuture<Result<SearchFacets>> LocalMessageService::searchFacets(const FacetRequest &request)
{
    // Only the values of fields are content.
    for (const FacetRequest::Field &field : request.fields)
        auditSearchAid(u"View facets"_s, field.queries);
    return m_runner.runCancelable(std::nullopt, [this, request](std::stop_token stop) {
        const std::unique_ptr<MessageReader> reader = m_store.openReader();
        return search_aids::countFacets(
            aidContext(*reader, m_repository, std::move(stop), request.effort), request);
    });
}

void LocalMessageService::auditSearchAid(const QString &event,
                                         const std::vector<MessageQuery> &queries)
{
    if (const auto attributes = m_aidAudit.eventFor(event, Actor::current(), queries))
        m_runner.record({event, *attributes}, Result<void>());
}

QFuture<Result<PeopleFound>> LocalMessageService::people(
    const std::vector<MessageSelection> &messages)
{
    return m_runner.job(u"Message Analysis Thread"_s, {u"List patients"_s},
                        [this, messages](const JobControl &control) {
                            return findPeople(*m_store.openReader(), messages, control);
                        });
}

QFuture<Result<std::vector<ReprocessPlan>>> LocalMessageService::planReprocess(
    const std::vector<ReprocessRequest> &requests)
{
    // A preview shows content, so the event log records it.
    if (std::ranges::count(requests, ReprocessRequest::Preview::Run, &ReprocessRequest::preview)
        > 0) {
        return m_runner.job(u"Message Analysis Thread"_s, {u"Preview reprocessing"_s},
                            [this, requests](const JobControl &control) {
                                return m_reprocessing.plan(requests, control);
                            });
    }
    return m_runner.runCancelable(std::nullopt, [this, requests](std::stop_token stop) {
        return m_reprocessing.plan(requests, JobControl{std::move(stop)});
    });
}

QFuture<Result<std::vector<TakenOut>>> LocalMessageService::takeOutOfQueue(
    const TakeOutRequest &request)
{
    if (request.action == TakeOutRequest::Action::OnlyCount) {
        return m_runner.runCancelable(std::nullopt, [this, request](std::stop_token stop) {
            return m_jobs.takeOutOfQueue(request, JobControl{std::move(stop)});
        });
    }

    const auto work = [this, request](const JobControl &control) {
        return m_jobs.takeOutOfQueue(request, control);
    };
    return m_runner.job(
        u"Queue Take Out Thread"_s,
        channelAudit(u"Take messages out of queue"_s, request.messages.query.channelId), work);
}

QFuture<Result<qint64>> LocalMessageService::resolve(const ResolveRequest &request)
{
    const bool resolves = request.action == ResolveRequest::Action::Resolve;
    const QString event = u"%1 %2"_s.arg(resolves ? u"Resolve"_s : u"Reopen"_s,
                                         request.includesFailures() ? u"failed messages"_s
                                                                    : u"warnings"_s);
    return m_runner.job(
        u"Message Resolve Thread"_s, channelAudit(event, request.messages.query.channelId),
        [this, request](const JobControl &control) {
            const auto announce = announcingChange(*this, request.messages.query.channelId);
            return m_jobs.resolve(request, control);
        });
}

QFuture<Result<JobOutcome>> LocalMessageService::reprocess(const ReprocessRequest &request)
{
    const auto work = [this, request](const JobControl &control) {
        return m_reprocessing.start({request}, control);
    };
    return m_runner.job(u"Message Reprocess Thread"_s,
                        channelAudit(ReprocessJobs::eventName(), request.messages.query.channelId),
                        work);
}

QFuture<Result<JobOutcome>> LocalMessageService::reprocessChannels(
    const std::vector<ReprocessRequest> &requests)
{
    return m_runner.job(u"Message Reprocess Thread"_s, {ReprocessJobs::eventName()},
                        [this, requests](const JobControl &control) {
                            return m_reprocessing.start(requests, control);
                        });
}

QFuture<Result<JobOutcome>> LocalMessageService::resumeReprocessing(qint64 jobId,
                                                                    std::optional<ReprocessWay> way)
{
    return m_runner.job(u"Message Reprocess Thread"_s,
                        {ReprocessJobs::eventName(), {{u"job"_s, QString::number(jobId)}}},
                        [this, jobId, way](const JobControl &control) {
                            return m_reprocessing.run(jobId, way, control);
                        });
}

QFuture<Result<void>> LocalMessageService::cancelReprocessing(qint64 jobId)
{
    return m_runner.run([this, jobId] { return m_reprocessing.cancel(jobId); });
}

QFuture<Result<std::vector<ReprocessJob>>> LocalMessageService::reprocessJobs(
    const std::vector<ChannelId> &channels, int maxFinished)
{
    return m_runner.runCancelable(std::nullopt,
                                  [this, channels, maxFinished](std::stop_token stop) {
                                      return m_reprocessing.list(channels, maxFinished, stop);
                                  });
}

QFuture<Result<qint64>> LocalMessageService::deleteMessages(const DeleteRequest &request)
{
    const auto work = [this, request](const JobControl &control) -> Result<qint64> {
        const auto announce = announcingChange(*this, request.messages.query.channelId);
        ASSIGN_OR_RETURN(const auto counts, m_jobs.deleteMessages(request, control));
        return counts.messages;
    };
    return m_runner.job(u"Message Delete Thread"_s,
                        channelAudit(u"Remove messages"_s, request.messages.query.channelId), work);
}

QFuture<Result<void>> LocalMessageService::deleteAllMessages(const DeleteAllRequest &request)
{
    return m_runner.job(u"Message Delete Thread"_s,
                        channelAudit(u"Remove all messages"_s, request.channelId),
                        [this, request](const JobControl &control) {
                            const auto announce = announcingChange(*this, request.channelId);
                            return m_jobs.deleteAll(request, control);
                        });
}

QFuture<Result<ExportOutcome>> LocalMessageService::exportMessages(const ExportRequest &request)
{
    const auto work = [this, request](const JobControl &control) {
        control.annotate(u"path"_s, request.path);
        if (request.credentials == ExportRequest::Credentials::Included)
            control.annotate(u"credentials"_s, u"included"_s);
        if (request.isDeidentified())
            control.annotate(u"patientData"_s, u"de-identified"_s);
        return m_files.exportMessages(request, control);
    };
    QStringList ids;
    for (const MessageSelection &selection : request.messages)
        ids += selection.query.channelId;
    const QString key = ids.size() == 1 ? u"channelId"_s : u"channelIds"_s;
    return m_runner.job(u"Message Export Thread"_s, {u"Export messages"_s, {{key, ids.join(u',')}}},
                        work);
}

QFuture<Result<JobOutcome>> LocalMessageService::importMessages(const ChannelId &id,
                                                                const QStringList &files,
                                                                const QString &password)
{
    const auto work = [this, id, files, password](const JobControl &control) {
        return m_files.importMessages(id, files, password, control);
    };
    return m_runner.job(u"Message Import Thread"_s, channelAudit(u"Import messages"_s, id), work);
}

QFuture<Result<std::vector<OutdatedQueue>>> LocalMessageService::outdatedQueues(
    const std::vector<ChannelId> &ids)
{
    return m_runner.run([this, ids] { return m_jobs.outdatedQueues(ids); });
}

QFuture<Result<JobOutcome>> LocalMessageService::readdressQueue(const ChannelId &id,
                                                                MetaDataId destination)
{
    const auto work = [this, id, destination](const JobControl &control) {
        return m_jobs.readdressQueue(id, destination, control);
    };
    RequestRunner::Audit audit = channelAudit(u"Readdress queued messages"_s, id);
    audit.attributes.insert(u"destination"_s, QString::number(destination));
    return m_runner.job(u"Queue Readdress Thread"_s, audit, work);
}

QFuture<Result<void>> LocalMessageService::clearStatistics(const ClearStatisticsRequest &request)
{
    return m_runner.change(u"statistics"_s, channelAudit(u"Clear statistics"_s, request.channelId),
                           [this, request] { return m_store.clearStatistics(request); });
}

QFuture<Result<PrunerSettings>> LocalMessageService::prunerSettings()
{
    return m_runner.run([this] { return m_pruner.settings(); });
}

QFuture<Result<void>> LocalMessageService::setPrunerSettings(
    const PrunerSettings &settings, const Original<PrunerSettings> &original)
{
    const auto changes = [this, settings] { return m_pruner.changesTo(settings); };
    return m_runner.change(
        u"pruner"_s, {u"Set Data Pruner settings"_s, {}, changes},
        [this, settings, original] { return m_pruner.setSettings(settings, original); });
}

QFuture<Result<std::vector<PruneReport>>> LocalMessageService::prune()
{
    return m_runner.job(u"Data Pruner Thread"_s, {u"Start Data Pruner"_s},
                        [this](const JobControl &) { return m_pruner.run(); });
}

void LocalMessageService::haltPruner()
{
    m_pruner.halt();
}

bool LocalMessageService::isWatched() const
{
    return isSignalConnected(QMetaMethod::fromSignal(&MessageService::messagesChanged));
}

} // namespace millrace
