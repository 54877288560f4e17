// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/services/rpc/service_methods.h"

#include "engine/api/as4_service.h"
#include "engine/api/broker_service.h"
#include "engine/api/endpoint_service.h"
#include "engine/api/publisher_service.h"
#include "engine/api/server_service.h"
#include "engine/authoring/documents.h"
#include "engine/base/when_ready.h"
#include "engine/model/queries/search_aids.h"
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
             StateTracker::Scope changes) const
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

#define MILLRACE_ADD_METHOD(name, count, changes) table.add(#name, &Service::name, changes);
#define MILLRACE_ADD_SERVICE(member, list)                                                         \
    {                                                                                              \
        using Service = std::remove_reference_t<decltype(services.member)>;                        \
        const Table table{methods, services.member, u"" #member "."_s};                            \
        list(MILLRACE_ADD_METHOD)                                                                  \
    }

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

    // The proxies of these two replace an error, so they are not in the list.
    const Table channels{methods, services.channels, u"channels."_s};
    channels.add("chooseJava", &ChannelService::chooseJava, Nothing);
    channels.add("findFreePort", &ChannelService::findFreePort, Nothing);

    MILLRACE_ADD_SERVICE(channels, MILLRACE_CHANNEL_SERVICE_METHODS)
    MILLRACE_ADD_SERVICE(deployment, MILLRACE_DEPLOYMENT_SERVICE_METHODS)
    MILLRACE_ADD_SERVICE(messages, MILLRACE_MESSAGE_SERVICE_METHODS)
    MILLRACE_ADD_SERVICE(configuration, MILLRACE_CONFIGURATION_SERVICE_METHODS)
    MILLRACE_ADD_SERVICE(history, MILLRACE_HISTORY_SERVICE_METHODS)
    MILLRACE_ADD_SERVICE(folder, MILLRACE_FOLDER_SERVICE_METHODS)
    MILLRACE_ADD_SERVICE(monitor, MILLRACE_MONITOR_SERVICE_METHODS)
    MILLRACE_ADD_SERVICE(storage, MILLRACE_STORAGE_SERVICE_METHODS)
    MILLRACE_ADD_SERVICE(preview, MILLRACE_PREVIEW_SERVICE_METHODS)
    MILLRACE_ADD_SERVICE(tests, MILLRACE_TEST_SERVICE_METHODS)
    MILLRACE_ADD_SERVICE(endpoints, MILLRACE_ENDPOINT_SERVICE_METHODS)
    MILLRACE_ADD_SERVICE(servers, MILLRACE_SERVER_SERVICE_METHODS)
    MILLRACE_ADD_SERVICE(testPeer, MILLRACE_TEST_PEER_SERVICE_METHODS)
    MILLRACE_ADD_SERVICE(broker, MILLRACE_BROKER_SERVICE_METHODS)
    MILLRACE_ADD_SERVICE(publisher, MILLRACE_PUBLISHER_SERVICE_METHODS)
    MILLRACE_ADD_SERVICE(as4, MILLRACE_AS4_SERVICE_METHODS)
    return methods;
}

} // namespace millrace::rpc
