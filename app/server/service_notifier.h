// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>

namespace millrace {

/// Reports the state of the process to systemd, as sd_notify(3) describes. It does nothing unless
/// NOTIFY_SOCKET is set. The methods are thread-safe, and log a failure as a warning.
///
/// Each `status` is one line of UTF-8, which `systemctl status` shows.
class ServiceNotifier
{
public:
    /// Removes NOTIFY_SOCKET from the environment, so that child processes do not inherit it.
    /// Create the object before the process starts threads.
    ServiceNotifier();

    void setStatus(const QByteArray &status) const { send("STATUS=" + status); }
    /// Makes the unit count as started. It may be called again.
    void reportReady(const QByteArray &status) const { send("READY=1\nSTATUS=" + status); }
    void reportStopping() const { send("STOPPING=1\nSTATUS=Stopping"); }

private:
    void send(const QByteArray &state) const;

    const QByteArray m_socketName;
};

} // namespace millrace
