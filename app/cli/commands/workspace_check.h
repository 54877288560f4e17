// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The validation of `millrace validate` and `millrace test`. Main thread only.

#include "app/cli/commands/problem_places.h"

namespace millrace::commands {

/// A problem of a channel, a code template or a global script.
struct FoundProblem
{
    QString channel; ///< Its name. Empty for code that channels share.
    ChannelProblem problem;
    std::optional<FilePlace> place = {};
    bool isLeftToServer = false; ///< It is about this machine, which will not run the channel.

    /// Returns one line, such as "a.js:3: error: ADT: Deploy script, line 3: expecting ')'".
    QString text() const;
    QJsonObject toJson() const;
};

/// Blocks, and returns what Problems shows for `channels`, after the syntax errors of the code
/// templates and global scripts. Cannot fail.
///
/// Two severities differ from those in Problems. For a folder of files, whatever dependsOnMachine()
/// is only a warning. A port that two channels take as soon as they are deployed is an error,
/// because deploying both fails.
std::vector<FoundProblem> checkWorkspace(const OpenedWorkspace &workspace,
                                         const std::vector<ChannelConfig> &channels,
                                         const ProblemPlaces &places);

} // namespace millrace::commands
