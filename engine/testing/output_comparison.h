// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/testing/history_aggregator.h"

namespace millrace {

/// Finds out which destinations would now send something else than they have stored.
///
/// The output of a destination is its payload and the settings that have variables, such as a file
/// name. For a script, it is the Encoded content and the code. The attachments that
/// it refers to are part of it. Maps, responses and fixed settings do not count,
/// and neither do the current time and new UUIDs. No operation can fail.
class OutputComparison
{
public:
    /// The result for one message at one destination.
    struct Verdict
    {
        enum class Kind {
            Same,
            Changed, ///< Includes a message that it had not got, and would get now.
            Unknown,
        };
        Kind kind = Kind::Same;
        std::vector<TestDifference> differences = {};
    };

    /// `channel` must outlive this object.
    explicit OutputComparison(const ChannelConfig &channel)
        : m_channel(channel), m_rules({}, channel)
    {}

    /// Compares two runs at one destination, for which `rerun` must have Sent content.
    Verdict verdictOn(const ReplayedMessage &stored, const ReplayedMessage &rerun,
                      MetaDataId destination) const;

private:
    const ChannelConfig &m_channel;
    const IgnoreRules m_rules;
};

} // namespace millrace
