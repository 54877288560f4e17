// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/services/rpc/remote_services.h"

#include "engine/api/as4_service.h"
#include "engine/api/broker_service.h"
#include "engine/api/endpoint_service.h"
#include "engine/api/publisher_service.h"
#include "engine/api/server_service.h"
#include "engine/base/shared_promise.h"
#include "engine/services/rpc/connection.h"
#include "engine/services/rpc/scalar_codecs.h"
#include "engine/services/rpc/state_cache.h"

namespace millrace::rpc {

namespace {

using Backend = RemoteServices::Backend;

// Expresses a failure of the connection in a result type, so that it never looks like a success.
template<typename T>
T failure(const Error &error)
{
    if constexpr (std::is_same_v<T, std::vector<ChannelFailure>>)
        return {ChannelFailure{{}, error}};
    else if constexpr (std::is_same_v<T, std::vector<ChannelProblem>>)
        return {ChannelProblem{diagnostic("check-failed"_code, {error.message}), {}, {}}};
    else if constexpr (std::is_same_v<T, QStringList>)
        return {error.message};
    else if constexpr (std::is_same_v<T, JavaChoice> || std::is_same_v<T, int>)
        return {}; // Their methods say what to use instead.
    else if constexpr (std::is_same_v<T, WorkspaceNames>)
        return {};
    else
        return error;
}

template<typename T>
struct ValueOf : std::type_identity<T>
{};
template<typename T>
struct ValueOf<Result<T>> : std::type_identity<T>
{};

template<typename T>
T decodeResult(const Result<QJsonValue> &outcome, const References &references)
{
    using Decoded = typename ValueOf<T>::type;
    if (!outcome)
        return failure<T>(outcome.error());
    if constexpr (std::is_void_v<Decoded>) {
        return {};
    } else {
        Decoded value{};
        Conversion conversion{references};
        if (!Codec<Decoded>::decode(*outcome, value, conversion))
            return failure<T>(
                {ErrorCode::Io,
                 u"The engine's response is malformed: "_s + conversion.error().message});
        return T(std::move(value));
    }
}

// A request that is sent when it is converted to the future of its result.
struct Request
{
    template<typename T>
    operator QFuture<T>() const
    {
        if (!params)
            return readyFuture(failure<T>(params.error()));
        const SharedPromise<T> promise;
        const auto finish = [promise, fallback = fallback,
                             &references = backend.references](const Result<QJsonValue> &outcome) {
            if (outcome || fallback.isUndefined())
                promise(decodeResult<T>(outcome, references));
            else if (!fallback.isNull())
                promise(decodeResult<T>(fallback, references));
        };
        backend.connection.call(
            method, *params,
            {finish, [promise] { return promise.isCanceled(); },
             [promise](int value, int maximum) { promise.setProgress(value, maximum); }});
        return promise.future();
    }

    const Backend &backend;
    QString method;
    Result<QJsonArray> params;
    QJsonValue fallback = QJsonValue::Undefined; // Replaces an error. Null cancels the future.
};

// The base of the services below. They pass their own name, so that it cannot be mistyped.
class Proxy
{
protected:
    Proxy(const Backend &backend, const char *service) : m_backend(backend), m_service(service) {}

    const StateCache &cache() const { return m_backend.cache; }

    template<typename... Params>
    Request call(const char *method, const Params &...params) const
    {
        Conversion conversion{m_backend.references};
        const QJsonArray json = encodeAll(conversion, params...);
        return {m_backend, m_service + u'.' + QLatin1String(method),
                conversion.problem.isEmpty() ? Result<QJsonArray>(json) : conversion.error()};
    }

    template<typename... Params>
    void notify(const char *method, const Params &...params) const
    {
        if (const Request request = call(method, params...); request.params)
            m_backend.connection.notify(request.method, *request.params);
    }

private:
    const Backend &m_backend;
    const QLatin1String m_service;
};

class RemoteChannelService final : public ChannelService, private Proxy
{
public:
    explicit RemoteChannelService(const Backend &backend) : Proxy(backend, "channels") {}

    std::vector<ChannelSnapshot> snapshots() const override { return cache().snapshots(); }
    Result<ChannelConfig> channelConfig(const ChannelId &id) const override
    {
        return cache().channelConfig(id);
    }
    ChannelId channelIdByName(const QString &name) const override
    {
        return cache().channelIdByName(name);
    }
    QFuture<Result<void>> saveChannel(const ChannelConfig &channel,
                                      const Original<ChannelConfig> &original) override
    {
        return call(__func__, channel, original);
    }
    QFuture<Result<void>> setChannelEnabled(const ChannelId &id, bool enabled) override
    {
        return call(__func__, id, enabled);
    }
    QFuture<Result<void>> removeChannel(const ChannelId &id) override { return call(__func__, id); }
    QFuture<std::vector<ChannelProblem>> checkChannel(const ChannelConfig &channel) override
    {
        return call(__func__, channel);
    }
    QFuture<std::vector<ChannelProblem>> checkWorkspace() override { return call(__func__); }
    QFuture<JavaChoice> chooseJava(const ChannelConfig &channel) override
    {
        Request request = call(__func__, channel);
        request.fallback = QJsonValue::Null;
        return request;
    }
    QFuture<WorkspaceNames> workspaceNames() override { return call(__func__); }
    QFuture<std::vector<ChannelProblem>> checkDestinations(const ChannelConfig &channel) override
    {
        return call(__func__, channel);
    }
    QFuture<Result<ActionOutcome>> runConnectorAction(const ChannelConfig &channel,
                                                      const ActionCall &action) override
    {
        return call(__func__, channel, action);
    }
    QFuture<int> findFreePort(int first) override
    {
        Request request = call(__func__, first);
        request.fallback = first;
        return request;
    }
    QFuture<Result<void>> createFolder(const QString &path) override
    {
        return call(__func__, path);
    }
    QFuture<Result<void>> createFile(const QString &path, const QByteArray &content) override
    {
        return call(__func__, path, content);
    }
    QFuture<Result<ImportOutcome>> importXml(const QByteArray &xml) override
    {
        return call(__func__, xml);
    }
    QFuture<Result<ImportOutcome>> importUntrusted(const QByteArray &xml,
                                                   const ImportParts &accepted,
                                                   const Original<qint64> &reviewed) override
    {
        return call(__func__, xml, accepted, reviewed);
    }
    QFuture<Result<QByteArray>> exportChannel(const ChannelId &id) override
    {
        return call(__func__, id);
    }
    QFuture<Result<QByteArray>> exportChannelGroup(const QString &id) override
    {
        return call(__func__, id);
    }
};

class RemoteDeploymentService final : public DeploymentService, private Proxy
{
public:
    explicit RemoteDeploymentService(const Backend &backend) : Proxy(backend, "deployment") {}

    QFuture<Result<DeploymentReview>> review(const std::vector<ChannelId> &ids) override
    {
        return call(__func__, ids);
    }
    QFuture<Result<DeploymentReview>> reviewSaved(const std::vector<ChannelId> &ids) override
    {
        return call(__func__, ids);
    }
    QFuture<Result<std::vector<ChannelSnapshot>>> relatedChannels(
        ChannelAction action, const std::vector<ChannelId> &ids) override
    {
        return call(__func__, action, ids);
    }
    QFuture<Result<void>> apply(ChannelAction action, const ChannelId &id,
                                const QStringList &acceptedQueues) override
    {
        return call(__func__, action, id, acceptedQueues);
    }
    QFuture<std::vector<ChannelFailure>> applyToSet(ChannelAction action,
                                                    const std::vector<ChannelId> &ids,
                                                    const QStringList &acceptedQueues) override
    {
        return call(__func__, action, ids, acceptedQueues);
    }
    QFuture<Result<void>> startConnector(const ChannelId &id, MetaDataId connector) override
    {
        return call(__func__, id, connector);
    }
    QFuture<Result<void>> stopConnector(const ChannelId &id, MetaDataId connector) override
    {
        return call(__func__, id, connector);
    }
    QFuture<Result<void>> retryQueue(const ChannelId &id, MetaDataId destination) override
    {
        return call(__func__, id, destination);
    }
    QFuture<Result<void>> continueQueue(const ChannelId &id, MetaDataId destination) override
    {
        return call(__func__, id, destination);
    }
    QFuture<std::vector<ChannelFailure>> deployAtStartup(
        const std::vector<std::vector<ChannelId>> &groups) override
    {
        return call(__func__, groups);
    }
    QFuture<std::vector<ChannelFailure>> deployAll() override { return call(__func__); }
    QFuture<std::vector<ChannelFailure>> redeployAll(const QStringList &acceptedQueues) override
    {
        return call(__func__, acceptedQueues);
    }
    QFuture<Result<void>> undeployAll() override { return call(__func__); }
    void interruptAll() override { notify(__func__); }
    QFuture<Result<bool>> isHeld() override { return call(__func__); }
    QFuture<Result<std::vector<ChannelFailure>>> release() override { return call(__func__); }
};

class RemoteMessageService final : public MessageService, private Proxy
{
public:
    explicit RemoteMessageService(const Backend &backend) : Proxy(backend, "messages") {}

    QFuture<Result<SendOutcome>> send(const ChannelId &id, RawMessage message) override
    {
        return call(__func__, id, message);
    }
    QFuture<Result<MessagePage>> findMessages(const MessageQuery &query) override
    {
        return call(__func__, query);
    }
    QFuture<Result<Message>> loadMessage(const ChannelId &id, MessageId messageId) override
    {
        return call(__func__, id, messageId);
    }
    QFuture<Result<Attachment>> attachment(const ChannelId &id, MessageId messageId,
                                           const QString &attachmentId) override
    {
        return call(__func__, id, messageId, attachmentId);
    }
    QFuture<Result<std::vector<MessageId>>> messageIds(const ChannelId &id, MessageId since,
                                                       int limit) override
    {
        return call(__func__, id, since, limit);
    }
    QFuture<Result<std::vector<ErrorGroup>>> errorGroups(
        const std::vector<MessageQuery> &queries) override
    {
        return call(__func__, queries);
    }
    QFuture<Result<FieldStatistics>> fieldStatistics(const FieldStatisticsRequest &request) override
    {
        return call(__func__, request);
    }
    QFuture<Result<PeopleFound>> people(const std::vector<MessageSelection> &messages) override
    {
        return call(__func__, messages);
    }
    QFuture<Result<std::vector<ReprocessPlan>>> planReprocess(
        const std::vector<ReprocessRequest> &requests) override
    {
        return call(__func__, requests);
    }
    QFuture<Result<std::vector<TakenOut>>> takeOutOfQueue(const TakeOutRequest &request) override
    {
        return call(__func__, request);
    }
    QFuture<Result<qint64>> resolve(const ResolveRequest &request) override
    {
        return call(__func__, request);
    }
    QFuture<Result<JobOutcome>> reprocess(const ReprocessRequest &request) override
    {
        return call(__func__, request);
    }
    QFuture<Result<JobOutcome>> resumeReprocessing(qint64 jobId,
                                                   std::optional<ReprocessWay> way) override
    {
        return call(__func__, jobId, way);
    }
    QFuture<Result<void>> cancelReprocessing(qint64 jobId) override
    {
        return call(__func__, jobId);
    }
    QFuture<Result<std::vector<ReprocessJob>>> reprocessJobs(const std::vector<ChannelId> &channels,
                                                             int maxFinished) override
    {
        return call(__func__, channels, maxFinished);
    }
    QFuture<Result<QStringList>> unmatchedValues(
        const std::vector<MessageSelection> &searches) override
    {
        return call(__func__, searches);
    }
    QFuture<Result<std::vector<SearchGap>>> searchGaps(
        const std::vector<MessageQuery> &queries) override
    {
        return call(__func__, queries);
    }
    QFuture<Result<JobOutcome>> reprocessChannels(
        const std::vector<ReprocessRequest> &requests) override
    {
        return call(__func__, requests);
    }
    QFuture<Result<qint64>> deleteMessages(const DeleteRequest &request) override
    {
        return call(__func__, request);
    }
    QFuture<Result<void>> deleteAllMessages(const DeleteAllRequest &request) override
    {
        return call(__func__, request);
    }
    QFuture<Result<ExportOutcome>> exportMessages(const ExportRequest &request) override
    {
        return call(__func__, request);
    }
    QFuture<Result<JobOutcome>> importMessages(const ChannelId &id, const QStringList &files,
                                               const QString &password) override
    {
        return call(__func__, id, files, password);
    }
    QFuture<Result<std::vector<OutdatedQueue>>> outdatedQueues(
        const std::vector<ChannelId> &ids) override
    {
        return call(__func__, ids);
    }
    QFuture<Result<JobOutcome>> readdressQueue(const ChannelId &id, MetaDataId destination) override
    {
        return call(__func__, id, destination);
    }
    QFuture<Result<void>> clearStatistics(const ClearStatisticsRequest &request) override
    {
        return call(__func__, request);
    }
    QFuture<Result<PrunerSettings>> prunerSettings() override { return call(__func__); }
    QFuture<Result<void>> setPrunerSettings(const PrunerSettings &settings,
                                            const Original<PrunerSettings> &original) override
    {
        return call(__func__, settings, original);
    }
    QFuture<Result<std::vector<PruneReport>>> prune() override { return call(__func__); }
    void haltPruner() override { notify(__func__); }
};

class RemoteConfigurationService final : public ConfigurationService, private Proxy
{
public:
    explicit RemoteConfigurationService(const Backend &backend) : Proxy(backend, "configuration") {}

    std::vector<ChannelGroup> channelGroups() const override
    {
        return cache().shared(&SharedState::channelGroups);
    }
    QFuture<Result<void>> saveChannelGroups(
        const std::vector<ChannelGroup> &groups,
        const Original<std::vector<ChannelGroup>> &original) override
    {
        return call(__func__, groups, original);
    }
    std::vector<ChannelTag> channelTags() const override
    {
        return cache().shared(&SharedState::channelTags);
    }
    QFuture<Result<void>> saveChannelTags(
        const std::vector<ChannelTag> &tags,
        const Original<std::vector<ChannelTag>> &original) override
    {
        return call(__func__, tags, original);
    }
    std::vector<CodeTemplateLibrary> codeTemplateLibraries() const override
    {
        return cache().shared(&SharedState::codeTemplateLibraries);
    }
    QFuture<Result<void>> saveCodeTemplateLibraries(
        const std::vector<CodeTemplateLibrary> &libraries,
        const Original<std::vector<CodeTemplateLibrary>> &original) override
    {
        return call(__func__, libraries, original);
    }
    QFuture<Result<QByteArray>> exportCodeTemplateLibrary(const QString &id) override
    {
        return call(__func__, id);
    }
    ConfigurationMap configurationMap() const override
    {
        return cache().shared(&SharedState::configurationMap);
    }
    QFuture<Result<void>> saveConfigurationMap(const ConfigurationMap &map,
                                               const Original<ConfigurationMap> &original) override
    {
        return call(__func__, map, original);
    }
    QFuture<Result<LookupTables>> lookupTables() override { return call(__func__); }
    QFuture<Result<void>> saveLookupTables(const LookupTables &tables,
                                           const Original<LookupTables> &original) override
    {
        return call(__func__, tables, original);
    }
    std::vector<LibraryResource> resources() const override
    {
        return cache().shared(&SharedState::resources);
    }
    QFuture<Result<void>> saveResources(
        const std::vector<LibraryResource> &resources,
        const Original<std::vector<LibraryResource>> &original) override
    {
        return call(__func__, resources, original);
    }
    QFuture<Result<ResourceLibraries>> resourceLibraries(const QString &id) override
    {
        return call(__func__, id);
    }
    std::vector<CertificateInfo> certificates() const override
    {
        return cache().shared(&SharedState::certificates);
    }
    QFuture<Result<void>> importCertificate(const CertificateImport &request) override
    {
        return call(__func__, request);
    }
    QFuture<Result<void>> createCertificate(const QString &alias, const QStringList &hosts) override
    {
        return call(__func__, alias, hosts);
    }
    QFuture<Result<void>> removeCertificate(const QString &alias) override
    {
        return call(__func__, alias);
    }
    std::vector<Alert> alerts() const override { return cache().shared(&SharedState::alerts); }
    QFuture<Result<void>> saveAlert(const Alert &alert, const Original<Alert> &original) override
    {
        return call(__func__, alert, original);
    }
    QFuture<Result<void>> setAlertEnabled(const QString &id, bool enabled) override
    {
        return call(__func__, id, enabled);
    }
    QFuture<Result<void>> removeAlert(const QString &id, const Original<Alert> &original) override
    {
        return call(__func__, id, original);
    }
    QFuture<Result<QByteArray>> exportAlert(const QString &id) override
    {
        return call(__func__, id);
    }
    ChannelScripts globalScripts() const override
    {
        return cache().shared(&SharedState::globalScripts);
    }
    QFuture<Result<QStringList>> saveGlobalScripts(
        const ChannelScripts &scripts, const Original<ChannelScripts> &original) override
    {
        return call(__func__, scripts, original);
    }
    WorkspaceSettings workspaceSettings() const override
    {
        return cache().shared(&SharedState::workspaceSettings);
    }
    QFuture<Result<void>> saveWorkspaceSettings(
        const WorkspaceSettings &settings, const Original<WorkspaceSettings> &original) override
    {
        return call(__func__, settings, original);
    }
    QFuture<Result<void>> sendTestEmail(const WorkspaceSettings &settings) override
    {
        return call(__func__, settings);
    }
    QFuture<Result<QByteArray>> exportWorkspace() override { return call(__func__); }
    QFuture<QStringList> checkPortability(const QByteArrayList &exportedFiles) override
    {
        return call(__func__, exportedFiles);
    }
};

class RemoteHistoryService final : public HistoryService, private Proxy
{
public:
    explicit RemoteHistoryService(const Backend &backend) : Proxy(backend, "history") {}

    QFuture<Result<std::vector<HistoryEntry>>> subjects() override { return call(__func__); }
    QFuture<Result<std::vector<Revision>>> revisions(const HistorySubject &subject) override
    {
        return call(__func__, subject);
    }
    QFuture<Result<PropertyTree>> document(const HistorySubject &subject, qint64 number) override
    {
        return call(__func__, subject, number);
    }
    QFuture<Result<void>> revert(const HistorySubject &subject, qint64 number) override
    {
        return call(__func__, subject, number);
    }
    QFuture<Result<void>> clear(const HistorySubject &subject) override
    {
        return call(__func__, subject);
    }
};

class RemoteFolderService final : public FolderService, private Proxy
{
public:
    explicit RemoteFolderService(const Backend &backend) : Proxy(backend, "folder") {}

    FolderStatus status() const override { return cache().shared(&SharedState::folderStatus); }
    QFuture<Result<void>> link(const QString &folder) override { return call(__func__, folder); }
    QFuture<Result<void>> unlink() override { return call(__func__); }
    QFuture<Result<void>> synchronize() override { return call(__func__); }
    QFuture<Result<QStringList>> differences(const std::vector<ChannelId> &ids) override
    {
        return call(__func__, ids);
    }
    QFuture<Result<void>> setTrust(FolderTrust trust) override { return call(__func__, trust); }
    QFuture<Result<void>> resolve(const QString &item, const QByteArray &version, FolderSide side,
                                  UndeliveredMessages undelivered) override
    {
        return call(__func__, item, version, side, undelivered);
    }
    QFuture<Result<void>> setAside(const QString &item) override { return call(__func__, item); }
    QFuture<Result<QStringList>> load(const QString &folder) override
    {
        return call(__func__, folder);
    }
};

class RemoteMonitorService final : public MonitorService, private Proxy
{
public:
    explicit RemoteMonitorService(const Backend &backend) : Proxy(backend, "monitor") {}

    QFuture<Result<UndeliveredWork>> undelivered() override { return call(__func__); }
    QFuture<Result<Attention>> attention() override { return call(__func__); }
    QFuture<Result<std::vector<VolumeSeries>>> volume(const VolumeRequest &request) override
    {
        return call(__func__, request);
    }
    QFuture<Result<QString>> storageProblem() override { return call(__func__); }
    QFuture<Result<std::optional<bool>>> hasStandby() override { return call(__func__); }
    QFuture<Result<InFlightState>> inFlight() override { return call(__func__); }
    QFuture<Result<std::vector<QueueState>>> queues() override { return call(__func__); }
    QFuture<Result<std::vector<QueueState>>> queuesWithoutErrors() override
    {
        return call(__func__);
    }
    QFuture<Result<std::vector<ChannelTiming>>> timings() override { return call(__func__); }
    QFuture<Result<std::vector<SharedMapState>>> sharedMaps() override { return call(__func__); }
    QFuture<Result<std::vector<QString>>> threadNames() override { return call(__func__); }
    QFuture<Result<std::vector<ThreadActivity>>> threadActivities() override
    {
        return call(__func__);
    }
    QFuture<Result<std::map<QString, qint64>>> alertCounts() override { return call(__func__); }
    QFuture<Result<MessageTrace>> trace(const ChannelId &id, MessageId messageId) override
    {
        return call(__func__, id, messageId);
    }
    QFuture<Result<std::vector<ServerEvent>>> serverEvents(const EventQuery &query) override
    {
        return call(__func__, query);
    }
    QFuture<Result<qint64>> exportEvents(const EventQuery &query, const QString &path,
                                         ExistingFile existing) override
    {
        return call(__func__, query, path, existing);
    }
    QFuture<Result<void>> recordEvent(const QString &name,
                                      const QMap<QString, QString> &attributes) override
    {
        return call(__func__, name, attributes);
    }
    QFuture<Result<std::vector<ConnectionEvent>>> connectionEvents(qint64 after) override
    {
        return call(__func__, after);
    }
    QFuture<Result<std::vector<LogEntry>>> logEntries(qint64 after) override
    {
        return call(__func__, after);
    }
    void setLogLevel(LogLevel level) override { notify(__func__, level); }
};

class RemoteStorageService final : public StorageService, private Proxy
{
public:
    explicit RemoteStorageService(const Backend &backend) : Proxy(backend, "storage") {}

    QFuture<Result<BackupReport>> backUp(const QString &folder, BackupKey key) override
    {
        return call(__func__, folder, key);
    }
    QFuture<Result<BackupKey>> backupKey() override { return call(__func__); }
    QFuture<Result<void>> setBackupKey(BackupKey key) override { return call(__func__, key); }
    QFuture<Result<BackupReport>> restore(const QString &backup, const QString &folder) override
    {
        return call(__func__, backup, folder);
    }
    QFuture<Result<CheckReport>> check() override { return call(__func__); }
    QFuture<Result<QString>> keyFile() override { return call(__func__); }
    QFuture<Result<void>> exportKey(const QString &path) override { return call(__func__, path); }
};

class RemotePreviewService final : public PreviewService, private Proxy
{
public:
    explicit RemotePreviewService(const Backend &backend) : Proxy(backend, "preview") {}

    QFuture<Result<PreviewResult>> preview(const PreviewRequest &request) override
    {
        return call(__func__, request);
    }
    QFuture<Result<DebugState>> startDebugging(const PreviewRequest &request,
                                               const std::vector<Breakpoint> &breakpoints,
                                               DebugStep step) override
    {
        return call(__func__, request, breakpoints, step);
    }
    QFuture<Result<DebugState>> resumeDebugging(DebugSessionId session,
                                                const std::vector<Breakpoint> &breakpoints,
                                                DebugStep step) override
    {
        return call(__func__, session, breakpoints, step);
    }
    QFuture<Result<DebugValue>> debugEvaluate(DebugSessionId session, int frame,
                                              const QString &expression) override
    {
        return call(__func__, session, frame, expression);
    }
    QFuture<Result<std::vector<DebugValue>>> debugChildren(DebugSessionId session,
                                                           int reference) override
    {
        return call(__func__, session, reference);
    }
    void endDebugging(DebugSessionId session) override { notify(__func__, session); }
};

class RemoteTestService final : public TestService, private Proxy
{
public:
    explicit RemoteTestService(const Backend &backend) : Proxy(backend, "tests") {}

    QFuture<Result<std::vector<ChannelTest>>> tests(const ChannelId &id) override
    {
        return call(__func__, id);
    }
    QFuture<Result<QString>> saveTest(const ChannelId &id, const ChannelTest &test,
                                      const Original<ChannelTest> &original) override
    {
        return call(__func__, id, test, original);
    }
    QFuture<Result<QByteArray>> recordedCalls(const ChannelId &id) override
    {
        return call(__func__, id);
    }
    QFuture<Result<void>> saveRecordedCalls(const ChannelId &id, const QByteArray &text) override
    {
        return call(__func__, id, text);
    }
    QFuture<Result<void>> removeTest(const ChannelId &id, const QString &folder,
                                     const Original<ChannelTest> &original) override
    {
        return call(__func__, id, folder, original);
    }
    QFuture<Result<std::vector<KeptSample>>> samples(const ChannelId &id) override
    {
        return call(__func__, id);
    }
    QFuture<Result<void>> keepSample(const ChannelId &id, const KeptSample &sample) override
    {
        return call(__func__, id, sample);
    }
    QFuture<Result<void>> removeSample(const ChannelId &id, const QString &sampleId) override
    {
        return call(__func__, id, sampleId);
    }
    QFuture<Result<qint64>> chooseStoredSamples(const ChannelId &id) override
    {
        return call(__func__, id);
    }
    QFuture<Result<PreviewSetup>> deployedSetup(const ChannelId &id) override
    {
        return call(__func__, id);
    }
    QFuture<Result<TestDraft>> draftTest(const ChannelId &id, MessageId messageId) override
    {
        return call(__func__, id, messageId);
    }
    QFuture<Result<Deidentified>> deidentify(const TestDraft &draft) override
    {
        return call(__func__, draft);
    }
    QFuture<Result<TestRecording>> recordTest(const PreviewSetup &setup,
                                              const ChannelTest &test) override
    {
        return call(__func__, setup, test);
    }
    QFuture<Result<std::vector<SampleOutcome>>> runSamples(const SampleRequest &request) override
    {
        return call(__func__, request);
    }
    QFuture<Result<std::vector<MessageId>>> latestMessages(const ChannelId &id, int count) override
    {
        return call(__func__, id, count);
    }
    QFuture<Result<HistoryCheckReport>> checkHistory(const HistoryCheckRequest &request) override
    {
        return call(__func__, request);
    }
};

class RemoteEndpointService final : public EndpointService, private Proxy
{
public:
    explicit RemoteEndpointService(const Backend &backend) : Proxy(backend, "endpoints") {}

    QFuture<Result<EndpointList>> endpoints() override { return call(__func__); }
    QFuture<Result<FormerOutput>> formerOutput() override { return call(__func__); }
    QFuture<Result<void>> saveRule(const EndpointRule &rule, WaitingMessages waiting) override
    {
        return call(__func__, rule, waiting);
    }
    QFuture<Result<void>> saveSampleReply(const DestinationReply &reply) override
    {
        return call(__func__, reply);
    }
    QFuture<Result<void>> saveVariable(const QString &name,
                                       const std::optional<QString> &value) override
    {
        return call(__func__, name, value);
    }
    QFuture<Result<void>> testRule(const EndpointRule &rule) override
    {
        return call(__func__, rule);
    }
    QFuture<Result<QString>> createFolder(const Endpoint &endpoint) override
    {
        return call(__func__, endpoint);
    }
    QFuture<Result<void>> pollOnce(const ChannelId &channel) override
    {
        return call(__func__, channel);
    }
    QFuture<Result<std::vector<UnisolatedCode>>> unisolatedCode() override
    {
        return call(__func__);
    }
    QFuture<Result<void>> saveConsent(const std::vector<UnisolatedCode> &code) override
    {
        return call(__func__, code);
    }
};

class RemoteServerService final : public ServerService, private Proxy
{
public:
    explicit RemoteServerService(const Backend &backend) : Proxy(backend, "servers") {}

    QFuture<Result<std::vector<ServerProfile>>> servers() override { return call(__func__); }
    QFuture<Result<void>> addServer(const ServerProfile &profile) override
    {
        return call(__func__, profile);
    }
    QFuture<Result<void>> changeServer(const ServerProfile &profile) override
    {
        return call(__func__, profile);
    }
    QFuture<Result<void>> removeServer(const QString &name) override
    {
        return call(__func__, name);
    }
    QFuture<Result<ServerCertificate>> readCertificate(const QString &url) override
    {
        return call(__func__, url);
    }
    QFuture<Result<ServerOverview>> overview(const QString &name) override
    {
        return call(__func__, name);
    }
    QFuture<Result<PullOutcome>> pull(const PullRequest &request) override
    {
        return call(__func__, request);
    }
    QFuture<Result<std::vector<ServerFailure>>> pulledFailures(const QString &name,
                                                               const ChannelId &id) override
    {
        return call(__func__, name, id);
    }
    QFuture<Result<std::vector<ServerFailure>>> failures(const QString &name,
                                                         const ChannelId &id) override
    {
        return call(__func__, name, id);
    }
    QFuture<Result<Proof>> prove(const ProofRequest &request) override
    {
        return call(__func__, request);
    }
    QFuture<Result<PushReview>> reviewPush(const QString &name, const ChannelId &id) override
    {
        return call(__func__, name, id);
    }
    QFuture<Result<QString>> push(const QString &name, const ChannelId &id,
                                  const QString &token) override
    {
        return call(__func__, name, id, token);
    }
    QFuture<Result<QStringList>> reviewDeployment(const QString &name, const ChannelId &id) override
    {
        return call(__func__, name, id);
    }
    QFuture<Result<QString>> deploy(const QString &name, const ChannelId &id,
                                    const QStringList &acceptedWarnings) override
    {
        return call(__func__, name, id, acceptedWarnings);
    }
    QFuture<Result<QStringList>> reviewFinish(const QString &name, const ChannelId &id) override
    {
        return call(__func__, name, id);
    }
    QFuture<Result<QString>> finishPush(const QString &name, const ChannelId &id,
                                        const QStringList &acceptedWarnings) override
    {
        return call(__func__, name, id, acceptedWarnings);
    }
    QFuture<Result<QStringList>> reviewRollback(const QString &name, const ChannelId &id) override
    {
        return call(__func__, name, id);
    }
    QFuture<Result<QString>> rollBack(const QString &name, const ChannelId &id,
                                      const QStringList &acceptedWarnings) override
    {
        return call(__func__, name, id, acceptedWarnings);
    }
    QFuture<Result<std::vector<ServerReprocessing>>> reprocess(
        const QString &name, const ChannelId &id, const std::vector<MessageId> &messages) override
    {
        return call(__func__, name, id, messages);
    }
};

class RemoteTestPeerService final : public TestPeerService, private Proxy
{
public:
    explicit RemoteTestPeerService(const Backend &backend) : Proxy(backend, "testPeer") {}

    QFuture<Result<TestExchange>> send(const TestRequest &request) override
    {
        return call(__func__, request);
    }
    QFuture<Result<void>> startListener(const TestListenerAddress &address) override
    {
        return call(__func__, address);
    }
    QFuture<Result<void>> stopListener() override { return call(__func__); }
    void setReply(const TestReply &reply) override { notify(__func__, reply); }
    QFuture<Result<TestListenerNews>> listenerNews(qint64 revision) override
    {
        return call(__func__, revision);
    }
};

class RemoteBrokerService final : public BrokerService, private Proxy
{
public:
    explicit RemoteBrokerService(const Backend &backend) : Proxy(backend, "broker") {}

    QFuture<Result<broker::Status>> status() override { return call(__func__); }
    QFuture<Result<void>> goOnline(std::optional<int> port) override
    {
        return call(__func__, port);
    }
    QFuture<Result<void>> goOffline() override { return call(__func__); }
    QFuture<Result<broker::Settings>> settings() override { return call(__func__); }
    QFuture<Result<void>> setSettings(const broker::Settings &settings,
                                      const Original<broker::Settings> &original) override
    {
        return call(__func__, settings, original);
    }
    QFuture<Result<void>> setUser(const QString &name,
                                  const std::optional<QString> &password) override
    {
        return call(__func__, name, password);
    }
    QFuture<Result<void>> saveDestination(
        const broker::DestinationName &name, const broker::DestinationSettings &settings,
        const Original<broker::DestinationSettings> &original) override
    {
        return call(__func__, name, settings, original);
    }
    QFuture<Result<void>> pause(const broker::DestinationName &name, broker::Pause pause) override
    {
        return call(__func__, name, pause);
    }
    QFuture<Result<qint64>> purge(const broker::DestinationName &name,
                                  broker::Disposal disposal) override
    {
        return call(__func__, name, disposal);
    }
    QFuture<Result<void>> removeDestination(
        const broker::DestinationName &name, broker::Disposal disposal,
        const Original<broker::DestinationSettings> &original) override
    {
        return call(__func__, name, disposal, original);
    }
    QFuture<Result<qint64>> purgeSubscription(broker::SubscriptionId id,
                                              broker::Disposal disposal) override
    {
        return call(__func__, id, disposal);
    }
    QFuture<Result<void>> removeSubscription(broker::SubscriptionId id,
                                             broker::Disposal disposal) override
    {
        return call(__func__, id, disposal);
    }
    QFuture<Result<void>> closeConnection(broker::ConnectionId id) override
    {
        return call(__func__, id);
    }
    QFuture<Result<void>> rollBack(broker::TransactionId id) override { return call(__func__, id); }
    QFuture<Result<broker::BrowsePage>> browse(const broker::BrowseRequest &request) override
    {
        return call(__func__, request);
    }
    QFuture<Result<broker::QueuedMessage>> message(broker::SubscriptionId subscription,
                                                   broker::Sequence sequence) override
    {
        return call(__func__, subscription, sequence);
    }
    QFuture<Result<void>> send(const broker::DestinationName &name,
                               const AmqpMessage &message) override
    {
        return call(__func__, name, message);
    }
    QFuture<Result<qint64>> removeMessages(broker::SubscriptionId subscription,
                                           const std::vector<broker::Sequence> &sequences,
                                           broker::Disposal disposal) override
    {
        return call(__func__, subscription, sequences, disposal);
    }
    QFuture<Result<void>> resend(const std::vector<broker::Sequence> &sequences) override
    {
        return call(__func__, sequences);
    }
    QFuture<Result<std::vector<broker::MessageTrace>>> traces() override { return call(__func__); }
};

class RemotePublisherService final : public PublisherService, private Proxy
{
public:
    explicit RemotePublisherService(const Backend &backend) : Proxy(backend, "publisher") {}

    QFuture<Result<publisher::Receipt>> publish(const publisher::PublishRequest &request) override
    {
        return call(__func__, request);
    }
    QFuture<Result<void>> validate(const publisher::DocumentType &type,
                                   const QByteArray &content) override
    {
        return call(__func__, type, content);
    }
    QFuture<Result<std::vector<publisher::DocumentType>>> documentTypes() override
    {
        return call(__func__);
    }
    QFuture<Result<void>> saveDocumentType(
        const publisher::DocumentType &type,
        const Original<publisher::DocumentType> &original) override
    {
        return call(__func__, type, original);
    }
    QFuture<Result<void>> removeDocumentType(
        const QString &name, const Original<publisher::DocumentType> &original) override
    {
        return call(__func__, name, original);
    }
    QFuture<Result<std::vector<publisher::Connection>>> connections() override
    {
        return call(__func__);
    }
    QFuture<Result<void>> saveConnection(const publisher::Connection &connection,
                                         const Original<publisher::Connection> &original) override
    {
        return call(__func__, connection, original);
    }
    QFuture<Result<void>> removeConnection(const QString &name,
                                           const Original<publisher::Connection> &original) override
    {
        return call(__func__, name, original);
    }
    QFuture<Result<std::vector<publisher::ConnectionStatus>>> status() override
    {
        return call(__func__);
    }
    QFuture<Result<std::vector<publisher::StoredDocument>>> storedDocuments(
        const QString &connection, qint64 after, int limit) override
    {
        return call(__func__, connection, after, limit);
    }
    QFuture<Result<QByteArray>> storedContent(const QString &connection, qint64 number) override
    {
        return call(__func__, connection, number);
    }
    QFuture<Result<std::vector<publisher::AuditEntry>>> auditLog(
        const publisher::AuditQuery &query) override
    {
        return call(__func__, query);
    }
    QFuture<Result<QByteArray>> auditContent(qint64 entryId) override
    {
        return call(__func__, entryId);
    }
    QFuture<Result<publisher::Receipt>> resubmit(qint64 entryId) override
    {
        return call(__func__, entryId);
    }
    QFuture<Result<qint64>> resubmitAll(const QString &documentType) override
    {
        return call(__func__, documentType);
    }
    QFuture<Result<void>> deleteAudited(qint64 entryId) override { return call(__func__, entryId); }
};

class RemoteAs4Service final : public As4Service, private Proxy
{
public:
    explicit RemoteAs4Service(const Backend &backend) : Proxy(backend, "as4") {}

    QFuture<Result<as4::Configuration>> configuration() override { return call(__func__); }
    QFuture<Result<void>> save(const std::vector<as4::Policy> &policies,
                               const std::vector<as4::Profile> &profiles,
                               const Original<as4::Configuration> &original) override
    {
        return call(__func__, policies, profiles, original);
    }
    QFuture<Result<void>> saveSettings(const as4::Settings &settings,
                                       const Original<as4::Settings> &original) override
    {
        return call(__func__, settings, original);
    }
    QFuture<Result<void>> removePolicy(const QString &name,
                                       const Original<as4::Configuration> &original) override
    {
        return call(__func__, name, original);
    }
    QFuture<Result<void>> removeProfile(const QString &name,
                                        const Original<as4::Configuration> &original) override
    {
        return call(__func__, name, original);
    }
    QFuture<Result<std::vector<as4::Transfer>>> transfers(const as4::TransferQuery &query) override
    {
        return call(__func__, query);
    }
    QFuture<Result<as4::TransferDetail>> transfer(as4::TransferId id) override
    {
        return call(__func__, id);
    }
    QFuture<Result<QByteArray>> envelope(as4::TransferId id, qint64 eventId) override
    {
        return call(__func__, id, eventId);
    }
    QFuture<Result<void>> exportSourceMessage(as4::TransferId id, const QString &path) override
    {
        return call(__func__, id, path);
    }
    QFuture<Result<as4::TransferId>> sendTest(const QString &profile) override
    {
        return call(__func__, profile);
    }
    QFuture<Result<void>> resubmit(as4::TransferId id, as4::Resubmission how) override
    {
        return call(__func__, id, how);
    }
    QFuture<Result<qint64>> resubmitFailed(const QString &profile) override
    {
        return call(__func__, profile);
    }
    QFuture<Result<void>> cancel(as4::TransferId id) override { return call(__func__, id); }
    QFuture<Result<void>> remove(as4::TransferId id) override { return call(__func__, id); }
    QFuture<Result<void>> retryNow() override { return call(__func__); }
};

} // namespace

struct RemoteServices::Proxies
{
    const Backend backend;
    RemoteChannelService channels{backend};
    RemoteDeploymentService deployment{backend};
    RemoteMessageService messages{backend};
    RemoteConfigurationService configuration{backend};
    RemoteHistoryService history{backend};
    RemoteFolderService folder{backend};
    RemoteMonitorService monitor{backend};
    RemoteStorageService storage{backend};
    RemotePreviewService preview{backend};
    RemoteTestService tests{backend};
    RemoteTestPeerService testPeer{backend};
    RemoteBrokerService broker{backend};
    RemotePublisherService publisher{backend};
    RemoteAs4Service as4{backend};
    RemoteServerService servers{backend};
    RemoteEndpointService endpoints{backend};
};

RemoteServices::RemoteServices(const Backend &backend) : m_proxies(new Proxies{backend}) {}

RemoteServices::~RemoteServices() = default;

EngineServices RemoteServices::all(const QString &dataDir, const SecretKey &recoveryKey,
                                   Isolation isolation) const
{
    Proxies &p = *m_proxies;
    return {p.channels,  p.deployment, p.messages,  p.configuration, p.history,
            p.folder,    p.monitor,    p.storage,   p.preview,       p.tests,
            p.testPeer,  p.broker,     p.publisher, p.as4,           p.servers,
            p.endpoints, dataDir,      recoveryKey, isolation};
}

} // namespace millrace::rpc
