// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/engine_services.h"
#include "engine/services/rpc/protocol.h"
#include "engine/services/rpc/transport.h"

#include <chrono>
#include <optional>

namespace millrace::rpc {

/// The services of an engine in another process, which follow the rules in EngineServices.
///
/// It reconnects by itself. Meanwhile, getters return the last known state and other methods fail
/// with Io. Destroying it leaves the engine running, and drops the calls
/// that have not been sent yet.
///
/// Create and destroy it on one thread, where it emits its own and the services' signals.
class RemoteEngine : public QObject
{
    Q_OBJECT

public:
    /// Starts connecting.
    /// If `channelNames` is not empty, the getters may lack all other channels.
    explicit RemoteEngine(Dialer dialer,
                          std::chrono::milliseconds retryInterval = std::chrono::milliseconds(500),
                          Subscription subscription = Subscription::Everything,
                          const QStringList &channelNames = {});
    ~RemoteEngine() override;

    /// Returns the outcome of the first attempt to connect.
    QFuture<Result<void>> attached() const;
    /// Requires that attached() has succeeded. Thread-safe.
    const EngineServices &services() const;
    /// Blocks until the channels' snapshots are current, or the connection fails. Thread-safe.
    void refresh() const;
    /// Calls refresh(), and emits the signals that the engine has emitted so far.
    void flushNotifications();
    /// Resumes connecting after loginRefused().
    void retry();

Q_SIGNALS:
    /// Emitted when the connection is lost, and after each further attempt that fails.
    void disconnected(const QString &reason);
    /// Emitted instead of disconnected() if ssh could not log in. Nothing is tried until retry().
    void loginRefused(const QString &reason);
    /// Emitted instead of disconnected() if the engine is back with another key or isolation. Only
    /// a new RemoteEngine can attach to it, because users of services() keep those. `rotatedKey` is
    /// its recovery key if it runs the same workspace, and empty if it runs another one.
    void replaced(const std::optional<millrace::SecretKey> &rotatedKey);
    /// Emitted when a session has been opened, including the first.
    void connected();

private:
    struct Parts;

    void emitAnnouncements();

    const std::unique_ptr<Parts> d;
};

} // namespace millrace::rpc
