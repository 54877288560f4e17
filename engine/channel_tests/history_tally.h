// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel_tests/changing_values.h"
#include "engine/channel_tests/ignore_rules.h"
#include "engine/channel_tests/imported_results.h"
#include "engine/model/channel_test.h"

namespace millrace {

/// Receives the results of replayMessages().
class ReplayObserver
{
public:
    virtual ~ReplayObserver() = default;

    /// Takes what is stored of a message, and `rerun`, which was made during `span`.
    virtual void compare(Message stored, Message rerun, const TimeSpan &span) = 0;
    /// Takes a message that the channel now refuses with `error`.
    virtual void addRefused(MessageId messageId, const QString &error) = 0;
    /// Takes a message that could not be run. See UncheckedMessages for `detail`.
    virtual void addUnchecked(MessageId messageId, UncheckedMessages::Reason reason,
                              const QString &detail) = 0;
};

/// Returns the time during which a stored message was processed.
TimeSpan processingSpan(const Message &message);
/// Returns the name of a difference's field, such as "OBX[*]-5". It is the same wherever the
/// message goes.
QString groupName(const TestDifference &difference);

/// Compares stored messages with their new results and groups the differences by field. No
/// operation can fail. Not thread-safe.
class HistoryTally final : public ReplayObserver
{
public:
    /// `channel` must outlive this object.
    HistoryTally(const ChannelConfig &channel, const QStringList &ignored, ChannelVersion version);

    void compare(Message stored, Message rerun, const TimeSpan &span) override;
    void addRefused(MessageId messageId, const QString &error) override;
    void addUnchecked(MessageId messageId, UncheckedMessages::Reason reason,
                      const QString &detail) override;
    /// Returns the report on all messages so far.
    HistoryCheckReport report() const;

private:
    struct Group
    {
        HistoryDifference difference;
        MessageId lastMessage = 0;
    };

    bool hasResults(const ConnectorMessage &source) const;
    void noteRepeatedFailure(const ConnectorMessage &imported, const ConnectorMessage &rerun);
    /// `explanations` has some of the ignored differences, by their path.
    void count(MessageId messageId, const std::vector<TestDifference> &differences,
               const QMap<QString, Explanation> &explanations = {});

    const ChannelConfig &m_channel;
    const IgnoreRules m_rules;
    const ChannelVersion m_version;
    HistoryCheckReport m_report;
    std::map<std::pair<QString, bool>, Group> m_groups; ///< By field and whether it is ignored.
};

} // namespace millrace
