// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Decides what an edit does to a message, for samples, tests and stored messages alike. The
/// functions are thread-safe and cannot fail.

#include "engine/channel_tests/channel_runner.h"

namespace millrace {

/// What two runs of a message can show, since a blocked call or a missing reply has effects too.
enum class RunEvidence {
    None, ///< The edited version has a blocked call that may decide everything.
    OnlyFiltering, ///< The two versions have ended at different blocked calls.
    SameBlockedCalls, ///< What differs counts, but the rest of the message is unknown.
    WithoutFailures, ///< A new failure may be due to a missing reply.
    Complete,
};

/// Returns whether the edited version has missed a global key that the one before it has not. A
/// deploy script that was blocked may be the reason.
bool missesNewKey(const RunNotes &before, const RunNotes &after);

/// Returns what the blocked calls of two runs leave to compare.
RunEvidence evidenceOf(const ChannelRun &before, const ChannelRun &after);

/// Counts a message in `effect`, given what has become of it `before` an edit and `after` it, in
/// `channel`. One of the two is empty if a batch now has more or fewer messages.
void countEffect(EditEffect &effect, const ChannelConfig &channel, const Message &before,
                 const Message &after, const std::vector<TestDifference> &differences,
                 RunEvidence evidence);

/// Returns the connectors with the status ERROR, and the source if the postprocessor has failed.
std::set<MetaDataId> failingConnectorsOf(const Message &message);

} // namespace millrace
