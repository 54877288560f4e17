// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/channel_test.h"
#include "engine/testing/changing_values.h"
#include "engine/testing/ignore_rules.h"

namespace millrace {

/// Compares stored messages with their new results and groups the differences by field. No
/// operation can fail. Not thread-safe.
class HistoryTally
{
public:
    /// `channel` must outlive this object.
    HistoryTally(const ChannelConfig &channel, const QStringList &ignored);

    /// Compares what is stored of a message with `rerun`, which was made during `span`.
    void compare(Message stored, Message rerun, const TimeSpan &span);
    /// Counts a message that the channel now refuses with `error`.
    void addRefused(MessageId messageId, const QString &error);
    /// Counts a message that could not be checked.
    void addUnchecked(MessageId messageId, UncheckedMessages::Reason reason);
    /// Returns the report on all messages so far.
    HistoryCheckReport report() const;

private:
    struct Group
    {
        HistoryDifference difference;
        MessageId lastMessage = 0;
    };

    bool hasResults(const ConnectorMessage &source) const;
    void count(MessageId messageId, const std::vector<TestDifference> &differences);

    const ChannelConfig &m_channel;
    const IgnoreRules m_rules;
    HistoryCheckReport m_report;
    std::map<std::pair<QString, bool>, Group> m_groups; ///< By field and whether it is ignored.
};

} // namespace millrace
