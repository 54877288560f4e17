// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/services/rpc/remote_services.h"

#include "engine/api/as4_service.h"
#include "engine/api/broker_service.h"
#include "engine/api/endpoint_service.h"
#include "engine/api/publisher_service.h"
#include "engine/api/server_service.h"
#include "engine/base/shared_promise.h"
#include "engine/model/queries/search_aids.h"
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

// The base of the services below. Their methods pass their own name, so that it cannot be mistyped.
template<typename Interface>
class Proxy : public Interface
{
protected:
    using Service = Interface;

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

    // Sends a request for a future, and a notification for void.
    template<typename Return, typename... Params>
    Return forward(const char *method, const Params &...params) const
    {
        if constexpr (std::is_void_v<Return>)
            notify(method, params...);
        else
            return call(method, params...);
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

template<typename Method>
struct Signature;
template<typename Service, typename Result, typename... Params>
struct Signature<Result (Service::*)(Params...)>
{
    using Return = Result;
    template<size_t index>
    using Param = std::tuple_element_t<index, std::tuple<Params...>>;
};

// Overrides a method with the signature that the interface gives it.
#define MILLRACE_REMOTE_METHOD(name, count, changes)                                               \
    MILLRACE_RETURN(name) name(MILLRACE_PARAMS_##count(name)) override                             \
    {                                                                                              \
        return forward<MILLRACE_RETURN(name)>(#name MILLRACE_ARGS_##count);                        \
    }
#define MILLRACE_RETURN(name) Signature<decltype(&Service::name)>::Return
#define MILLRACE_PARAM(name, index) Signature<decltype(&Service::name)>::Param<index> p##index
#define MILLRACE_PARAMS_0(name)
#define MILLRACE_PARAMS_1(name) MILLRACE_PARAM(name, 0)
#define MILLRACE_PARAMS_2(name) MILLRACE_PARAMS_1(name), MILLRACE_PARAM(name, 1)
#define MILLRACE_PARAMS_3(name) MILLRACE_PARAMS_2(name), MILLRACE_PARAM(name, 2)
#define MILLRACE_PARAMS_4(name) MILLRACE_PARAMS_3(name), MILLRACE_PARAM(name, 3)
#define MILLRACE_ARGS_0
#define MILLRACE_ARGS_1 , p0
#define MILLRACE_ARGS_2 , p0, p1
#define MILLRACE_ARGS_3 , p0, p1, p2
#define MILLRACE_ARGS_4 , p0, p1, p2, p3

class RemoteChannelService final : public Proxy<ChannelService>
{
public:
    explicit RemoteChannelService(const Backend &backend) : Proxy(backend, "channels") {}

    MILLRACE_CHANNEL_SERVICE_METHODS(MILLRACE_REMOTE_METHOD)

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
    QFuture<JavaChoice> chooseJava(const ChannelConfig &channel) override
    {
        Request request = call(__func__, channel);
        request.fallback = QJsonValue::Null;
        return request;
    }
    QFuture<int> findFreePort(int first) override
    {
        Request request = call(__func__, first);
        request.fallback = first;
        return request;
    }
};

class RemoteDeploymentService final : public Proxy<DeploymentService>
{
public:
    explicit RemoteDeploymentService(const Backend &backend) : Proxy(backend, "deployment") {}

    MILLRACE_DEPLOYMENT_SERVICE_METHODS(MILLRACE_REMOTE_METHOD)
};

class RemoteMessageService final : public Proxy<MessageService>
{
public:
    explicit RemoteMessageService(const Backend &backend) : Proxy(backend, "messages") {}

    MILLRACE_MESSAGE_SERVICE_METHODS(MILLRACE_REMOTE_METHOD)
};

class RemoteConfigurationService final : public Proxy<ConfigurationService>
{
public:
    explicit RemoteConfigurationService(const Backend &backend) : Proxy(backend, "configuration") {}

    MILLRACE_CONFIGURATION_SERVICE_METHODS(MILLRACE_REMOTE_METHOD)

    std::vector<ChannelGroup> channelGroups() const override
    {
        return cache().shared(&SharedState::channelGroups);
    }
    std::vector<ChannelTag> channelTags() const override
    {
        return cache().shared(&SharedState::channelTags);
    }
    std::vector<CodeTemplateLibrary> codeTemplateLibraries() const override
    {
        return cache().shared(&SharedState::codeTemplateLibraries);
    }
    ConfigurationMap configurationMap() const override
    {
        return cache().shared(&SharedState::configurationMap);
    }
    std::vector<LibraryResource> resources() const override
    {
        return cache().shared(&SharedState::resources);
    }
    std::vector<CertificateInfo> certificates() const override
    {
        return cache().shared(&SharedState::certificates);
    }
    std::vector<Alert> alerts() const override { return cache().shared(&SharedState::alerts); }
    ChannelScripts globalScripts() const override
    {
        return cache().shared(&SharedState::globalScripts);
    }
    WorkspaceSettings workspaceSettings() const override
    {
        return cache().shared(&SharedState::workspaceSettings);
    }
};

class RemoteHistoryService final : public Proxy<HistoryService>
{
public:
    explicit RemoteHistoryService(const Backend &backend) : Proxy(backend, "history") {}

    MILLRACE_HISTORY_SERVICE_METHODS(MILLRACE_REMOTE_METHOD)
};

class RemoteFolderService final : public Proxy<FolderService>
{
public:
    explicit RemoteFolderService(const Backend &backend) : Proxy(backend, "folder") {}

    MILLRACE_FOLDER_SERVICE_METHODS(MILLRACE_REMOTE_METHOD)

    FolderStatus status() const override { return cache().shared(&SharedState::folderStatus); }
};

class RemoteMonitorService final : public Proxy<MonitorService>
{
public:
    explicit RemoteMonitorService(const Backend &backend) : Proxy(backend, "monitor") {}

    MILLRACE_MONITOR_SERVICE_METHODS(MILLRACE_REMOTE_METHOD)
};

class RemoteStorageService final : public Proxy<StorageService>
{
public:
    explicit RemoteStorageService(const Backend &backend) : Proxy(backend, "storage") {}

    MILLRACE_STORAGE_SERVICE_METHODS(MILLRACE_REMOTE_METHOD)
};

class RemotePreviewService final : public Proxy<PreviewService>
{
public:
    explicit RemotePreviewService(const Backend &backend) : Proxy(backend, "preview") {}

    MILLRACE_PREVIEW_SERVICE_METHODS(MILLRACE_REMOTE_METHOD)

    QFuture<Result<DebugState>> startDebugging(const PreviewRequest &request,
                                               const std::vector<Breakpoint> &breakpoints,
                                               DebugStep step) override
    {
        return call(__func__, request, breakpoints, step);
    }
    void endDebugging(DebugSessionId session) override { notify(__func__, session); }
};

class RemoteTestService final : public Proxy<TestService>
{
public:
    explicit RemoteTestService(const Backend &backend) : Proxy(backend, "tests") {}

    MILLRACE_TEST_SERVICE_METHODS(MILLRACE_REMOTE_METHOD)
};

class RemoteEndpointService final : public Proxy<EndpointService>
{
public:
    explicit RemoteEndpointService(const Backend &backend) : Proxy(backend, "endpoints") {}

    MILLRACE_ENDPOINT_SERVICE_METHODS(MILLRACE_REMOTE_METHOD)
};

class RemoteServerService final : public Proxy<ServerService>
{
public:
    explicit RemoteServerService(const Backend &backend) : Proxy(backend, "servers") {}

    MILLRACE_SERVER_SERVICE_METHODS(MILLRACE_REMOTE_METHOD)
};

class RemoteTestPeerService final : public Proxy<TestPeerService>
{
public:
    explicit RemoteTestPeerService(const Backend &backend) : Proxy(backend, "testPeer") {}

    MILLRACE_TEST_PEER_SERVICE_METHODS(MILLRACE_REMOTE_METHOD)

    QFuture<Result<void>> startListener(const TestListenerAddress &address) override
    {
        return call(__func__, address);
    }
    QFuture<Result<void>> stopListener() override { return call(__func__); }
};

class RemoteBrokerService final : public Proxy<BrokerService>
{
public:
    explicit RemoteBrokerService(const Backend &backend) : Proxy(backend, "broker") {}

    MILLRACE_BROKER_SERVICE_METHODS(MILLRACE_REMOTE_METHOD)
};

class RemotePublisherService final : public Proxy<PublisherService>
{
public:
    explicit RemotePublisherService(const Backend &backend) : Proxy(backend, "publisher") {}

    MILLRACE_PUBLISHER_SERVICE_METHODS(MILLRACE_REMOTE_METHOD)
};

class RemoteAs4Service final : public Proxy<As4Service>
{
public:
    explicit RemoteAs4Service(const Backend &backend) : Proxy(backend, "as4") {}

    MILLRACE_AS4_SERVICE_METHODS(MILLRACE_REMOTE_METHOD)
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
                                   Isolation isolation, const QString &serverId) const
{
    Proxies &p = *m_proxies;
    return {p.channels,  p.deployment, p.messages,  p.configuration, p.history,
            p.folder,    p.monitor,    p.storage,   p.preview,       p.tests,
            p.testPeer,  p.broker,     p.publisher, p.as4,           p.servers,
            p.endpoints, dataDir,      recoveryKey, isolation,       serverId};
}

} // namespace millrace::rpc
