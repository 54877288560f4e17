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
    /// Returns the copy of a message that a destination last got, unless that was the message
    /// itself.
    using LastCopy = std::function<std::optional<ReplayedMessage>(MessageId, MetaDataId)>;

    /// `channel` must outlive this object. `ignored` has rules for IgnoreRules.
    PartialRunComparison(const ChannelConfig &channel, const QStringList &ignored,
                         LastCopy lastCopy)
        : m_channel(channel), m_outputs(channel, ignored), m_lastCopy(std::move(lastCopy))
    {}

    bool needsAttachments() const override { return true; }
    void compare(const ReplayedMessage &stored, const ReplayedMessage &complete,
                 const std::optional<ReplayedMessage> &partial) override;
    void addRefused(MessageId, const QString &) override {}
    void addUnchecked(MessageId, UncheckedMessages::Reason, const QString &) override {}

    /// Returns whether the destination had the same output in both runs, and its scripts made the
    /// same writes, such as calls of `router`. Returns false if either run was impossible.
    bool matchesCompleteRun(MessageId messageId, MetaDataId destination) const
    {
        return m_same.contains({messageId, destination});
    }

    /// Returns whether the partial run has produced the output of the LastCopy again. A complete
    /// run of that copy cannot show this, because it lacks the responses of the skipped
    /// destinations.
    bool repeatsLastCopy(MessageId messageId, MetaDataId destination) const
    {
        return m_repeated.contains({messageId, destination});
    }

private:
    const ChannelConfig &m_channel;
    const OutputComparison m_outputs;
    const LastCopy m_lastCopy;
    std::set<std::pair<MessageId, MetaDataId>> m_same;
    std::set<std::pair<MessageId, MetaDataId>> m_repeated;
};

} // namespace millrace
