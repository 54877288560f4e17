// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Saved tests and the check against history. All types are plain values. See
/// docs/reference/testing.md.

#include "engine/model/testing/edit_effect.h"
#include "engine/model/testing/preview.h"

#include <QStringList>
#include <QTimeZone>

namespace millrace {

/// The maps whose entries a test can compare, named as in scripts.
inline const QStringList comparableMaps{u"channelMap"_s, u"connectorMap"_s, u"responseMap"_s};

/// Returns the zone with an ID such as "Europe/Berlin". It is invalid if the ID is empty, or if
/// this machine lacks the zone.
QTimeZone testTimeZone(const QString &id);

/// Parses an ISO 8601 time such as "2026-01-02T03:04:05". Unless it has an offset, it is one in the
/// zone `timeZone`, or else in the system's. Returns nothing for an empty text. Fails with Invalid.
Result<std::optional<Timestamp>> readTestClock(const QString &text, const QString &timeZone = {});

/// Returns the rule that ignores the value at `path` in all messages of a batch, such as
/// "*source/channelMap/id" for "message2/source/channelMap/id".
QString ruleForBatch(const QString &path);

/// An input for a channel, and the results that it must give.
struct ChannelTest
{
    QString folder = {}; ///< Identifies the test within its channel. Empty until it is saved.
    QString name = {};
    QByteArray input = {};
    ValueMap sourceMap = {};
    std::map<MetaDataId, SimulatedReply> replies = {}; ///< Other destinations accept.
    QStringList maps = {u"channelMap"_s}; ///< Some of comparableMaps.
    QStringList ignored = {}; ///< Rules for the differences that do not count.
    TestResults expected = {};
    QString damage = {}; ///< Why the test's files cannot be read. Such a test fails.
    QByteArray calls = {}; ///< The text of a CallRecording.
    QString clock = {}; ///< A time for readTestClock(), or empty for the real one.
    ValueMap globalMap = {};
    ValueMap globalChannelMap = {};
    QString timeZone = {}; ///< An ID for testTimeZone(), or empty for the system's zone.
};

/// Gives a test that is about to be recorded the present time and this machine's zone, unless it
/// has its own. Its results then hold on any day and machine.
void fixClockAndZone(ChannelTest &test);

/// A stored message, prepared for saving as a test.
struct TestDraft
{
    ChannelTest test; ///< Has only the input and the source map, without credentials.
    std::map<MetaDataId, QByteArray> storedReplies = {};
};

/// A test whose identifying values were replaced.
struct Deidentified
{
    TestDraft draft; ///< Has no expected results.
    QStringList replaced = {}; ///< The names of the changed fields and source map entries.
    QStringList unverified = {}; ///< The fields with free text, which may still identify someone.
};

/// Why a channel could not be run as it would run when deployed.
struct TestObstacle
{
    QString text = {}; ///< Empty if there is none.
    /// What would have to be allowed. Without a text, the results count, but may be affected.
    SideEffects blocked = {};
    SideEffects unrecorded = {}; ///< Those of `blocked` for which a recording would do.
    QStringList receivers = {}; ///< See BlockedCall::receivers.
};

/// The result of running one test.
struct TestOutcome
{
    TestObstacle obstacle = {};
    std::vector<TestDifference> differences = {}; ///< Includes the ignored ones.
    /// The results that the test would have to expect in order to pass. Parts that pass are
    /// unchanged, so that accepting these changes few files.
    TestResults actual = {};
    qint64 milliseconds = 0;
    std::vector<OieDifference> oieDifferences = {}; ///< They do not fail the test.
    std::vector<ScriptPosition> scriptsNotRun = {}; ///< Neither do these.

    bool passed() const
    {
        return obstacle.text.isEmpty()
            && std::ranges::all_of(differences, &TestDifference::isIgnored);
    }
};

/// What a channel makes of the input of a new or changed test.
struct TestRecording
{
    TestObstacle obstacle = {};
    TestResults results = {};
    QStringList proposedRules = {}; ///< For the values that will be different the next time.
    /// What the test must have as its calls. It is set even if there is an obstacle.
    QByteArray calls = {};
    /// A sentence for each error in the results, and for each answer that was made up. They may
    /// quote the message.
    QStringList assumptions = {};
};

/// Runs a channel over its latest stored messages.
struct HistoryCheckRequest
{
    /// A check that nobody has asked for must neither take long nor endanger the engine.
    enum class Extent { All, Affordable };
    /// The largest message, in bytes, that is Affordable.
    static constexpr qsizetype affordableSize = 1'500'000;

    PreviewSetup setup; ///< Its replies are not used; destinations reply as they did.
    int count = 1000;
    QStringList ignored = {};
    Extent extent = Extent::All;
};

/// The messages in which one field changed.
struct HistoryDifference
{
    static constexpr size_t maxExamples = 20;

    /// One of the messages, with the first place at which it differs. Long values are shortened.
    struct Example
    {
        MessageId messageId = 0;
        TestDifference difference; ///< Its count is that of all places in its part.
    };

    QString field; ///< Such as "OBX[*]-5" or "d2/status". It is also the rule that ignores it.
    /// Whether it matches a rule, or held the current time or a new UUID before and after.
    bool isIgnored = false;
    qint64 count = 0;
    QStringList parts = {}; ///< Where the field changed.
    std::vector<Example> examples = {};
    /// For an ignored difference from an imported message, how the engines or their storage differ.
    QString explanation = {};
};

/// Stored messages that were left out for the same reason.
struct UncheckedMessages
{
    enum class Reason {
        NoContent, ///< The storage mode did not keep the raw content, or it was removed or pruned.
        Attachments, ///< They cannot be put back into the input.
        Unfinished,
        Damaged,
        Blocked, ///< A script tried something that is not allowed.
        TimedOut, ///< A script did not finish. After three in a row, the others are not run.
        NoReply, ///< No reply of a destination is stored, and the message fails without one.
        SkippedWrite, ///< It has another result, after a query that a skipped update can affect.
        TooLarge, ///< For HistoryCheckRequest::Extent::Affordable, like the next one.
        TooSlow,
    };
    Reason reason = Reason::NoContent;
    qint64 count = 0;
    std::vector<MessageId> examples = {}; ///< At most HistoryDifference::maxExamples.
    QString detail = {}; ///< What the first of them has tried, if known. It may quote the message.

    /// Returns the reason in English. The UI translates it as EffectText.
    QString reasonText() const;
};

/// Imported messages whose script has failed again, at the same place. Only this tells the place,
/// because OIE counts the lines of a script that it has generated.
struct RepeatedFailure
{
    MetaDataId connector = sourceMetaDataId;
    SourceLocation location = {};
    qint64 count = 0;
    MessageId example = 0;
};

/// The replayed messages that would fail at the same line of a rule or step, whether or not they
/// have failed before.
struct StepFailure
{
    ScriptPosition position = {};
    qint64 count = 0;
    MessageId example = 0; ///< The newest of them.
};

/// The replayed messages that have met the same difference from OIE.
struct RepeatedOieDifference
{
    OieDifference difference;
    std::vector<MessageId> messages = {}; ///< All of them. Empty if only a deploy script has.
    /// Whether the edit has introduced it, or OIE has stored another result for one of the
    /// messages. It is set only if the messages are imported ones.
    bool matters = false;
};

/// A part of an edit whose effect a check against history has not seen.
struct UncheckedEdit
{
    enum class Reason {
        NotRun, ///< No message has reached it, apart from those that fail in both versions.
        NoEffect, ///< It ran, and no result differs. Other messages may show its effect.
        NotReplayed, ///< A replay does not show all that it does, as for a port.
        NotCompared, ///< The version before the edit did not run.
    };
    QString place; ///< Such as "Source, step 2 'room', lines 3, 4". It quotes no value.
    Reason reason = Reason::NotRun;
};

/// The result of a check against history. verdictOn() puts it into words.
struct HistoryCheckReport
{
    TestObstacle obstacle = {};
    qint64 checked = 0;
    qint64 changed = 0; ///< Of those, the ones with a difference that is not ignored.
    qint64 statusesOnly =
        0; ///< Of those checked, the ones whose stored results could be compared only in part.
    std::vector<HistoryDifference> differences = {}; ///< The most frequent first; ignored last.
    std::vector<UncheckedMessages> unchecked = {};
    QByteArray recording = {}; ///< See PreviewResult::recording.
    std::vector<RepeatedFailure> failures = {};
    std::vector<RepeatedOieDifference> oieDifferences = {}; ///< They change no count.
    EditEffect effect = {}; ///< What the user is shown.

    // The next three decide the verdict.
    qint64 repaired = 0; ///< Fewer connectors fail, and the others send the same.
    qint64 newlyFailing = 0;
    qint64 otherOutput = 0;
    /// The messages for which the version before the edit has another result than the stored one.
    qint64 notReproduced = 0;
    qint64 succeeded = 0; ///< Of those checked, the ones that were stored without a failure.
    /// The imported messages that fail here too, but whose errors cannot be compared.
    qint64 uncomparedFailures = 0;
    /// The messages whose scripts write or route something, which there was no run to compare with.
    qint64 uncomparedWrites = 0;
    std::vector<UncheckedEdit> uncheckedEdits = {};
    /// The first few keys that only the server may have had for its messages: those that an edit
    /// reads, and those of the messages that were not reproduced.
    std::vector<MissingKey> missingKeys = {};
    std::vector<ScriptPosition> scriptsNotRun = {}; ///< For at least one of the messages.
    /// By destination, all messages for which it would get something else. A message that was
    /// resent there is represented by its copy.
    std::map<MetaDataId, std::vector<MessageId>> outputChanged = {};
    std::vector<StepFailure> stepFailures = {};
};

} // namespace millrace
