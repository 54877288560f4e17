// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/services/rpc/codec.h"
#include "engine/services/rpc/state_tracker.h"

#include <QFutureWatcher>
#include <QPointer>

namespace millrace::rpc {

class Session;

/// A request that waits for its response. Copies refer to the same request; answer it once. The
/// methods do nothing once the client is gone. Use it on the thread of its session.
class Call
{
public:
    void succeed(const QJsonValue &result) const;
    void fail(const Error &error, Fault fault = Fault::Failed) const;
    /// Passes the progress of `future` to the client, and lets the client cancel it. Calls
    /// `onResult` when it finishes with a result; if there is none, answers with Fault::Canceled.
    void follow(const QFuture<void> &future, const std::function<void()> &onResult) const;
    /// The session, or null if it has ended.
    Session *session() const;

private:
    friend class Session;
    void answer(const QByteArray &line) const;

    QPointer<Session> m_session;
    QString m_method;
    QJsonValue m_id; ///< Undefined for a notification.
    StateTracker::Scope m_changes = StateTracker::Scope::Nothing;
};

/// A method that clients can call.
struct Method
{
    std::function<void(const QJsonValue &params, const Call &call)> run;
    /// What the method can change. Subscribers receive those changes before the response.
    StateTracker::Scope changes = StateTracker::Scope::Nothing;
};
using Methods = std::map<QString, Method>;

/// Answers the requests of one client, whatever carries them. Malformed requests get an error
/// response. It needs an event loop, and the services and methods must outlive it.
class Session : public QObject
{
public:
    /// The way to the client.
    struct Output
    {
        std::function<void(const QByteArray &line)> write;
        /// Whether the client has yet to read earlier lines. Updates are then held back until
        /// publish(), so that a client that hangs does not fill the engine's memory.
        std::function<bool()> isCongested;
    };

    Session(const EngineServices &services, const Methods &methods, Output output,
            QObject *parent = nullptr);
    /// Runs the cleanups. Calls that have started are completed without a response.
    ~Session() override;

    /// Handles one message.
    void receive(const QByteArray &line);
    /// Sends the update that was held back, if any.
    void publish();

    const References &references() const { return m_references; }
    /// Sets what to do at the end of the session about the thing called `name`. An empty function
    /// removes it.
    void setCleanup(const QString &name, std::function<void()> cleanup);

private:
    friend class Call;

    void dispatch(const QString &name, const QJsonValue &params, Call call);
    bool runBuiltIn(const QString &name, const QJsonValue &params, const Call &call);
    void subscribe(Subscription subscription, const QStringList &channelNames, const Call &call);
    void readBlob(const QString &handle, qint64 offset, const Call &call);
    void announce(StateTracker::Scope scope);
    void sendUpdate(StateTracker::Scope scope);
    void notify(const QString &method, const QJsonArray &params) const;

    const EngineServices m_services;
    const Methods &m_methods;
    const Output m_output;
    References m_references;
    bool m_isOpen = false;
    std::optional<StateTracker> m_state; ///< Set for a subscriber.
    StateTracker::Scope m_heldBack = StateTracker::Scope::Nothing;
    std::map<QFutureWatcher<void> *, QJsonValue> m_running; ///< With the IDs of their calls.
    std::map<QString, Blob> m_blobs;
    std::map<QString, std::function<void()>> m_cleanups;
};

} // namespace millrace::rpc
