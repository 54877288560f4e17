// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/path_map.h"
#include "engine/model/workspace/endpoint.h"

#include <map>
#include <set>

namespace millrace {

/// What happens when an endpoint is used now.
struct EndpointRoute
{
    EndpointHandling handling = EndpointHandling::Real;
    EndpointRule rule = {}; ///< Its target is also set for a Local host.

    /// Returns whether no connection may be made.
    bool isSimulated() const
    {
        return handling == EndpointHandling::Simulated || handling == EndpointHandling::Idle;
    }
};

/// Decides what stands for each endpoint of an isolated workspace. It opens and resolves nothing.
/// A plain value.
class EndpointTable
{
public:
    /// Returns the rule of `endpoint`, or the default one. A folder has one rule for both roles, so
    /// that a reader finds what a writer has written.
    EndpointRule rule(const Endpoint &endpoint) const;
    std::vector<EndpointRule> rules() const;
    /// Fails with Invalid; see EndpointService::saveRule().
    Result<void> check(const EndpointRule &rule) const;
    /// Fails with Invalid for a folder of a channel that lies in the target of a rule. A PathMap
    /// takes such a path for one of its results, so the site's folder would be used as it is.
    Result<void> checkFolder(const Endpoint &endpoint) const;
    void setRule(const EndpointRule &rule);

    /// Sets the listeners that exist. The rules of others only reserve their ports.
    void setListeners(std::set<Endpoint> listeners) { m_listeners = std::move(listeners); }
    /// Returns whether a listener has `port`, in its channel or here.
    bool usesPort(quint16 port) const;

    EndpointRoute route(const Endpoint &endpoint) const;
    /// Returns the map that keeps all folders without a rule below `filesFolder`.
    PathMap pathMap(const QString &filesFolder) const;

private:
    std::optional<HostAndPort> listenerAt(const QString &address) const;

    std::map<Endpoint, EndpointRule> m_rules;
    std::set<Endpoint> m_listeners;
};

/// Returns the path that a PathMap takes for a Folder, such as "//lab/in" for "sftp://lab/in".
QString pathOfFolder(const Endpoint &folder);

} // namespace millrace
