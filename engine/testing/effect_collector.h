// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/testing/channel_runner.h"

#include <deque>

namespace millrace {

/// Returns the results of a replay, which has more to compare than a stored message: all maps, and
/// what its scripts write. Thread-safe.
TestResults resultsOfRun(const ReplayedMessage &run, const ChannelConfig &channel);
/// Returns `difference` with at most `length` characters of each value. Thread-safe.
TestDifference shortened(TestDifference difference, qsizetype length);

/// Builds an EditEffect from messages that are added oldest first.
///
/// Its memory does not grow with their number. Each group keeps its newest messages, and the
/// content of as many of those as fit into its share. No operation can fail. Not thread-safe.
class EffectCollector
{
public:
    /// The versions of the channel must outlive this object.
    EffectCollector(const ChannelConfig &before, const ChannelConfig &after)
        : m_before(before), m_after(after)
    {}

    /// Adds a message, unless it has no `effects`. `id` is 0 if it is not stored.
    void add(MessageId id, std::vector<MessageEffect> effects, const ReplayedMessage &before,
             const ReplayedMessage &after, const std::vector<TestDifference> &differences);
    /// Returns the effect on the messages so far. The caller sets its total.
    EditEffect effect() const;

private:
    struct Runs
    {
        ReplayedMessage before;
        ReplayedMessage after;
        qsizetype bytes = 0;
    };
    struct Record
    {
        qint64 number = 0; ///< In the order of adding.
        ReviewedMessage message;
        std::weak_ptr<const Runs> runs = {};
    };
    /// What one group keeps alive, the oldest first.
    struct Share
    {
        MessageEffect effect;
        std::deque<std::shared_ptr<const Record>> records = {};
        std::deque<std::shared_ptr<const Runs>> runs = {};
        qsizetype bytes = 0;
    };

    std::vector<MessageEffect> withinGroupLimit(const std::vector<MessageEffect> &effects) const;

    const ChannelConfig &m_before;
    const ChannelConfig &m_after;
    EditEffect m_counts;
    std::vector<Share> m_shares;
    qint64 m_added = 0;
};

} // namespace millrace
