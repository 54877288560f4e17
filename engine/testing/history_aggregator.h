// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/config/channel_code.h"
#include "engine/script/trace/skipped_updates.h"
#include "engine/testing/changing_values.h"
#include "engine/testing/channel_runner.h"
#include "engine/testing/effect_collector.h"
#include "engine/testing/ignore_rules.h"

namespace millrace {

/// Moves a message out of `run`. The first gets the notes, which do not tell those of a batch
/// apart.
ReplayedMessage takeMessage(ChannelRun &run, size_t index);

/// The version of a channel before an edit, which may be no edit at all.
struct Baseline
{
    ChannelCode code;
    /// If set, this version has processed the messages that were received since then.
    std::optional<Timestamp> since = {};
};

/// Receives the results of replayMessages().
class ReplayObserver
{
public:
    virtual ~ReplayObserver() = default;

    virtual bool needsAttachments() const { return false; }
    /// Returns whether the run of an InputVariant gets a success from each receiver that has not
    /// accepted the stored message, instead of the stored failure.
    virtual bool assumesDelivery() const { return false; }
    /// Returns whether compare() takes runs with RunNotes::uncopiedObjects. Otherwise their
    /// messages go to addUnchecked().
    virtual bool comparesPartialRuns() const { return false; }
    /// Takes what the deploy scripts have done, and those of the Baseline if that runs too.
    virtual void addDeployment(const RunNotes &, const std::optional<RunNotes> &) {}
    /// Takes what is stored of a message, its new results, and those in the Baseline if that has
    /// run it too.
    virtual void compare(const ReplayedMessage &stored, const ReplayedMessage &rerun,
                         const std::optional<ReplayedMessage> &before) = 0;
    /// Takes both runs of a message that goes to addUnchecked() next, because a call was blocked.
    virtual void compareBlocked(MessageId, ChannelRun, ChannelRun) {}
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

/// The values in which two runs of one version differ, by message and TestDifference::path().
using RandomValues = std::map<std::pair<MessageId, QString>, RandomValue>;

/// Collects the RandomValues of a version that runs as its own Baseline, apart from those that
/// differsByRun() recognizes. No operation can fail. Not thread-safe.
class RandomValueFinder final : public ReplayObserver
{
public:
    /// `channel` must outlive this object.
    explicit RandomValueFinder(const ChannelConfig &channel) : m_channel(channel) {}

    void compare(const ReplayedMessage &stored, const ReplayedMessage &rerun,
                 const std::optional<ReplayedMessage> &before) override;
    bool comparesPartialRuns() const override { return true; }
    void addRefused(MessageId, const QString &) override {}
    void addUnchecked(MessageId, UncheckedMessages::Reason, const QString &) override {}
    const RandomValues &values() const { return m_values; }

private:
    const ChannelConfig &m_channel;
    RandomValues m_values;
};

/// Counts messages by the direction in which they change, and groups their differences by field.
///
/// If a message has run in both versions, the two runs are compared, and its stored results only
/// tell whether the replay is faithful. Otherwise the new results are compared with the stored
/// ones.
///
/// For example, a message was stored with PID-8 "F" and MSH-3 "A". The old version now gives "F"
/// and "B", because a global map differs here, and the edited one gives "female" and "B". The
/// message counts as not reproduced, and as other output. PID-8 is its difference; MSH-3 is listed
/// as ignored.
///
/// No operation can fail. Not thread-safe.
class HistoryAggregator final : public ReplayObserver
{
public:
    enum class Version { Edited, Unedited }; ///< Without a Baseline, no edit is known.

    /// `channel` and `baseline`, which may be null, must outlive this object.
    HistoryAggregator(const ChannelConfig &channel, const QStringList &ignored,
                      const Baseline *baseline, Version version);

    /// Ignores what is random both `before` and `after` the edit. Call it before compare().
    void ignoreRandomValues(RandomValues before, RandomValues after);

    bool comparesPartialRuns() const override { return true; }
    void addDeployment(const RunNotes &notes, const std::optional<RunNotes> &before) override;
    void compare(const ReplayedMessage &stored, const ReplayedMessage &rerun,
                 const std::optional<ReplayedMessage> &before) override;
    void compareBlocked(MessageId messageId, ChannelRun before, ChannelRun after) override;
    void addRefused(MessageId messageId, const QString &error) override;
    void addUnchecked(MessageId messageId, UncheckedMessages::Reason reason,
                      const QString &detail) override;
    /// Returns the report on all messages so far.
    HistoryCheckReport report() const;
    /// Returns what differs between the runs of a message in the Baseline and after the edit.
    std::vector<TestDifference> compareRuns(MessageId messageId, const ReplayedMessage &before,
                                            const ReplayedMessage &after) const;

private:
    struct Group
    {
        HistoryDifference difference;
        MessageId lastMessage = 0;
    };
    /// The differences of one message.
    struct Differences
    {
        bool isEqual() const { return std::ranges::all_of(list, &TestDifference::isIgnored); }

        std::vector<TestDifference> list = {};
        QMap<QString, QString> explanations = {}; ///< For some of the ignored ones, by their path.
        bool isPartial = false; ///< Whether some of the stored results could not be compared.
        bool hasUncomparedFailure = false;
    };

    /// `channel` is the version that has made `run`.
    Differences compareWithStored(const ReplayedMessage &stored, const ReplayedMessage &run,
                                  const ChannelConfig &channel) const;
    void addFailure(MessageId messageId, const TestDifference &reason);
    void countDirection(const Message &stored, const Message &before, const Message &after,
                        const Differences &differences);
    /// Returns whether a query of this run may lack what it, or an earlier one, would have written.
    bool noteSkippedUpdates(const RunNotes &notes);
    void noteScriptsNotRun(const RunNotes &notes);
    void noteMissingKeys(const RunNotes &notes, const std::vector<MissingKey> &harmless);
    void noteRepeatedFailures(const Message &imported, const Message &rerun);
    void noteStepFailures(MessageId messageId, const Message &rerun);
    RepeatedOieDifference &entryOf(const OieDifference &difference);
    void noteFormerDifferences(const RunNotes &notes);
    void noteChangedOutput(const ReplayedMessage &stored, const ReplayedMessage &unedited,
                           const ReplayedMessage &rerun, const Differences &ofEdit);
    void count(MessageId messageId, const Differences &differences);

    const ChannelConfig &m_channel;
    const IgnoreRules m_rules;
    const Baseline *const m_baseline;
    const Version m_version;
    const QByteArray m_formerCode; ///< The Baseline's settings and scripts.
    HistoryCheckReport m_report; ///< Lacks the effect, which the next one has.
    EffectCollector m_effects;
    std::map<std::pair<QString, bool>, Group> m_groups; ///< By field and whether it is ignored.
    std::vector<TestDifference> m_deployDifferences; ///< They count for the next message.
    std::vector<OieDifference> m_formerOieDifferences; ///< Those that the Baseline has met.
    RandomValues m_randomBefore;
    RandomValues m_randomAfter;
    SkippedUpdates m_skippedUpdates;
    bool m_hasImportedMessages = false;
    bool m_isDeploymentBlocked = false;
    bool m_hasRunBaseline = false;
};

} // namespace millrace
