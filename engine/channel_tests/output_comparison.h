// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel_tests/history_aggregator.h"

#include <set>

namespace millrace {

/// Finds out which destinations would now send something else than they have stored.
///
/// The output of a destination is its payload and the settings that have variables, such as a file
/// name. For a script, it is the Encoded content and the code. The attachments that
/// it refers to are part of it. Maps, responses and fixed settings do not count,
/// and neither do the current time and new UUIDs. No operation can fail. Not thread-safe.
class OutputComparison final : public ReplayObserver
{
public:
    /// The result for one message at one destination.
    struct Verdict
    {
        enum class Kind {
            Same,
            Changed, ///< Includes a message that it had not got, and would get now.
            Dropped, ///< It had got the message, which would now be filtered or fail.
            Unknown,
        };
        Kind kind = Kind::Same;
        QStringList fields = {}; ///< The groupName() of each difference, even if it is ignored.
        std::vector<TestDifference> differences = {}; ///< Only verdictOn() sets these.
    };

    /// `channel` must outlive this object. `ignored` has rules for IgnoreRules.
    OutputComparison(const ChannelConfig &channel, const QStringList &ignored)
        : m_channel(channel), m_rules(ignored, channel)
    {}

    bool needsAttachments() const override { return true; }
    void compare(const ReplayedMessage &stored, const ReplayedMessage &rerun,
                 const std::optional<ReplayedMessage> &) override;
    void addRefused(MessageId messageId, const QString &) override { m_unknown.insert(messageId); }
    void addUnchecked(MessageId messageId, UncheckedMessages::Reason, const QString &) override
    {
        m_unknown.insert(messageId);
    }

    /// Requires that the message has been passed to this object.
    Verdict verdict(MessageId messageId, MetaDataId destination) const;

    /// Compares two runs at one destination, without recording the result.
    Verdict verdictOn(const ReplayedMessage &stored, const ReplayedMessage &rerun,
                      MetaDataId destination) const;

private:
    const ChannelConfig &m_channel;
    const IgnoreRules m_rules;
    std::set<MessageId> m_unknown;
    std::map<std::pair<MessageId, MetaDataId>, Verdict> m_verdicts; ///< Lacks the equal outputs.
};

/// Returns the source's Raw content, which is empty if it is not stored.
QByteArray rawInputOf(const Message &message);

} // namespace millrace
