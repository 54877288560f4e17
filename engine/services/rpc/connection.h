// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/services/rpc/protocol.h"
#include "engine/services/rpc/transport.h"

#include <QJsonArray>

#include <chrono>
#include <condition_variable>
#include <deque>
#include <map>
#include <mutex>
#include <thread>

namespace millrace::rpc {

/// A client's side of the protocol. Its thread opens a session, subscribes to the engine's state,
/// exchanges messages, and starts over whenever the transport fails.
///
/// A request is never sent twice, since the engine may have carried it out. The methods are
/// thread-safe and do not block.
class Connection
{
public:
    /// When the next attempt is made. Servers lock out a client that keeps failing to log in.
    enum class Retry { Automatic, OnRequest };

    /// These run on the connection's thread.
    struct Events
    {
        /// The engine has sent its first update and said who it is. An error ends the session.
        std::function<Result<void>(const EngineInfo &)> accept;
        /// Calls can be made.
        std::function<void()> opened;
        /// A session has ended, or could not be opened.
        std::function<void(const Error &, Retry)> closed;
        /// An error ends the session.
        std::function<Result<void>(StateUpdate)> updated;
    };

    /// Receives the outcome of a call, on any thread. If the call is canceled, it is destroyed
    /// without being finished.
    struct Receiver
    {
        std::function<void(const Result<QJsonValue> &)> finish;
        std::function<bool()> isCanceled = {};
        std::function<void(int value, int maximum)> progress = {};
    };

    Connection();
    ~Connection();

    /// Starts connecting. `retryInterval` passes before each further attempt, and grows to eight
    /// times that while attempts fail.
    void start(Dialer dialer, Events events, std::chrono::milliseconds retryInterval,
               Subscription subscription, const QStringList &channelNames);
    /// Makes the attempt that Retry::OnRequest waits for.
    void retry();
    /// Ends the session and joins the thread. Unanswered and later calls fail.
    void stop();

    /// Sends a request. It fails with Io if there is no session, or if the session ends first.
    void call(const QString &method, const QJsonArray &params, Receiver receiver);
    /// Sends a notification, or drops it if there is no session.
    void notify(const QString &method, const QJsonArray &params);

private:
    void run(const std::stop_token &stop, std::chrono::milliseconds retryInterval);
    Error runSession(int socket, const std::stop_token &stop);
    Result<void> handle(const QByteArray &line);
    Result<void> handleNotification(const QString &method, const QJsonValue &params);
    Result<void> finishOpening(qint64 id, const Result<QJsonValue> &outcome);
    bool writePending(int socket);
    void passOnCancellations();
    void endSession(ErrorCode cause);
    void wake() const;

    Dialer m_dialer;
    Events m_events;
    Subscription m_subscription = Subscription::Everything;
    QStringList m_channelNames;
    const int m_wakeUp; ///< An eventfd that interrupts the thread's wait.

    std::mutex m_mutex; ///< Guards the members below. Only the thread writes m_isOpen.
    bool m_isOpen = false;
    bool m_mayRetry = true;
    std::condition_variable_any m_retryRequested;
    qint64 m_lastId;
    std::deque<QByteArray> m_output;
    std::map<qint64, Receiver> m_receivers;

    std::jthread m_thread;
};

} // namespace millrace::rpc
