// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/services/rpc/service_methods.h"

#include "engine/api/as4_service.h"
#include "engine/api/broker_service.h"
#include "engine/api/endpoint_service.h"
#include "engine/api/publisher_service.h"
#include "engine/api/server_service.h"
#include "engine/authoring/documents.h"
#include "engine/base/when_ready.h"
#include "engine/services/rpc/scalar_codecs.h"

#include <QUuid>

namespace millrace::rpc {

namespace {

using enum StateTracker::Scope;

template<typename T>
void respond(const Call &call, const T &value)
{
    Conversion conversion{call.session()->references()};
    const QJsonValue json = Codec<T>::encode(value, conversion);
    if (conversion.problem.isEmpty())
        call.succeed(json);
    else
        call.fail(conversion.error());
}

template<typename T>
void respond(const Call &call, const Result<T> &result)
{
    if (!result)
        call.fail(result.error());
    else if constexpr (std::is_void_v<T>)
        call.succeed({});
    else
        respond(call, *result);
}

template<typename T>
void respond(const Call &call, const QFuture<T> &future)
{
    call.follow(QFuture<void>(future), [call, future] { respond(call, future.resultAt(0)); });
}

template<typename T>
constexpr bool isOriginal = false;
template<typename T>
constexpr bool isOriginal<Original<T>> = true;

// Returns a method that decodes its parameters and passes them to `run`, after the call.
template<typename... Params, typename Run>
Method methodWith(StateTracker::Scope changes, Run run)
{
    const auto decodeAndRun = [run](QJsonValue json, const Call &call) {
        if constexpr ((isOriginal<Params> || ...)) { // It comes last and is optional.
            if (json.toArray().size() + 1 == qsizetype(sizeof...(Params)))
                json = json.toArray() + QJsonValue();
        }
        [&](Params... params) {
            Conversion conversion{call.session()->references()};
            if (decodeAll(json, conversion, params...))
                run(call, params...);
            else
                call.fail(conversion.error(), Fault::InvalidParams);
        }(Params{}...);
    };
    return {decodeAndRun, changes};
}

// Adds the methods of one service.
template<typename Service>
struct Table
{
    template<typename Return, typename... Params>
    void add(const char *name, Return (Service::*method)(Params...),
             StateTracker::Scope changes = Nothing) const
    {
        const auto run = [&target = service, method](const Call &call,
                                                     const std::decay_t<Params> &...params) {
            if constexpr (std::is_void_v<Return>) {
                (target.*method)(params...);
                call.succeed({});
            } else {
                respond(call, (target.*method)(params...));
            }
        };
        methods.emplace(prefix + QLatin1String(name),
                        methodWith<std::decay_t<Params>...>(changes, run));
    }

    Methods &methods;
    Service &service;
    QString prefix;
};

template<typename Service>
Table(Methods &, Service &, QString) -> Table<Service>;

void addSaveChannel(Methods &methods, ChannelService &service)
{
    const auto run = [&service](const Call &call, const ChannelConfig &given,
                                const Original<ChannelConfig> &original) {
        // Only the document is stored, so the other members must not be able to contradict it.
        const Result<ChannelConfig> channel = authoring::readChannel(given.document);
        if (!channel)
            return call.fail(channel.error());
        respond(call, service.saveChannel(*channel, original));
    };
    methods.emplace(u"channels.saveChannel"_s,
                    methodWith<ChannelConfig, Original<ChannelConfig>>(Everything, run));
}

// A paused debugger holds a thread, so it ends with the session that started it.
void addDebugSessions(Methods &methods, PreviewService &service)
{
    const auto name = [](DebugSessionId id) { return u"debugger %1"_s.arg(id); };
    const auto start = [&service, name](const Call &call, const PreviewRequest &request,
                                        const std::vector<Breakpoint> &breakpoints,
                                        DebugStep step) {
        QFuture<Result<DebugState>> future = service.startDebugging(request, breakpoints, step);
        Session *session = call.session();
        const QString starting = u"starting debugger %1"_s.arg(QUuid::createUuid().toString());
        session->setCleanup(starting, [&service, future]() mutable {
            future.cancel();
            if (future.resultCount() > 0 && future.resultAt(0))
                service.endDebugging(future.resultAt(0)->session);
        });
        const auto forget = [session, starting] { session->setCleanup(starting, {}); };
        const auto adopt = [&service, session, name, forget](const Result<DebugState> &state) {
            forget();
            if (state && state->isPaused())
                session->setCleanup(name(state->session),
                                    [&service, id = state->session] { service.endDebugging(id); });
        };
        whenReady(session, future, adopt, forget);
        respond(call, future);
    };

    methods.emplace(u"preview.startDebugging"_s,
                    methodWith<PreviewRequest, std::vector<Breakpoint>, DebugStep>(Nothing, start));
    const auto end = [&service, name](const Call &call, DebugSessionId id) {
        service.endDebugging(id);
        call.session()->setCleanup(name(id), {});
        call.succeed({});
    };
    methods.emplace(u"preview.endDebugging"_s, methodWith<DebugSessionId>(Nothing, end));
}

// The test listener acknowledges messages without storing them, so it must not outlast its user.
void addTestListener(Methods &methods, TestPeerService &service)
{
    const auto owner = std::make_shared<const Session *>();
    const auto start = [&service, owner](const Call &call, const TestListenerAddress &address) {
        *owner = call.session();
        call.session()->setCleanup(u"test listener"_s, [&service, owner, session = *owner] {
            if (*owner == session)
                service.stopListener();
        });
        respond(call, service.startListener(address));
    };
    methods.emplace(u"testPeer.startListener"_s, methodWith<TestListenerAddress>(Nothing, start));
    const auto stop = [&service, owner](const Call &call) {
        *owner = nullptr;
        respond(call, service.stopListener());
    };
    methods.emplace(u"testPeer.stopListener"_s, methodWith<>(Nothing, stop));
}

} // namespace

Methods serviceMethods(const EngineServices &services)
{
    Methods methods;
    addSaveChannel(methods, services.channels);
    addDebugSessions(methods, services.preview);
    addTestListener(methods, services.testPeer);

    const Table channels{methods, services.channels, u"channels."_s};
    channels.add("setChannelEnabled", &ChannelService::setChannelEnabled, Everything);
    channels.add("removeChannel", &ChannelService::removeChannel, Everything);
    channels.add("checkChannel", &ChannelService::checkChannel);
    channels.add("checkWorkspace", &ChannelService::checkWorkspace);
    channels.add("chooseJava", &ChannelService::chooseJava);
    channels.add("workspaceNames", &ChannelService::workspaceNames);
    channels.add("checkDestinations", &ChannelService::checkDestinations);
    channels.add("runConnectorAction", &ChannelService::runConnectorAction);
    channels.add("findFreePort", &ChannelService::findFreePort);
    channels.add("createFolder", &ChannelService::createFolder);
    channels.add("createFile", &ChannelService::createFile);
    channels.add("importXml", &ChannelService::importXml, Everything);
    channels.add("importUntrusted", &ChannelService::importUntrusted, Everything);
    channels.add("exportChannel", &ChannelService::exportChannel);
    channels.add("exportChannelGroup", &ChannelService::exportChannelGroup);

    const Table deployment{methods, services.deployment, u"deployment."_s};
    deployment.add("review", &DeploymentService::review, Everything);
    deployment.add("reviewSaved", &DeploymentService::reviewSaved);
    deployment.add("relatedChannels", &DeploymentService::relatedChannels);
    deployment.add("apply", &DeploymentService::apply, Status);
    deployment.add("applyToSet", &DeploymentService::applyToSet, Status);
    deployment.add("startConnector", &DeploymentService::startConnector, Status);
    deployment.add("stopConnector", &DeploymentService::stopConnector, Status);
    deployment.add("retryQueue", &DeploymentService::retryQueue, Status);
    deployment.add("continueQueue", &DeploymentService::continueQueue, Status);
    deployment.add("deployAtStartup", &DeploymentService::deployAtStartup, Status);
    deployment.add("deployAll", &DeploymentService::deployAll, Status);
    deployment.add("redeployAll", &DeploymentService::redeployAll, Status);
    deployment.add("undeployAll", &DeploymentService::undeployAll, Status);
    deployment.add("interruptAll", &DeploymentService::interruptAll);
    deployment.add("isHeld", &DeploymentService::isHeld);
    deployment.add("release", &DeploymentService::release, Status);

    const Table messages{methods, services.messages, u"messages."_s};
    messages.add("send", &MessageService::send, Status);
    messages.add("findMessages", &MessageService::findMessages);
    messages.add("loadMessage", &MessageService::loadMessage);
    messages.add("attachment", &MessageService::attachment);
    messages.add("messageIds", &MessageService::messageIds);
    messages.add("errorGroups", &MessageService::errorGroups);
    messages.add("fieldStatistics", &MessageService::fieldStatistics);
    messages.add("people", &MessageService::people);
    messages.add("planReprocess", &MessageService::planReprocess);
    messages.add("resolve", &MessageService::resolve, Status);
    messages.add("takeOutOfQueue", &MessageService::takeOutOfQueue, Status);
    messages.add("reprocess", &MessageService::reprocess, Status);
    messages.add("reprocessChannels", &MessageService::reprocessChannels, Status);
    messages.add("resumeReprocessing", &MessageService::resumeReprocessing, Status);
    messages.add("cancelReprocessing", &MessageService::cancelReprocessing);
    messages.add("reprocessJobs", &MessageService::reprocessJobs);
    messages.add("unmatchedValues", &MessageService::unmatchedValues);
    messages.add("searchGaps", &MessageService::searchGaps);
    messages.add("deleteMessages", &MessageService::deleteMessages, Status);
    messages.add("deleteAllMessages", &MessageService::deleteAllMessages, Status);
    messages.add("exportMessages", &MessageService::exportMessages);
    messages.add("importMessages", &MessageService::importMessages, Status);
    messages.add("outdatedQueues", &MessageService::outdatedQueues);
    messages.add("readdressQueue", &MessageService::readdressQueue, Status);
    messages.add("clearStatistics", &MessageService::clearStatistics, Status);
    messages.add("prunerSettings", &MessageService::prunerSettings);
    messages.add("setPrunerSettings", &MessageService::setPrunerSettings);
    messages.add("prune", &MessageService::prune, Status);
    messages.add("haltPruner", &MessageService::haltPruner);

    const Table configuration{methods, services.configuration, u"configuration."_s};
    configuration.add("saveChannelGroups", &ConfigurationService::saveChannelGroups, Everything);
    configuration.add("saveChannelTags", &ConfigurationService::saveChannelTags, Everything);
    configuration.add("saveCodeTemplateLibraries", &ConfigurationService::saveCodeTemplateLibraries,
                      Everything);
    configuration.add("exportCodeTemplateLibrary",
                      &ConfigurationService::exportCodeTemplateLibrary);
    configuration.add("saveConfigurationMap", &ConfigurationService::saveConfigurationMap,
                      Everything);
    configuration.add("lookupTables", &ConfigurationService::lookupTables);
    configuration.add("saveLookupTables", &ConfigurationService::saveLookupTables, Everything);
    configuration.add("saveResources", &ConfigurationService::saveResources, Everything);
    configuration.add("resourceLibraries", &ConfigurationService::resourceLibraries);
    configuration.add("importCertificate", &ConfigurationService::importCertificate, Everything);
    configuration.add("createCertificate", &ConfigurationService::createCertificate, Everything);
    configuration.add("removeCertificate", &ConfigurationService::removeCertificate, Everything);
    configuration.add("saveAlert", &ConfigurationService::saveAlert, Everything);
    configuration.add("setAlertEnabled", &ConfigurationService::setAlertEnabled, Everything);
    configuration.add("removeAlert", &ConfigurationService::removeAlert, Everything);
    configuration.add("exportAlert", &ConfigurationService::exportAlert);
    configuration.add("saveGlobalScripts", &ConfigurationService::saveGlobalScripts, Everything);
    configuration.add("saveWorkspaceSettings", &ConfigurationService::saveWorkspaceSettings,
                      Everything);
    configuration.add("sendTestEmail", &ConfigurationService::sendTestEmail);
    configuration.add("exportWorkspace", &ConfigurationService::exportWorkspace);
    configuration.add("checkPortability", &ConfigurationService::checkPortability);

    const Table history{methods, services.history, u"history."_s};
    history.add("subjects", &HistoryService::subjects);
    history.add("revisions", &HistoryService::revisions);
    history.add("document", &HistoryService::document);
    history.add("revert", &HistoryService::revert, Everything);
    history.add("clear", &HistoryService::clear);

    const Table folder{methods, services.folder, u"folder."_s};
    folder.add("link", &FolderService::link, Everything);
    folder.add("unlink", &FolderService::unlink, Everything);
    folder.add("synchronize", &FolderService::synchronize, Everything);
    folder.add("resolve", &FolderService::resolve, Everything);
    folder.add("differences", &FolderService::differences, Everything);
    folder.add("setTrust", &FolderService::setTrust, Everything);
    folder.add("setAside", &FolderService::setAside, Everything);
    folder.add("load", &FolderService::load, Everything);

    const Table monitor{methods, services.monitor, u"monitor."_s};
    monitor.add("undelivered", &MonitorService::undelivered);
    monitor.add("attention", &MonitorService::attention);
    monitor.add("volume", &MonitorService::volume);
    monitor.add("storageProblem", &MonitorService::storageProblem);
    monitor.add("hasStandby", &MonitorService::hasStandby);
    monitor.add("inFlight", &MonitorService::inFlight);
    monitor.add("queues", &MonitorService::queues);
    monitor.add("queuesWithoutErrors", &MonitorService::queuesWithoutErrors);
    monitor.add("timings", &MonitorService::timings);
    monitor.add("sharedMaps", &MonitorService::sharedMaps);
    monitor.add("threadNames", &MonitorService::threadNames);
    monitor.add("threadActivities", &MonitorService::threadActivities);
    monitor.add("alertCounts", &MonitorService::alertCounts);
    monitor.add("trace", &MonitorService::trace);
    monitor.add("serverEvents", &MonitorService::serverEvents);
    monitor.add("exportEvents", &MonitorService::exportEvents);
    monitor.add("recordEvent", &MonitorService::recordEvent);
    monitor.add("connectionEvents", &MonitorService::connectionEvents);
    monitor.add("logEntries", &MonitorService::logEntries);
    monitor.add("setLogLevel", &MonitorService::setLogLevel);

    const Table storage{methods, services.storage, u"storage."_s};
    storage.add("backUp", &StorageService::backUp);
    storage.add("backupKey", &StorageService::backupKey);
    storage.add("setBackupKey", &StorageService::setBackupKey);
    storage.add("restore", &StorageService::restore);
    storage.add("check", &StorageService::check);
    storage.add("keyFile", &StorageService::keyFile);
    storage.add("exportKey", &StorageService::exportKey);

    const Table preview{methods, services.preview, u"preview."_s};
    preview.add("preview", &PreviewService::preview);
    preview.add("resumeDebugging", &PreviewService::resumeDebugging);
    preview.add("debugEvaluate", &PreviewService::debugEvaluate);
    preview.add("debugChildren", &PreviewService::debugChildren);

    const Table tests{methods, services.tests, u"tests."_s};
    tests.add("tests", &TestService::tests);
    tests.add("saveTest", &TestService::saveTest);
    tests.add("removeTest", &TestService::removeTest);
    tests.add("recordedCalls", &TestService::recordedCalls);
    tests.add("saveRecordedCalls", &TestService::saveRecordedCalls);
    tests.add("samples", &TestService::samples);
    tests.add("keepSample", &TestService::keepSample);
    tests.add("removeSample", &TestService::removeSample);
    tests.add("chooseStoredSamples", &TestService::chooseStoredSamples);
    tests.add("deployedSetup", &TestService::deployedSetup);
    tests.add("draftTest", &TestService::draftTest);
    tests.add("deidentify", &TestService::deidentify);
    tests.add("recordTest", &TestService::recordTest);
    tests.add("runSamples", &TestService::runSamples);
    tests.add("latestMessages", &TestService::latestMessages);
    tests.add("checkHistory", &TestService::checkHistory);

    const Table endpoints{methods, services.endpoints, u"endpoints."_s};
    endpoints.add("endpoints", &EndpointService::endpoints);
    endpoints.add("formerOutput", &EndpointService::formerOutput);
    endpoints.add("saveRule", &EndpointService::saveRule, Everything);
    endpoints.add("saveSampleReply", &EndpointService::saveSampleReply);
    endpoints.add("saveVariable", &EndpointService::saveVariable);
    endpoints.add("testRule", &EndpointService::testRule);
    endpoints.add("createFolder", &EndpointService::createFolder);
    endpoints.add("pollOnce", &EndpointService::pollOnce);
    endpoints.add("unisolatedCode", &EndpointService::unisolatedCode);
    endpoints.add("saveConsent", &EndpointService::saveConsent);

    const Table servers{methods, services.servers, u"servers."_s};
    servers.add("servers", &ServerService::servers);
    servers.add("addServer", &ServerService::addServer);
    servers.add("changeServer", &ServerService::changeServer);
    servers.add("removeServer", &ServerService::removeServer);
    servers.add("readCertificate", &ServerService::readCertificate);
    servers.add("overview", &ServerService::overview);
    servers.add("pull", &ServerService::pull, Everything);
    servers.add("pulledFailures", &ServerService::pulledFailures);
    servers.add("failures", &ServerService::failures);
    servers.add("prove", &ServerService::prove);
    servers.add("reviewPush", &ServerService::reviewPush);
    servers.add("push", &ServerService::push);
    servers.add("reviewDeployment", &ServerService::reviewDeployment);
    servers.add("deploy", &ServerService::deploy);
    servers.add("reviewFinish", &ServerService::reviewFinish);
    servers.add("finishPush", &ServerService::finishPush);
    servers.add("reviewRollback", &ServerService::reviewRollback);
    servers.add("rollBack", &ServerService::rollBack);
    servers.add("reprocess", &ServerService::reprocess);

    const Table testPeer{methods, services.testPeer, u"testPeer."_s};
    testPeer.add("send", &TestPeerService::send);
    testPeer.add("setReply", &TestPeerService::setReply);
    testPeer.add("listenerNews", &TestPeerService::listenerNews);

    const Table broker{methods, services.broker, u"broker."_s};
    broker.add("status", &BrokerService::status);
    broker.add("goOnline", &BrokerService::goOnline);
    broker.add("goOffline", &BrokerService::goOffline);
    broker.add("settings", &BrokerService::settings);
    broker.add("setSettings", &BrokerService::setSettings);
    broker.add("setUser", &BrokerService::setUser);
    broker.add("saveDestination", &BrokerService::saveDestination);
    broker.add("pause", &BrokerService::pause);
    broker.add("purge", &BrokerService::purge);
    broker.add("removeDestination", &BrokerService::removeDestination);
    broker.add("purgeSubscription", &BrokerService::purgeSubscription);
    broker.add("removeSubscription", &BrokerService::removeSubscription);
    broker.add("closeConnection", &BrokerService::closeConnection);
    broker.add("rollBack", &BrokerService::rollBack);
    broker.add("browse", &BrokerService::browse);
    broker.add("message", &BrokerService::message);
    broker.add("send", &BrokerService::send);
    broker.add("removeMessages", &BrokerService::removeMessages);
    broker.add("resend", &BrokerService::resend);
    broker.add("traces", &BrokerService::traces);

    const Table publisher{methods, services.publisher, u"publisher."_s};
    publisher.add("publish", &PublisherService::publish);
    publisher.add("validate", &PublisherService::validate);
    publisher.add("documentTypes", &PublisherService::documentTypes);
    publisher.add("saveDocumentType", &PublisherService::saveDocumentType);
    publisher.add("removeDocumentType", &PublisherService::removeDocumentType);
    publisher.add("connections", &PublisherService::connections);
    publisher.add("saveConnection", &PublisherService::saveConnection);
    publisher.add("removeConnection", &PublisherService::removeConnection);
    publisher.add("status", &PublisherService::status);
    publisher.add("storedDocuments", &PublisherService::storedDocuments);
    publisher.add("storedContent", &PublisherService::storedContent);
    publisher.add("auditLog", &PublisherService::auditLog);
    publisher.add("auditContent", &PublisherService::auditContent);
    publisher.add("resubmit", &PublisherService::resubmit);
    publisher.add("resubmitAll", &PublisherService::resubmitAll);
    publisher.add("deleteAudited", &PublisherService::deleteAudited);

    const Table as4{methods, services.as4, u"as4."_s};
    as4.add("configuration", &As4Service::configuration);
    as4.add("save", &As4Service::save);
    as4.add("saveSettings", &As4Service::saveSettings);
    as4.add("removePolicy", &As4Service::removePolicy);
    as4.add("removeProfile", &As4Service::removeProfile);
    as4.add("transfers", &As4Service::transfers);
    as4.add("transfer", &As4Service::transfer);
    as4.add("envelope", &As4Service::envelope);
    as4.add("exportSourceMessage", &As4Service::exportSourceMessage);
    as4.add("resubmit", &As4Service::resubmit);
    as4.add("sendTest", &As4Service::sendTest);
    as4.add("resubmitFailed", &As4Service::resubmitFailed);
    as4.add("cancel", &As4Service::cancel);
    as4.add("remove", &As4Service::remove);
    as4.add("retryNow", &As4Service::retryNow);
    return methods;
}

} // namespace millrace::rpc
