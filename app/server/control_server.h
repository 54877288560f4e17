// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/services/rpc/server.h"

#include <QTimer>

namespace millrace {

/// Serves a running engine to commands and attached UIs; see control_socket.h.
///
/// Runs in the main thread's event loop and never blocks it. The services must outlive the server.
class ControlServer : public QObject
{
    Q_OBJECT

public:
    explicit ControlServer(const EngineServices &services);

    /// Starts listening, replacing any socket left by a killed engine. Fails with Io. The socket
    /// is reopened if it disappears later.
    Result<void> listen();
    /// Waits for the messages that clients have sent, and writes their replies. Call it after the
    /// event loop has ended, because a channel can stop just before a reply is ready.
    void answerSends();

private:
    const QString m_dataDir;
    rpc::Server m_server;
    QString m_path;
    QTimer m_socketCheck;
};

} // namespace millrace
