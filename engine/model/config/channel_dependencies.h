// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/ids.h"
#include "engine/model/config/channel_config.h"
#include "engine/model/monitoring/channel_state.h"

#include <map>
#include <memory>
#include <set>
#include <vector>

namespace millrace {

/// The dependency graph of channels, used to order deployment, start and stop.
///
/// A plain value. No method fails: an unknown ID is a channel without dependencies.
class ChannelDependencies
{
public:
    /// Records that `dependent` depends on `dependency`.
    void add(const ChannelId &dependent, const ChannelId &dependency)
    {
        m_dependencies[dependent].insert(dependency);
    }
    /// Records the dependencies and dependents that `config` lists.
    void add(const ChannelConfig &config);

    /// Returns one cycle with its first channel repeated at the end, or an empty list.
    std::vector<ChannelId> cycle() const;

    /// Returns the channels that `id` depends on, directly or indirectly.
    std::set<ChannelId> dependenciesOf(const ChannelId &id) const;
    /// Returns the channels that depend on `id`, directly or indirectly.
    std::set<ChannelId> dependentsOf(const ChannelId &id) const;

    /// Returns those of `channels`, other than `ids`, that are left at odds with a dependency by
    /// `action` on `ids`: for Deploy and Start, what they depend on and is not started; otherwise,
    /// what depends on them and would keep working.
    std::vector<ChannelSnapshot> leftBehind(ChannelAction action, const std::vector<ChannelId> &ids,
                                            std::vector<ChannelSnapshot> channels) const;

    enum class Order { DependenciesFirst, DependentsFirst };
    /// The order in which to process a set of channels.
    struct Plan
    {
        std::vector<ChannelId> unordered; ///< Independent of all others in the set.
        std::vector<std::vector<ChannelId>> tiers; ///< Each tier waits for the previous one.
    };
    /// Orders `ids`. Indirect dependencies through other channels count, but those channels are not
    /// added. Channels in a cycle end up in the same tier.
    Plan plan(const std::vector<ChannelId> &ids, Order order) const;

private:
    std::map<ChannelId, std::set<ChannelId>> m_dependencies; ///< Keyed by the dependent channel.
};

/// Returns the cycle that saving `config` would create, as channel names ("A → B → A"), or an empty
/// string. An entry of `others` with the same ID is ignored.
QString describeDependencyCycle(const ChannelConfig &config,
                                const std::vector<std::shared_ptr<const ChannelConfig>> &others);

} // namespace millrace
