// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/services/engine.h"

#include "engine/authoring/broker_address.h"
#include "engine/base/folder_lock.h"
#include "engine/base/literals.h"
#include "engine/base/log.h"
#include "engine/base/machine_memory.h"
#include "engine/base/stoppable_sleep.h"
#include "engine/channel/faults/crash_counts.h"
#include "engine/channel/scripts/script_data_types.h"
#include "engine/connectors/builtin_connectors.h"
#include "engine/connectors/file/partial_write.h"
#include "engine/db/sql_connection.h"
#include "engine/net/in_flight_budget.h"
#include "engine/runtime/channel_compiler.h"
#include "engine/runtime/channel_deployer.h"
#include "engine/runtime/channel_operations.h"
#include "engine/runtime/connection_log.h"
#include "engine/runtime/deployment_checks.h"
#include "engine/runtime/deployment_record.h"
#include "engine/runtime/deployment_registry.h"
#include "engine/runtime/endpoint_list.h"
#include "engine/runtime/global_scripts.h"
#include "engine/runtime/jobs/message_audit.h"
#include "engine/runtime/jobs/message_files.h"
#include "engine/runtime/jobs/message_tracer.h"
#include "engine/runtime/jobs/prune_scheduler.h"
#include "engine/runtime/jobs/reprocess_jobs.h"
#include "engine/runtime/message_router.h"
#include "engine/runtime/messaging/embedded_broker.h"
#include "engine/runtime/messaging/workspace_as4.h"
#include "engine/runtime/messaging/workspace_publisher.h"
#include "engine/runtime/monitoring/abandoned_scripts.h"
#include "engine/runtime/monitoring/alert_manager.h"
#include "engine/runtime/monitoring/attention_monitor.h"
#include "engine/runtime/monitoring/disk_monitor.h"
#include "engine/runtime/monitoring/heartbeat.h"
#include "engine/runtime/monitoring/late_failure_reporter.h"
#include "engine/runtime/monitoring/status_reporter.h"
#include "engine/runtime/monitoring/store_monitor.h"
#include "engine/runtime/monitoring/undelivered_monitor.h"
#include "engine/runtime/monitoring/volume_recorder.h"
#include "engine/runtime/monitoring/workspace_mailer.h"
#include "engine/runtime/pending_changes.h"
#include "engine/runtime/preview_runner.h"
#include "engine/runtime/recorded_answers.h"
#include "engine/runtime/restored_channels.h"
#include "engine/runtime/script_channels.h"
#include "engine/script/database/sql_script_databases.h"
#include "engine/services/change_notifier.h"
#include "engine/services/damaged_items.h"
#include "engine/services/local_as4_service.h"
#include "engine/services/local_broker_service.h"
#include "engine/services/local_channel_service.h"
#include "engine/services/local_configuration_service.h"
#include "engine/services/local_deployment_service.h"
#include "engine/services/local_endpoint_service.h"
#include "engine/services/local_folder_service.h"
#include "engine/services/local_history_service.h"
#include "engine/services/local_message_service.h"
#include "engine/services/local_monitor_service.h"
#include "engine/services/local_preview_service.h"
#include "engine/services/local_publisher_service.h"
#include "engine/services/local_server_service.h"
#include "engine/services/local_storage_service.h"
#include "engine/services/local_test_peer_service.h"
#include "engine/services/local_test_service.h"
#include "engine/services/output_locations.h"
#include "engine/services/reader_thread.h"
#include "engine/services/request_runner.h"
#include "engine/services/workspace_damage.h"
#include "engine/store/backup/backup.h"
#include "engine/store/backup/backup_key.h"
#include "engine/store/backup/compaction.h"
#include "engine/store/backup/database_check.h"
#include "engine/store/backup/restore_hold.h"
#include "engine/store/keys/archive_keys.h"
#include "engine/store/keys/file_reencryption.h"
#include "engine/store/keys/key_location.h"
#include "engine/store/schema/schema.h"
#include "engine/store/sql_message_store.h"
#include "engine/store/workspace_database.h"
#include "engine/text/java/java_time_zone.h"
#include "engine/workspace/certificate_store.h"
#include "engine/workspace/channel_repository.h"
#include "engine/workspace/event_log.h"
#include "engine/workspace/reserved_files.h"
#include "engine/workspace/test_repository.h"
#include "engine/workspace/workspace_keys.h"
#include "engine/workspace/workspace_repository.h"
#include "engine/workspace_files/workspace_files.h"

#include <QDir>
#include <QUrl>

namespace millrace {

namespace {

ConnectorLimits workspaceLimits(const ReservedFiles &files, const CertificateStore &certificates,
                                ConnectorLimits limits)
{
    limits.checkPath = [files](const QByteArray &path) { return files.check(path); };
    limits.findCertificate = [&certificates](const QString &alias) {
        return certificates.findEntry(alias);
    };
    return limits;
}

ScriptAccess workspaceAccess(const EngineOptions &options, const EndpointGate &gate)
{
    ScriptAccess access;
    access.setGate(gate);
    access.setDriverFolder(QDir(options.dataDir).absoluteFilePath(driverFolderName));
    access.protect(options.dataDir);
    access.protect(options.keyFile);
    for (const QString &path : savedKeyFiles({options.dataDir, options.keyFile}))
        access.protect(path);
    access.protect(QDir(options.dataDir).filePath(KeyLocation::defaultFileName)); // May be a link.
    access.protect(QDir(options.dataDir).filePath(QLatin1String(Spool::folderName))); // Likewise.
    access.protect(qEnvironmentVariable("PGPASSFILE"));
    access.protect(qEnvironmentVariable("PGSERVICEFILE"));
    access.protect(qEnvironmentVariable("CREDENTIALS_DIRECTORY")); // Set by systemd.
    for (const QString &name : {u".pgpass"_s, u".pg_service.conf"_s, u".postgresql"_s})
        access.protect(QDir::home().filePath(name));
    return access;
}

KeyLocation keyLocationOf(const EngineOptions &options)
{
    return {options.dataDir, options.keyFile, options.keyring.get()};
}

Result<QString> storedKeyIdOf(const EngineOptions &options)
{
    ASSIGN_OR_RETURN(const QString database, workspaceDatabase(options.dataDir, options.database));
    ASSIGN_OR_RETURN(const auto connection,
                     SqlConnection::open(database, DatabaseAccess::ReadOnly));
    return Schema::storedKeyId(*connection);
}

Result<std::unique_ptr<SqlMessageStore>> openWorkspaceStore(const EngineOptions &options,
                                                            const QString &database)
{
    const auto open = [&](DatabaseAccess access) {
        SqlStoreOptions store{database, access, keyLocationOf(options)};
        if (options.lifetime != EngineOptions::Lifetime::Session)
            store.indexing = SqlStoreOptions::Indexing::OnRequest;
        return SqlMessageStore::open(store);
    };
    if (options.access == EngineOptions::Access::Run)
        return open(DatabaseAccess::ReadWrite);
    auto store = open(DatabaseAccess::ReadOnly);
    if (store || store.error().code != ErrorCode::Invalid
        || !SqlMessageStore::needsUpgrade(database))
        return store;
    const auto lock = FolderLock::take(options.dataDir);
    if (!lock)
        return Error{lock.error().code,
                     u"%1: %2"_s.arg(store.error().message, lock.error().message)};
    (*lock)->passOnAbandonment();
    RETURN_IF_ERROR(open(DatabaseAccess::ReadWrite));
    return open(DatabaseAccess::ReadOnly);
}

Result<bool> isUnusedDatabase(const QString &database)
{
    if (!SqlConnection::isAddress(database))
        return !QFileInfo::exists(database);
    ASSIGN_OR_RETURN(const auto connection,
                     SqlConnection::open(database, DatabaseAccess::ReadOnly));
    ASSIGN_OR_RETURN(const int version, Schema::storedVersion(*connection));
    return version == 0;
}

// Sets `options.isolation` to that of the workspace. Only a new one can become isolated, since the
// queues of any other may have real messages.
Result<std::unique_ptr<SqlMessageStore>> openStoreWithIsolation(EngineOptions &options,
                                                                const QString &database)
{
    const bool wantsIsolation = options.isolation == Isolation::Isolated;
    const bool mayBeNew = options.access == EngineOptions::Access::Run
        && !hasWorkspaceDatabase(options.dataDir);
    ASSIGN_OR_RETURN(const bool isNew,
                     wantsIsolation || mayBeNew ? isUnusedDatabase(database) : Result<bool>(false));
    ASSIGN_OR_RETURN(auto store, openWorkspaceStore(options, database));
    if (isNew && wantsIsolation)
        RETURN_IF_ERROR(EndpointRepository::markAsIsolated(store->configuration()));
    if (isNew)
        RETURN_IF_ERROR(saveBackupKey(store->configuration(), BackupKey::Unchosen));

    ASSIGN_OR_RETURN(options.isolation, EndpointRepository::readIsolation(store->configuration()));
    if (wantsIsolation && options.isolation == Isolation::Ordinary) {
        return Error{
            ErrorCode::Invalid,
            u"The workspace %1 is not isolated, and only a new one can be"_s.arg(options.dataDir)};
    }
    return store;
}

// No commit precedes a send to say that it has begun. So whatever a running queue may have been
// sending when the process ended may have arrived.
void markInterruptedSends(const ChannelRepository &channels, const DeploymentRecord &record,
                          SqlMessageStore &store, EventBus &events)
{
    for (const ChannelId &id : channels.ids()) {
        const auto deployed = record.versions().find(id);
        if (record.state(id).value_or(InitialState::Stopped) == InitialState::Stopped || !deployed
            || !*deployed)
            continue;
        for (const ConnectorConfig &destination : (*deployed)->channel.destinations) {
            const auto queue = DestinationSettings::from(destination.properties);
            if (!destination.enabled || !queue.queueEnabled)
                continue;
            const bool isInOrder = !queue.rotate
                && (queue.threadCount == 1 || queue.threadAssignmentVariable.isEmpty());
            const auto hasMessages = [&] {
                const auto extent = store.openReader()->queueExtent(id, destination.metaDataId,
                                                                    MessageStatus::Queued);
                return !extent || extent->count > 0;
            };
            if (!isInOrder && hasMessages()) {
                const Error risk{ErrorCode::Stopped, u"Each of its threads may repeat a message"_s};
                events.publish(auditEvent(u"Queue interrupted"_s, risk,
                                          {{u"channel"_s, (*deployed)->channel.name},
                                           {u"connector"_s, destination.name}}));
            }

            const Result<void> marked = store.markPossiblySent(
                id, destination.metaDataId,
                isInOrder ? queue.threadCount : std::numeric_limits<qint64>::max());
            if (!marked) {
                Log::error("engine", u"Interrupted sends could not be recorded"_s,
                           {{"channel", (*deployed)->channel.name}, Log::reason(marked.error())});
            }
        }
    }
}

} // namespace

// Members depend on those above them and are destroyed in reverse order.
struct Engine::Components
{
    Components(EngineOptions engineOptions, std::unique_ptr<FolderLock> folderLock,
               std::unique_ptr<Heartbeat> startedHeartbeat,
               std::unique_ptr<SqlMessageStore> messageStore)
        : options(std::move(engineOptions)), lock(std::move(folderLock)),
          heartbeat(std::move(startedHeartbeat)), store(std::move(messageStore))
    {}

    QString serverId() const
    {
        const auto id = store->configuration().setting(u"core"_s, u"server.id"_s);
        return id && *id ? QString(**id) : QString();
    }

    ScriptServices scriptServices()
    {
        return {&scriptDataTypes, &scriptChannels, &scriptDatabases, &scriptKeys,
                &mailer,          serverId(),      &scriptPublisher, &workspace.lookups()};
    }

    QStringList localTopics() const
    {
        QStringList topics;
        for (const publisher::DocumentType &type : documents.documentTypes()) {
            if (type.connection == publisher::localConnection)
                topics << publisher::topicOf(type.name);
        }
        return topics;
    }

    publisher::PublisherOptions publisherOptions()
    {
        publisher::PublisherOptions result = workspacePublisherOptions(
            certificates, [this] { return embeddedBroker.connectLocally(); }, lateFailures.sink(),
            gate);
        result.discards = &discardedDocuments;
        result.onTypeSaved = [this] { embeddedBroker.createRequiredTopics(); };
        // Waits, because a failure would be reported as an outage of the broker.
        result.connect =
            [this, connect = result.connect](
                const publisher::Connection &connection,
                const std::stop_token &stop) -> decltype(result.connect(connection, stop)) {
            while (!mayPublish) {
                if (!sleepUnlessStopped(std::chrono::milliseconds(200), stop))
                    return Error{ErrorCode::Stopped, u"The workspace is not running"_s};
            }
            return connect(connection, stop);
        };
        return result;
    }

    DocumentChecks documentChecks()
    {
        return {[this](const publisher::PublishRequest &request) {
            return documents.validate(request);
        }};
    }

    Result<QStringList> findDamaged()
    {
        ASSIGN_OR_RETURN(const DamagedItems items, DamagedItems::find(*store));
        return items.names();
    }

    Result<void> load()
    {
        globalScripts.setServices(scriptServices(), router);
        RETURN_IF_ERROR(hold.load());
        RETURN_IF_ERROR(endpoints.load());
        RETURN_IF_ERROR(workspace.load());
        RETURN_IF_ERROR(certificates.load());
        RETURN_IF_ERROR(documents.load());
        RETURN_IF_ERROR(as4Handler.load());
        RETURN_IF_ERROR(globalScripts.load());
        RETURN_IF_ERROR(repository.load());
        RETURN_IF_ERROR(endpoints.adoptRepliesOfHosts(
            [this] { return declaredEndpoints(repository, workspace, connectors); }));
        RETURN_IF_ERROR(endpoints.removeSampleReplies([this](const DestinationReply &reply) {
            const ChannelRepository::ConfigPtr channel = repository.find(reply.channel);
            return !channel || !channel->connector(reply.destination);
        }));
        if (options.access == EngineOptions::Access::Run)
            RETURN_IF_ERROR(deploymentRecord.load(repository, *store));
        return alerts.load();
    }

    // A port that is in use must not keep the channels from running.
    void restoreBroker(std::optional<int> port)
    {
        Result<void> restored = embeddedBroker.restore();
        if (port)
            restored = embeddedBroker.goOnline(port);
        if (restored)
            return;
        Log::error("broker",
                   u"The broker was online, but cannot listen again. "_s
                       + restored.error().message);
        events.publish(auditEvent(u"Take the broker online"_s, restored, {}));
    }

    // Starts what Engine::open() leaves out while the workspace is held.
    void startReleasedWork()
    {
        if (options.lifetime == EngineOptions::Lifetime::Session) {
            restoreBroker(options.brokerPortAtRelease);
            pruner.start();
            as4Handler.msh().start();
        }
        mayPublish = options.lifetime != EngineOptions::Lifetime::Maintenance;
    }

    ScriptMaps sharedMapsOf(const ChannelId &id)
    {
        ScriptMaps maps;
        maps.globalChannel = deployer.globalChannelMap(id);
        maps.global = &globalMap;
        maps.configuration = workspace.configurationValues().current();
        return maps;
    }

    void recordEventsWhileReadOnly(const QString &database)
    {
        const auto record = [this, database](const EventBus::Events &published) -> Result<void> {
            for (const auto &each : published) {
                const auto &event = std::get<ServerEvent>(*each);
                if (options.forwardEvent && options.forwardEvent(event))
                    continue;
                RETURN_IF_ERROR(appendEventTo(database, store->key(), event));
            }
            return {};
        };
        readOnlyEventLog = events.listen(u"Event Log Thread"_s, {EventKind::Server}, record);
    }

    ChannelServices commonChannelServices()
    {
        return {.store = *store,
                .connectors = connectors,
                .dataTypes = dataTypes,
                .host = router,
                .globalMap = globalMap,
                .configurationMap = workspace.configurationValues(),
                .scriptLimits = {},
                .events = &events,
                .scriptServices = scriptServices(),
                .waits = waits,
                .crashCounts = &crashCounts,
                .scriptPool = {.onAbandoned = reportAbandonedScriptsTo(events)},
                .digestKey = store->key().derive("content basis").toText(),
                .hasDatabaseServer = SqlConnection::isAddress(store->database())};
    }

    WorkspaceNames workspaceNames()
    {
        WorkspaceNames names;
        const auto exchanges = as4Handler.configuration().current();
        for (const as4::Profile &profile : exchanges->profiles) {
            if (profile.direction == as4::Direction::Outbound)
                names.as4Profiles += profile.name;
            if (!profile.channel.isEmpty())
                names.as4Receivers.insert(profile.name, profile.channel);
        }
        for (const publisher::DocumentType &type : documents.documentTypes())
            names.documentTypes += type.name;
        for (const CertificateInfo &certificate : certificates.list()) {
            names.certificates += certificate.alias;
            if (certificate.hasPrivateKey)
                names.privateKeys += certificate.alias;
        }
        return names;
    }

    EndpointRepository::Sources endpointSources()
    {
        const auto listeners = [this] {
            std::set<Endpoint> found;
            for (const auto &[endpoint, user] :
                 declaredEndpoints(repository, workspace, connectors)) {
                if (endpoint.kind == Endpoint::Kind::Listener)
                    found.insert(endpoint);
            }
            return found;
        };
        const auto brokerPort = [this] {
            broker::Status broker;
            embeddedBroker.describe(broker);
            return quint16(QUrl(broker.url).port(0));
        };
        return {[this] { return repository.version() + workspace.version(); }, listeners,
                brokerPort, std::bind_front(&RecordedAnswers::replay, &recordedAnswers)};
    }

    const EngineOptions options;
    const ReservedFiles reservedFiles{options.dataDir, options.keyFile};
    const std::unique_ptr<FolderLock> lock; // Null if read-only.
    const std::unique_ptr<Heartbeat> heartbeat; // Null if read-only or on SQLite.
    const std::unique_ptr<SqlMessageStore> store;
    RestoreHold hold{store->writers()};
    std::atomic<bool> mayPublish = false; // Whether the publisher may connect to its brokers.
    EventBus events;
    std::optional<EventLog> eventLog; // Empty if read-only.
    std::unique_ptr<EventListener> readOnlyEventLog;
    // Refers to later members. All that uses it is stopped before those are destroyed.
    EndpointRepository endpoints{store->configuration(), options.isolation, options.dataDir,
                                 lock ? EndpointRepository::Access::ReadWrite
                                      : EndpointRepository::Access::ReadOnly,
                                 endpointSources()};
    const EndpointGate gate{endpoints};
    CertificateStore certificates{store->configuration(), events};
    LateFailureReporter lateFailures{events};
    publisher::DiscardWatch discardedDocuments;
    EmbeddedBroker embeddedBroker{
        *store,
        certificates,
        hold,
        lateFailures.sink(),
        [this](const QString &id) { discardedDocuments.noteDiscarded(id); },
        [this] { return localTopics(); }};
    publisher::Publisher documents{*store, publisherOptions()};
    // Refers to a later member, and is stopped before that is destroyed.
    WorkspaceAs4 as4Handler{*store,
                            certificates,
                            router,
                            [this] { return embeddedBroker.connectLocally(); },
                            lateFailures.sink(),
                            gate};
    InFlightBudget inFlight{
        [this, automatic = InFlightBudget::automaticLimit(machineMemoryBytes())] {
            const qint64 megabytes = workspace.settings().inFlightMegabytes;
            return megabytes > 0 ? megabytes << 20 : automatic;
        }};
    const ConnectorRegistry connectors = builtinConnectors(
        workspaceLimits(
            reservedFiles, certificates,
            {.maxFrameBytes = options.maxFrameBytes,
             .knownHostsFile = QFile::encodeName(
                 QDir(options.dataDir).absoluteFilePath(u"known_hosts"_s)),
             .spool = &store->spool(),
             .recoveryFolder = QDir(options.dataDir).absoluteFilePath(u"millrace.writes"_s),
             .pathMap = [this] { return workspace.pathMap(); },
             .inFlight = &inFlight,
             .workspaceNames = [this] { return workspaceNames(); },
             .gate = gate}),
        [this] { return embeddedBroker.connectLocally(); },
        [this](const publisher::PublishRequest &request, const std::stop_token &stop) {
            return documents.publish(request, {stop});
        },
        as4Handler.access(serverId()), documentChecks());
    const DataTypeRegistry dataTypes;

    SharedMap globalMap;
    WorkspaceRepository workspace{store->configuration(), workspaceAccess(options, gate),
                                  options.dataDir};
    GlobalScripts globalScripts{store->configuration(), events, workspace, globalMap};
    ChannelRepository repository{store->configuration(), workspace};
    TestRepository testRepository{store->configuration()};
    RecordedAnswers recordedAnswers{testRepository, workspace.configurationValues()};
    CrashCounts crashCounts;
    DeploymentRegistry deployments;
    DeploymentRecord deploymentRecord{store->configuration()};
    RestoredChannels restoredChannels{store->configuration(), repository, workspace, globalScripts,
                                      deploymentRecord};
    OutputLocations outputLocations{options.dataDir, store->configuration(), repository,
                                    deploymentRecord.versions(), workspace};
    ChannelTransitions transitions;
    const std::shared_ptr<WaitGraph> waits = std::make_shared<WaitGraph>();
    ConnectionLog connections{events};
    MessageRouter router{repository,  deployments, deploymentRecord,
                         transitions, *waits,      connections};
    StoreMonitor storeMonitor{*store, repository, deployments, events};
    StatusReporter status{repository, deployments, connections, connectors, *store, storeMonitor};

    const RegistryDataTypes scriptDataTypes{dataTypes};
    // Refers to a later member. Channels run scripts only while the deployer exists.
    WorkspaceScriptChannels scriptChannels{deployments, status, deployer, *store};
    SqlScriptDatabases scriptDatabases;
    WorkspaceKeys scriptKeys{store->configuration()};
    WorkspaceMailer mailer{workspace, globalMap};
    WorkspaceScriptPublisher scriptPublisher{documents, workspace};

    ChannelCompiler compiler{commonChannelServices(), repository, deployments, workspace,
                             globalScripts};
    const PendingChanges pendingChanges{repository, deploymentRecord, compiler,
                                        store->configuration()};
    DeploymentChecks deploymentChecks{repository,     workspace, deploymentRecord,
                                      pendingChanges, compiler,  *store};
    ChannelDeployer deployer{repository,       deployments,   deploymentRecord,   compiler,
                             deploymentChecks, globalScripts, connections,        *store,
                             events,           transitions,   options.haltTimeout};
    const PreviewRunner previews{compiler, workspace,        repository, testRepository,
                                 deployer, deploymentChecks, scriptKeys};
    AlertManager alerts{store->configuration(), router, mailer, events,
                        [this](const ChannelId &id) { return sharedMapsOf(id); }};
    const ArchiveKeys archiveKeys{store->key(), store->configuration()};
    PruneScheduler pruner{repository,
                          deployments,
                          {*store, store->configuration(), store->eventStore(),
                           archiveKeys.current(), connectors.limits().pathMap, hold},
                          events};
    std::optional<DiskMonitor> diskMonitor; // Empty if read-only or on PostgreSQL.
    ChannelOperations operations{repository,  workspace,     connectors,
                                 deployer,    deployments,   deploymentRecord,
                                 transitions, globalScripts, globalMap};
    WorkspaceFiles workspaceFiles{repository, workspace, globalScripts, alerts, pruner};
    MessageJobs jobs{deployer, repository, *store};
    ReprocessJobs reprocessing{repository, deployments, compiler, router, previews, *store};
    MessageFiles messageFiles{repository,     deployments, *store,
                              store->spool(), archiveKeys, reservedFiles};
    MessageAudit audit{events};
    const MessageTracer tracer{repository, connectors, *store};
    ReaderThread reader{*store};
    UndeliveredMonitor undelivered{status, *store, embeddedBroker, documents};
    VolumeRecorder volumeRecorder{*store, repository, deployments, deploymentRecord};
    AttentionMonitor attention{{status, deploymentRecord, undelivered, certificates,
                                [this] { return findDamaged(); }, hold,
                                [this] { return reprocessing.pausedJobs(); }},
                               store->configuration(),
                               alerts,
                               volumeRecorder};
    RequestRunner runner{events, [this] { deployer.compareSharedCode(); }};

    // These two refer to a later member, which only the runner's threads use.
    LocalChannelService channelService{runner,
                                       repository,
                                       status,
                                       compiler,
                                       deployer,
                                       workspaceFiles,
                                       connectors,
                                       pruner,
                                       folderService,
                                       store->configuration(),
                                       options.lowestSuggestedPort};
    LocalDeploymentService deploymentService{deployer,
                                             operations,
                                             workspace,
                                             compiler,
                                             pendingChanges,
                                             deploymentChecks,
                                             folderService,
                                             runner,
                                             repository,
                                             status,
                                             hold,
                                             restoredChannels,
                                             [this] { startReleasedWork(); }};
    LocalMessageService messageService{runner, reader,       audit,        repository, router,
                                       jobs,   reprocessing, messageFiles, pruner,     *store};
    LocalConfigurationService configurationService{runner, workspace,    globalScripts,  alerts,
                                                   mailer, certificates, workspaceFiles, compiler};
    LocalHistoryService historyService{
        runner, store->configuration(), repository, testRepository, workspace, globalScripts};
    LocalMonitorService monitorService{runner,
                                       reader,
                                       status,
                                       deployer,
                                       globalMap,
                                       connections,
                                       store->eventStore(),
                                       alerts,
                                       tracer,
                                       reservedFiles,
                                       undelivered,
                                       inFlight,
                                       attention,
                                       volumeRecorder,
                                       audit,
                                       heartbeat.get()};
    LocalStorageService storageService{runner, *store, options.dataDir,
                                       keyLocationOf(options).path()};
    LocalPreviewService previewService{runner, previews};
    LocalTestService testService{runner,         reader,   audit,  repository,
                                 testRepository, previews, *store, store->configuration()};
    LocalTestPeerService testPeerService{runner};
    LocalBrokerService brokerService{runner, embeddedBroker};
    LocalPublisherService publisherService{runner, documents};
    LocalAs4Service as4Service{runner, as4Handler, reservedFiles};
    LocalFolderService folderService{
        runner,
        {store->configuration(),
         repository,
         testRepository,
         workspace,
         globalScripts,
         alerts,
         workspaceFiles,
         channelService,
         deploymentService,
         undelivered,
         {documents, publisherService, as4Handler.configuration(), as4Handler.msh(), as4Service}},
        events,
        options.dataDir};
    LocalServerService serverService{runner,
                                     store->configuration(),
                                     {channelService, configurationService, testService, *store,
                                      messageFiles,
                                      std::bind_front(&PreviewRunner::open, &previews)}};
    LocalEndpointService endpointService{runner,
                                         {endpoints, workspace, repository, connectors, compiler,
                                          deployments, status, deploymentService, outputLocations}};
    const EngineServices services{
        channelService,       deploymentService, messageService,
        configurationService, historyService,    folderService,
        monitorService,       storageService,    previewService,
        testService,          testPeerService,   brokerService,
        publisherService,     as4Service,        serverService,
        endpointService,      options.dataDir,   recoveryKeyOf(store->key()),
        options.isolation,    serverId()};
    ChangeNotifier notifier{
        services,
        [this] {
            const int version = configurationService.version() + pruner.version()
                + testRepository.version() + folderService.differencesVersion();
            // Profiles and document types have no version, and only their names concern channels.
            const WorkspaceNames names = workspaceNames();
            return int(qHashMulti(0, version, names.as4Profiles, names.documentTypes,
                                  names.as4Receivers.keys(), names.as4Receivers.values()));
        },
        [this] { return channelService.isWatched() || messageService.isWatched(); }, deployer,
        events};
};

Result<std::unique_ptr<Engine>> Engine::open(const EngineOptions &requested)
{
    EngineOptions options = requested;
    const bool runs = options.access == EngineOptions::Access::Run;
    if (runs && options.lifetime != EngineOptions::Lifetime::Maintenance)
        RETURN_IF_ERROR(checkDefaultTimeZone()); // Channels would write wrong times into messages.
    std::unique_ptr<FolderLock> lock;
    if (runs) {
        DiskReserve(options.dataDir).releaseIfLow();
        ASSIGN_OR_RETURN(auto taken, FolderLock::take(options.dataDir));
        lock = std::move(taken);
    }
    ASSIGN_OR_RETURN(const QString database, workspaceDatabase(options.dataDir, options.database));
    ASSIGN_OR_RETURN(auto store, openStoreWithIsolation(options, database));
    std::unique_ptr<Heartbeat> heartbeat;
    if (runs && SqlConnection::isAddress(database)) {
        ASSIGN_OR_RETURN(auto started, Heartbeat::start(*store, options.onFenced));
        heartbeat = std::move(started);
    }
    if (runs) {
        RETURN_IF_ERROR(saveWorkspaceDatabase(options.dataDir, database));
        store->spool().removeLeftovers();
    }

    auto components = std::make_unique<Components>(options, std::move(lock), std::move(heartbeat),
                                                   std::move(store));
    const Result<void> loaded = components->load();
    if (!loaded && loaded.error().code != ErrorCode::Corrupt)
        return loaded.error();
    QStringList damaged;
    if (runs || !loaded) {
        ASSIGN_OR_RETURN(const DamagedItems items, DamagedItems::find(*components->store));
        damaged = items.names();
        if (loaded)
            RETURN_IF_ERROR(items.protectLinkedFolder());
    }
    if (!loaded) {
        // Channels that ran without a global script or a setting could change messages unnoticed.
        return damaged.isEmpty()
            ? loaded.error()
            : Error{ErrorCode::Corrupt,
                    u"These items are damaged: %1. Restore a backup, or go on without them with "
                    "the command set-aside-damaged"_s.arg(damaged.join(u", "_s))};
    }
    if (runs) {
        if (options.restoring == EngineOptions::Restoring::Always)
            components->deploymentService.alwaysRestore();
        (void)components->outputLocations.record(); // A full disk must not prevent the start.
        if (components->hold.isHeld())
            RETURN_IF_ERROR(components->restoredChannels.noteSavedVersions());
        else
            (void)components->restoredChannels.forget();
        RETURN_IF_ERROR(components->crashCounts.open(options.dataDir + u"/millrace.attempts"_s));
        PartialWriteRecord::undoAll(components->connectors.limits().recoveryFolder);
        components->eventLog.emplace(components->events, components->store->eventStore());
        const bool isTakeover = options.start == EngineOptions::Start::Takeover;
        const bool hasCrashed = !isTakeover && components->lock->wasAbandoned();
        if (isTakeover)
            components->events.publish(auditEvent(u"Standby took over"_s, {}, {}));
        if (hasCrashed) {
            const Error error{ErrorCode::Stopped,
                              u"The previous run ended without an orderly shutdown"_s};
            components->events.publish(auditEvent(u"Unclean shutdown"_s, error, {}));
        }
        if (hasCrashed || isTakeover) {
            components->crashCounts.setCrashTime(QDateTime::currentMSecsSinceEpoch());
            markInterruptedSends(components->repository, components->deploymentRecord,
                                 *components->store, components->events);
        }
        components->reprocessing.recover(components->events);
        if (!damaged.isEmpty()) {
            const Error error{ErrorCode::Corrupt, damaged.join(u", "_s)};
            components->events.publish(auditEvent(u"Damaged items are not used"_s, error, {}));
        }
        // The publisher would start the broker without the port that it had.
        const bool isHeld = components->hold.isHeld();
        if (options.lifetime == EngineOptions::Lifetime::Session && !isHeld)
            components->restoreBroker({});
        components->mayPublish = options.lifetime != EngineOptions::Lifetime::Maintenance
            && !isHeld;
        using enum publisher::Publisher::PreviousRun;
        RETURN_IF_ERROR(components->documents.start(hasCrashed ? Crashed : Orderly));
        if (options.lifetime != EngineOptions::Lifetime::Maintenance)
            components->alerts.start(components->hold);
        components->certificates.startWatching();
        if (!SqlConnection::isAddress(database)) {
            components->diskMonitor.emplace(options.dataDir, *components->store,
                                            components->repository, components->deployments,
                                            components->events);
        }
        components->folderService.start(options.folderPollInterval);
        components->deploymentChecks.setFolder(&components->folderService);
        components->lateFailures.start(components->repository, components->router);
        components->notifier.start();
        if (options.lifetime == EngineOptions::Lifetime::Session) {
            components->storeMonitor.start(components->diskMonitor
                                               ? std::optional(DiskReserve(options.dataDir))
                                               : std::nullopt);
            components->volumeRecorder.start();
            components->attention.start(damaged);
            if (!isHeld) {
                components->pruner.start();
                components->as4Handler.msh().start();
            }
        }
    } else {
        components->recordEventsWhileReadOnly(database);
        components->folderService.startReadOnly();
    }
    return std::unique_ptr<Engine>(new Engine(std::move(components)));
}

bool lacksKey(const EngineOptions &options)
{
    const Result<QString> id = storedKeyIdOf(options);
    return id && !keyLocationOf(options).find(*id);
}

Result<void> installKey(const EngineOptions &options, const QString &keyFile)
{
    ASSIGN_OR_RETURN(const QString id, storedKeyIdOf(options));
    const Result<SecretKey> key = KeyLocation{options.dataDir, keyFile}.find(id);
    if (!key) {
        return Error{ErrorCode::Invalid,
                     u"%1 does not have the key of this workspace, whose fingerprint is %2."_s.arg(
                         keyFile, id)};
    }
    return KeyLocation{options.dataDir, {}, options.keyring.get()}.install(*key);
}

Result<QStringList> findDamagedItems(EngineOptions options)
{
    ASSIGN_OR_RETURN(const QString database, workspaceDatabase(options.dataDir, options.database));
    options.access = EngineOptions::Access::ReadOnly;
    ASSIGN_OR_RETURN(const auto store, openWorkspaceStore(options, database));
    ASSIGN_OR_RETURN(const DamagedItems items, DamagedItems::find(*store));
    return items.names();
}

Result<CheckReport> checkDamagedWorkspace(EngineOptions options)
{
    ASSIGN_OR_RETURN(const QString database, workspaceDatabase(options.dataDir, options.database));
    options.access = EngineOptions::Access::ReadOnly;
    ASSIGN_OR_RETURN(const auto store, openWorkspaceStore(options, database));
    return checkDatabase(database, store->key(), store->spool(), [] { return Result<void>(); });
}

Result<QStringList> setAsideDamagedItems(EngineOptions options)
{
    ASSIGN_OR_RETURN(const QStringList names, findDamagedItems(options)); // Creates nothing.
    if (names.isEmpty())
        return names;
    ASSIGN_OR_RETURN(const auto lock, FolderLock::take(options.dataDir));
    lock->passOnAbandonment();
    ASSIGN_OR_RETURN(const QString database, workspaceDatabase(options.dataDir, options.database));
    options.access = EngineOptions::Access::Run;
    ASSIGN_OR_RETURN(const auto store, openWorkspaceStore(options, database));
    ASSIGN_OR_RETURN(const DamagedItems items, DamagedItems::find(*store));
    RETURN_IF_ERROR(items.setAside(options.dataDir));
    return items.names();
}

Result<BackupReport> Engine::restore(const QString &backup, const EngineOptions &options)
{
    const auto findKey = [&](const QString &id) -> Result<SecretKey> {
        const auto key = KeyLocation{backup, options.keyFile, options.keyring.get()}.find(id);
        if (!key)
            return Error{key.error().code, u"Nothing was restored. "_s + key.error().message};
        return key;
    };
    return restoreBackup(
        backup, options.dataDir, options.database, [] { return Result<void>(); }, findKey);
}

Result<qint64> Engine::compact(EngineOptions options)
{
    ASSIGN_OR_RETURN(const QString database, workspaceDatabase(options.dataDir, options.database));
    options.access = EngineOptions::Access::ReadOnly; // Checks the version, and creates nothing.
    RETURN_IF_ERROR(openWorkspaceStore(options, database));
    ASSIGN_OR_RETURN(const auto lock, FolderLock::take(options.dataDir));
    lock->passOnAbandonment();
    return compactDatabase(database);
}

Result<RotatedKey> Engine::rotateKey(const EngineOptions &options)
{
    ASSIGN_OR_RETURN(const QString database, workspaceDatabase(options.dataDir, options.database));
    return millrace::rotateKey(database, keyLocationOf(options));
}

std::shared_ptr<TestPeerService> Engine::createTestPeer()
{
    struct Standalone
    {
        ~Standalone() { runner.shutDown(); }

        EventBus events;
        RequestRunner runner{events, [] {}};
        LocalTestPeerService service{runner};
    };
    const auto standalone = std::make_shared<Standalone>();
    return {standalone, &standalone->service};
}

Engine::Engine(std::unique_ptr<Components> components) : d(std::move(components)) {}

Engine::~Engine()
{
    d->notifier.stop();
    d->diskMonitor.reset();
    d->pruner.close();
    d->mailer.limitTests();
    d->reprocessing.close();
    d->runner.shutDown();
    d->attention.stop();
    d->folderService.stop();
    d->services.deployment.undeployAll().waitForFinished();
    d->deploymentChecks.setFolder(nullptr);
    d->volumeRecorder.stop();
    d->as4Handler.msh().stop();
    d->documents.stop();
    d->lateFailures.stop();
    d->storeMonitor.stop();
    d->mailer.close(); // Last, because each of these steps can fire an alert.
}

QFuture<Result<void>> Engine::beginShutdown()
{
    d->alerts.flush(std::chrono::seconds(5));
    return d->services.deployment.undeployAll();
}

const EngineServices &Engine::services() const
{
    return d->services;
}

void Engine::flushNotifications()
{
    d->notifier.flush();
}

void Engine::flushEvents()
{
    d->events.flush();
    d->alerts.flush();
    d->events.flush(); // Sending an alert is an event too.
}

QString Engine::databaseVersion()
{
    return SqlMessageStore::databaseVersion();
}

} // namespace millrace
