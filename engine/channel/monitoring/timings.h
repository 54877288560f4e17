// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/monitoring/engine_state.h"

#include <chrono>
#include <map>
#include <mutex>
#include <tuple>
#include <vector>

namespace millrace {

/// Adds up the time that a channel spends in each stage, rule and step. Thread-safe.
class Timings
{
public:
    using Clock = std::chrono::steady_clock;
    using Stage = ChannelTiming::Stage;

    /// Adds its own lifetime to a stage.
    class Scope
    {
    public:
        /// `timings` must outlive this object.
        Scope(Timings &timings, Stage stage, MetaDataId connector = sourceMetaDataId)
            : m_timings(timings), m_stage(stage), m_connector(connector)
        {}
        ~Scope() { m_timings.add(m_connector, m_stage, {}, Clock::now() - m_began); }
        Q_DISABLE_COPY_MOVE(Scope)

    private:
        Timings &m_timings;
        const Stage m_stage;
        const MetaDataId m_connector;
        const Clock::time_point m_began = Clock::now();
    };

    /// Records one run of a rule or step or, for a default `element`, of the stage. Without memory,
    /// it records nothing.
    void add(MetaDataId connector, Stage stage, const SourceLocation &element,
             Clock::duration time) noexcept;
    /// Returns what has run, by connector and stage. Each stage precedes its rules and steps.
    std::vector<ChannelTiming> totals(const ChannelId &channelId) const;

private:
    using Key = std::tuple<MetaDataId, Stage, SourceLocation::Kind, int>;

    mutable std::mutex m_mutex;
    std::map<Key, ChannelTiming> m_totals; // Guarded by m_mutex.
};

} // namespace millrace
