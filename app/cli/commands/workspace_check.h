// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The validation of `millrace validate`, and of the commands that test, import or deploy channels.
/// Main thread only, unless the engine is in this process.

#include "app/cli/output/problem_places.h"
#include "engine/model/errors/problem_groups.h"

namespace millrace::commands {

/// A problem of a channel, a code template or a global script.
struct FoundProblem : ProblemGroup
{
    /// The name of the first channel that has it. Empty if its place is outside channels.
    QString owner = {};
    std::optional<FilePlace> place = {};

    /// Returns one line, such as "a.js:3: error: ADT: Deploy script, line 3: expecting ')'
    /// [syntax-error]".
    QString text() const;
    QJsonObject toJson() const;
};

/// Blocks, and returns what Problems shows for the workspace and for `channels`, with each cause
/// once, after an error for each item that is left out. Cannot fail.
///
/// A folder of files is checked for TargetMachine::Another.
std::vector<FoundProblem> checkWorkspace(const OpenedWorkspace &workspace,
                                         const std::vector<ChannelConfig> &channels,
                                         const ProblemPlaces &places);

/// Blocks, and prints what `millrace validate` reports for the channels `ids` to standard error,
/// except for problems that `refusals` name. Prints nothing if `ids` is empty.
void reportProblems(const EngineServices &services, const std::vector<ChannelId> &ids,
                    const std::vector<ChannelFailure> &refusals = {});

} // namespace millrace::commands
