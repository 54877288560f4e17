// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel/preview/simulated_connectors.h"

namespace millrace {

class ScriptTrace;
struct ChannelServices;

/// Finds where a preview falls short of the deployed channel, so that a script is neither taken as
/// checked without having run, nor blamed for a reply that the preview has made up.
///
/// Immutable. No operation can fail.
class SimulationGaps
{
public:
    enum class Input { Received, AlreadySplit };

    /// `real` has the connectors that the deployed channel would use.
    SimulationGaps(const ChannelConfig &channel, const ChannelServices &real);

    /// Sets PreviewOutput::scriptsNotRun, and adds a BlockedCall to `trace` for each reply that was
    /// missed. `replies` are those with which `output` was made.
    void report(PreviewOutput &output, Input input, const SimulatedReplies &replies,
                ScriptTrace &trace) const;

private:
    struct Destination
    {
        bool isScript = false;
        bool getsReplyContent = false;
        bool skipsEmptyReply = false; ///< Whether it has response steps that need content.
        bool usesMsg = false; ///< Whether its response steps mention `msg`.
    };

    std::vector<ScriptPosition> m_neverRun;
    bool m_hasBatchScript = false;
    std::map<MetaDataId, Destination> m_destinations;
};

} // namespace millrace
