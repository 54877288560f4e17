// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Decides what an edit does to a message, for samples, tests and stored messages alike. The
/// functions are thread-safe and cannot fail.

#include "engine/testing/history_aggregator.h"

namespace millrace {

/// Returns what it means for a receiver that a value of its content differs.
MessageEffect::Kind kindOfContentChange(const TestDifference &difference);

/// What two runs of a message can show, since a blocked call or a missing reply has effects too.
struct RunEvidence
{
    /// Where only the edited version has a blocked call or lacks a reply. No failure or loss counts
    /// there, or later in the same chain. The source stands for all connectors.
    std::set<MetaDataId> doubtful = {};
    bool isPostprocessorDoubtful = false;
    bool wasBlocked = false; ///< Whether the version before the edit has a blocked call.
    bool hasOtherBlockedCalls = false; ///< If so, the results differ for that reason alone.
    bool isPartial = false; ///< If so, equal results do not show that the message stays the same.
    /// The destinations whose own script has written something before the edit, and nothing after.
    std::set<MetaDataId> noLongerWriting = {};
    std::set<QString> uncopiedBefore = {}; ///< See RunNotes::uncopiedObjects.
    std::set<QString> uncopiedAfter = {};
};

/// Returns whether the edited version has missed a global key that the one before it has not. A
/// deploy script that was blocked may be the reason.
bool missesNewKey(const RunNotes &before, const RunNotes &after);

/// Returns what the blocked calls of two runs leave to compare.
RunEvidence evidenceOf(const ChannelRun &before, const ChannelRun &after);
/// Likewise for two replays of `stored` without blocked calls.
RunEvidence evidenceOfReplay(const Message &stored, const ReplayedMessage &before,
                             const ReplayedMessage &after);

/// Returns whether only one version fails, and only that one has read an object that could not be
/// copied. The failure may then be the preview's own.
bool failsForUncopiedObject(const Message &before, const Message &after,
                            const RunEvidence &evidence);
/// Returns the effect PartlyChecked for each of these global objects.
std::vector<MessageEffect> effectsOfUncopied(const std::set<QString> &objects);

/// What has become of a message in one version of a channel.
struct VersionResult
{
    const ChannelConfig &channel;
    const Message &message; ///< Empty if a batch has this message only in the other version.
};

/// Returns what an edit does to a message, the worst first. `differences` are those of the results.
/// It is empty if the runs show nothing for certain.
std::vector<MessageEffect> effectsOfEdit(const VersionResult &before, const VersionResult &after,
                                         const std::vector<TestDifference> &differences,
                                         const RunEvidence &evidence);
/// Returns the effects of a message whose channel has no edit, given its `differences` from the
/// stored result.
std::vector<MessageEffect> effectsOfReplay(const std::vector<TestDifference> &differences);

/// Returns the connectors with the status ERROR, and the source if the postprocessor has failed.
std::set<MetaDataId> failingConnectorsOf(const Message &message);

} // namespace millrace
