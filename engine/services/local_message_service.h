// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/message_service.h"
#include "engine/runtime/search_aids/aid_audit.h"

namespace millrace {

class ChannelRepository;
class MessageAudit;
class MessageFiles;
class MessageJobs;
class MessageRouter;
class MessageStore;
class PruneScheduler;
class ReaderThread;
class ReprocessJobs;
class RequestRunner;

/// Implements MessageService for the engine in this process.
///
/// Thread-safe. Errors are returned in the results, as the interface documents.
class LocalMessageService final : public MessageService
{
public:
    /// The arguments must outlive this object.
    LocalMessageService(RequestRunner &runner, ReaderThread &reader, MessageAudit &audit,
                        const ChannelRepository &repository, MessageRouter &router,
                        MessageJobs &jobs, ReprocessJobs &reprocessing, MessageFiles &files,
                        PruneScheduler &pruner, MessageStore &store);

    /// Returns whether anything is connected to a signal. Thread-safe.
    bool isWatched() const;

    QFuture<Result<SendOutcome>> send(const ChannelId &id, RawMessage message) override;
    QFuture<Result<MessagePage>> findMessages(const MessageQuery &query) override;
    QFuture<Result<QStringList>> unmatchedValues(
        const std::vector<MessageSelection> &searches) override;
    QFuture<Result<std::vector<SearchGap>>> searchGaps(
        const std::vector<MessageQuery> &queries) override;
    QFuture<Result<Message>> loadMessage(const ChannelId &id, MessageId messageId) override;
    QFuture<Result<std::vector<Message>>> loadMessages(
        const ChannelId &id, const std::vector<MessageId> &messageIds) override;
    QFuture<Result<Attachment>> attachment(const ChannelId &id, MessageId messageId,
                                           const QString &attachmentId) override;
    QFuture<Result<std::vector<MessageId>>> messageIds(const ChannelId &id, MessageId since,
                                                       int limit) override;
    QFuture<Result<std::vector<ErrorGroup>>> errorGroups(
        const std::vector<MessageQuery> &queries) override;
    QFuture<Result<FieldStatistics>> fieldStatistics(
        const FieldStatisticsRequest &request) override;
    QFuture<Result<SearchCompletions>> completeSearch(const CompletionRequest &request) override;
    QFuture<Result<SearchFacets>> searchFacets(const FacetRequest &request) override;
    QFuture<Result<PeopleFound>> people(const std::vector<MessageSelection> &messages) override;
    QFuture<Result<std::vector<ReprocessPlan>>> planReprocess(
        const std::vector<ReprocessRequest> &requests) override;
    QFuture<Result<std::vector<TakenOut>>> takeOutOfQueue(const TakeOutRequest &request) override;
    QFuture<Result<qint64>> resolve(const ResolveRequest &request) override;
    QFuture<Result<JobOutcome>> reprocess(const ReprocessRequest &request) override;
    QFuture<Result<JobOutcome>> reprocessChannels(
        const std::vector<ReprocessRequest> &requests) override;
    QFuture<Result<JobOutcome>> resumeReprocessing(qint64 jobId,
                                                   std::optional<ReprocessWay> way) override;
    QFuture<Result<void>> cancelReprocessing(qint64 jobId) override;
    QFuture<Result<std::vector<ReprocessJob>>> reprocessJobs(const std::vector<ChannelId> &channels,
                                                             int maxFinished) override;
    QFuture<Result<qint64>> deleteMessages(const DeleteRequest &request) override;
    QFuture<Result<void>> deleteAllMessages(const DeleteAllRequest &request) override;
    QFuture<Result<ExportOutcome>> exportMessages(const ExportRequest &request) override;
    QFuture<Result<JobOutcome>> importMessages(const ChannelId &id, const QStringList &files,
                                               const QString &password) override;
    QFuture<Result<std::vector<OutdatedQueue>>> outdatedQueues(
        const std::vector<ChannelId> &ids) override;
    QFuture<Result<JobOutcome>> readdressQueue(const ChannelId &id,
                                               MetaDataId destination) override;
    QFuture<Result<void>> clearStatistics(const ClearStatisticsRequest &request) override;
    QFuture<Result<PrunerSettings>> prunerSettings() override;
    QFuture<Result<void>> setPrunerSettings(const PrunerSettings &settings,
                                            const Original<PrunerSettings> &original) override;
    QFuture<Result<std::vector<PruneReport>>> prune() override;
    void haltPruner() override;

private:
    void auditSearchAid(const QString &event, const std::vector<MessageQuery> &queries);

    RequestRunner &m_runner;
    ReaderThread &m_reader;
    MessageAudit &m_audit;
    const ChannelRepository &m_repository;
    MessageRouter &m_router;
    MessageJobs &m_jobs;
    ReprocessJobs &m_reprocessing;
    MessageFiles &m_files;
    PruneScheduler &m_pruner;
    MessageStore &m_store;
    search_aids::AidAudit m_aidAudit;
};

} // namespace millrace
