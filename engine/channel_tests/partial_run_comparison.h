// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel_tests/output_comparison.h"

namespace millrace {

/// Finds the destinations that act differently when other destinations are skipped. It compares two
/// previews of each message: a complete run, and a partial one as the variant of replayMessages().
///
/// For example, destination 1 puts the patient's ID into a global map, and destination 2 sends it.
/// If only 2 runs, it sends the ID that some other message has left there.
///
/// No operation can fail. Not thread-safe.
class PartialRunComparison final : public ReplayObserver
{
public:
    /// `channel` must outlive this object. `ignored` has rules for IgnoreRules.
    PartialRunComparison(const ChannelConfig &channel, const QStringList &ignored)
        : m_channel(channel), m_outputs(channel, ignored)
    {}

    void compare(const ReplayedMessage &stored, const ReplayedMessage &complete,
                 const std::optional<ReplayedMessage> &partial) override;
    void addRefused(MessageId, const QString &) override {}
    void addUnchecked(MessageId, UncheckedMessages::Reason, const QString &) override {}

    /// Returns whether the destination had the same output in both runs, and its scripts made the
    /// same writes, such as calls of `router`. Returns false if either run was impossible.
    bool isSame(MessageId messageId, MetaDataId destination) const
    {
        return m_same.contains({messageId, destination});
    }

private:
    const ChannelConfig &m_channel;
    OutputComparison m_outputs;
    std::set<std::pair<MessageId, MetaDataId>> m_same;
};

} // namespace millrace
