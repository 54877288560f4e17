// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/services/rpc/session.h"

#include <QLocalServer>

namespace millrace::rpc {

/// Serves an engine on a Unix domain socket, with one Session per connection. Only processes of the
/// same user are accepted, and their calls are attributed to them in the event log.
///
/// It runs in the event loop of its thread. The services must outlive it.
class Server : public QObject
{
public:
    explicit Server(const EngineServices &services);

    /// Starts listening at `path`, replacing any socket there. Connections stay open if it was
    /// listening before. Fails with Io.
    Result<void> listen(const QString &path);
    /// Blocks until the running calls of `method` have finished, and writes their responses.
    void finishCalls(const QString &method);

private:
    void accept();

    const EngineServices m_services;
    const Methods m_methods;
    QLocalServer m_server; ///< The parent of the connections, so it is destroyed first.
};

} // namespace millrace::rpc
