// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The validation of `millrace validate` and `millrace test`. Main thread only.

#include "app/cli/commands/problem_places.h"

namespace millrace::commands {

/// A problem of a channel, a code template or a global script.
struct FoundProblem
{
    QString channel; ///< The name of the first that has it. Empty if its place is outside channels.
    ChannelProblem problem;
    std::optional<FilePlace> place = {};
    bool isLeftToServer = false; ///< It is about this machine, which will not run the channel.
    QStringList channels = {}; ///< The names of all that have it.

    /// Returns one line, such as "a.js:3: error: ADT: Deploy script, line 3: expecting ')'".
    QString text() const;
    QJsonObject toJson() const;
};

/// Blocks, and returns what Problems shows for the workspace and for `channels`, with each fact
/// once, after an error for each item that is left out. Cannot fail.
///
/// Two severities differ from those in Problems. For a folder of files, whatever dependsOnMachine()
/// is only a warning, a channel has at most one about plugins, and the Data Pruner is ignored. A
/// port that two channels take as soon as they are deployed is an error, because deploying both
/// fails.
std::vector<FoundProblem> checkWorkspace(const OpenedWorkspace &workspace,
                                         const std::vector<ChannelConfig> &channels,
                                         const ProblemPlaces &places);

} // namespace millrace::commands
