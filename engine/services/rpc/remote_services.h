// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/engine_services.h"

#include <memory>

namespace millrace::rpc {

class Connection;
class StateCache;
struct References;

/// Implements each service by sending requests, and its getters from a StateCache. See
/// RemoteEngine.
class RemoteServices
{
public:
    /// These must outlive the services.
    struct Backend
    {
        Connection &connection;
        const StateCache &cache;
        const References &references;
    };

    explicit RemoteServices(const Backend &backend);
    ~RemoteServices();

    EngineServices all(const QString &dataDir, const SecretKey &recoveryKey, Isolation isolation,
                       const QString &serverId) const;

private:
    struct Proxies;
    const std::unique_ptr<Proxies> m_proxies;
};

} // namespace millrace::rpc
