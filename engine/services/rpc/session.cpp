// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/services/rpc/session.h"

#include "engine/services/rpc/scalar_codecs.h"

#include <QJsonDocument>
#include <QUuid>

namespace millrace::rpc {

using Scope = StateTracker::Scope;

Session *Call::session() const
{
    return m_session;
}

void Call::succeed(const QJsonValue &result) const
{
    const QByteArray line = resultLine(m_id, result);
    if (line.size() <= maxMessageSize)
        answer(line);
    else
        fail({ErrorCode::Exhausted, u"The result is too large to be sent to a client"_s});
}

void Call::fail(const Error &error, Fault fault) const
{
    answer(errorLine(m_id, fault, error));
}

void Call::answer(const QByteArray &line) const
{
    if (!m_session)
        return;
    if (m_changes != Scope::Nothing)
        m_session->sendUpdate(m_changes);
    if (!m_id.isUndefined())
        m_session->m_output.write(line);
}

void Call::follow(const QFuture<void> &future, const std::function<void()> &onResult) const
{
    Session *session = m_session;
    if (!session)
        return;

    auto *watcher = new QFutureWatcher<void>(session);
    watcher->setObjectName(m_method); // For Server::finishCalls().
    session->m_running.emplace(watcher, m_id);
    QObject::connect(watcher, &QFutureWatcherBase::progressValueChanged, session,
                     [session, watcher, id = m_id](int value) {
                         const int maximum = watcher->progressMaximum();
                         if (maximum > 0 && !id.isUndefined() && !session->m_output.isCongested())
                             session->notify(u"call.progress"_s, {id, value, maximum});
                     });
    QObject::connect(watcher, &QFutureWatcherBase::finished, session,
                     [call = *this, session, watcher, onResult] {
                         session->m_running.erase(watcher);
                         watcher->deleteLater();
                         if (watcher->future().resultCount() > 0)
                             onResult();
                         else
                             call.fail({ErrorCode::Stopped, u"Canceled"_s}, Fault::Canceled);
                     });
    watcher->setFuture(future);
}

Session::Session(const EngineServices &services, const Methods &methods, Output output,
                 QObject *parent)
    : QObject(parent), m_services(services), m_methods(methods), m_output(std::move(output))
{
    m_references.encodeBlob = [this](const Blob &blob) {
        // Random, so that a handle from before a reconnection cannot name other content.
        const QString handle = QUuid::createUuid().toString(QUuid::Id128);
        m_blobs.emplace(handle, blob);
        return handle;
    };
}

Session::~Session()
{
    for (const auto &[name, cleanup] : m_cleanups)
        cleanup();
}

void Session::setCleanup(const QString &name, std::function<void()> cleanup)
{
    if (cleanup)
        m_cleanups[name] = std::move(cleanup);
    else
        m_cleanups.erase(name);
}

void Session::receive(const QByteArray &line)
{
    Call call;
    call.m_session = this;
    QJsonParseError parsing;
    const QJsonDocument document = QJsonDocument::fromJson(line, &parsing);
    if (parsing.error != QJsonParseError::NoError) {
        return call.fail({ErrorCode::Invalid,
                          u"The request is not JSON: %1 at byte %2"_s.arg(parsing.errorString())
                              .arg(parsing.offset)},
                         Fault::ParseError);
    }

    QJsonObject request = document.object();
    const QJsonValue id = request.take("id"_L1);
    const QJsonValue method = request.take("method"_L1);
    const QJsonValue params = request.contains("params"_L1) ? request.take("params"_L1)
                                                            : QJsonArray();
    const bool hasId = id.isString() || id.isDouble() || id.isNull();
    if (hasId)
        call.m_id = id;
    if (request.take("jsonrpc"_L1) != "2.0"_L1 || !request.isEmpty() || !method.isString()
        || !(hasId || id.isUndefined()) || !(params.isArray() || params.isObject())) {
        return call.fail({ErrorCode::Invalid, u"Expected one JSON-RPC 2.0 request per line"_s},
                         Fault::InvalidRequest);
    }

    call.m_id = id;
    dispatch(method.toString(), params, call);
}

void Session::dispatch(const QString &name, const QJsonValue &params, Call call)
{
    if (!m_isOpen && name != u"session.open")
        return call.fail({ErrorCode::Invalid, u"Call session.open first"_s}, Fault::InvalidRequest);
    if (runBuiltIn(name, params, call))
        return;
    const auto found = m_methods.find(name);
    if (found == m_methods.end())
        return call.fail({ErrorCode::Invalid, u"Unknown method \"%1\""_s.arg(name)},
                         Fault::MethodNotFound);
    call.m_method = name;
    call.m_changes = found->second.changes;
    found->second.run(params, call);
}

// Returns false if there is no such method.
bool Session::runBuiltIn(const QString &name, const QJsonValue &params, const Call &call)
{
    Conversion conversion{m_references};
    qint64 number = 0;
    QString handle;
    QStringList names;
    if (name == u"session.open") {
        if (decodeAll(params, conversion, number)) {
            m_isOpen = number == protocolVersion;
            if (m_isOpen)
                call.succeed({});
            else
                call.fail({ErrorCode::Invalid,
                           u"The engine uses version %1 of the protocol, and this program version "
                           "%2. Use the same version of Millrace for both."_s.arg(protocolVersion)
                               .arg(number)});
        }
    } else if (name == u"session.subscribe") {
        if (Codec<QStringList>::decode(params, names, conversion))
            subscribe(Subscription::Everything, names, call);
    } else if (name == u"session.subscribeStatus") {
        if (Codec<QStringList>::decode(params, names, conversion))
            subscribe(Subscription::Status, names, call);
    } else if (name == u"state.refresh") {
        if (decodeAll(params, conversion)) {
            sendUpdate(Scope::Status);
            call.succeed({});
        }
    } else if (name == u"call.cancel") {
        if (params.toArray().size() == 1 || conversion.fail(u"expected the ID of a call"_s)) {
            for (const auto &[watcher, id] : m_running) {
                if (id == params.toArray().first())
                    watcher->cancel();
            }
            call.succeed({});
        }
    } else if (name == u"blob.read") {
        if (decodeAll(params, conversion, handle, number))
            readBlob(handle, number, call);
    } else if (name == u"blob.release") {
        if (decodeAll(params, conversion, handle)) {
            m_blobs.erase(handle);
            call.succeed({});
        }
    } else {
        return false;
    }

    if (!conversion.problem.isEmpty())
        call.fail(conversion.error(), Fault::InvalidParams);
    return true;
}

void Session::subscribe(Subscription subscription, const QStringList &channelNames,
                        const Call &call)
{
    if (m_state)
        return call.fail({ErrorCode::Invalid, u"The session has already subscribed"_s});

    m_state.emplace(m_services, subscription, channelNames);
    connect(&m_services.configuration, &ConfigurationService::workspaceChanged, this, [this] {
        m_state->announcements().workspace = true;
        announce(Scope::Everything);
    });

    connect(&m_services.folder, &FolderService::statusChanged, this, [this] {
        m_state->announcements().folder = true;
        announce(Scope::Everything);
    });

    connect(&m_services.channels, &ChannelService::channelListChanged, this, [this] {
        m_state->announcements().channelList = true;
        announce(Scope::Everything);
    });

    connect(&m_services.channels, &ChannelService::channelsChanged, this,
            [this](const std::vector<ChannelSnapshot> &channels) {
                for (const ChannelSnapshot &channel : channels)
                    m_state->announcements().channels.insert(channel.id);
                announce(Scope::Status);
            });
    connect(&m_services.messages, &MessageService::messagesChanged, this,
            [this](const QStringList &ids) {
                m_state->announcements().messages.insert(ids.begin(), ids.end());
                announce(Scope::Status);
            });
    sendUpdate(Scope::Everything);
    Conversion conversion{m_references};
    call.succeed(Codec<EngineInfo>::encode({m_services.dataDir, m_services.recoveryKey.toText(),
                                            m_services.isolation, m_services.serverId},
                                           conversion));
}

void Session::readBlob(const QString &handle, qint64 offset, const Call &call)
{
    const auto found = m_blobs.find(handle);
    if (found == m_blobs.end())
        return call.fail({ErrorCode::NotFound, u"The content is no longer open; open it again"_s});
    if (offset < 0 || offset > found->second.size())
        return call.fail({ErrorCode::Invalid, u"[1]: the offset is outside the content"_s},
                         Fault::InvalidParams);
    const Result<QByteArray> bytes =
        found->second.mid(offset, maxBlobReadSize).read(maxBlobReadSize);
    if (!bytes)
        return call.fail(bytes.error());
    Conversion conversion{m_references};
    call.succeed(Codec<QByteArray>::encode(*bytes, conversion));
}

void Session::announce(Scope scope)
{
    m_heldBack = std::max(m_heldBack, scope);
    publish();
}

void Session::publish()
{
    if (m_heldBack != Scope::Nothing && !m_output.isCongested())
        sendUpdate(m_heldBack);
}

void Session::sendUpdate(Scope scope)
{
    if (!m_state)
        return;
    // A signal must not reach the client before the state that it announces.
    scope = std::max(scope, std::exchange(m_heldBack, Scope::Nothing));
    if (const auto update = m_state->update(scope)) {
        Conversion conversion{m_references};
        notify(u"state.changed"_s, encodeAll(conversion, *update));
    }
}

void Session::notify(const QString &method, const QJsonArray &params) const
{
    m_output.write(requestLine(QJsonValue::Undefined, method, params));
}

} // namespace millrace::rpc
