// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Builds the list that Problems and `millrace validate` show, in which each cause appears once.
/// The functions are thread-safe and cannot fail.

#include "engine/model/errors/channel_problem.h"

namespace millrace {

struct ChannelSnapshot;

/// The result of validating a channel or, with an empty ID and name, the workspace.
struct CheckedChannel
{
    ChannelId id;
    QString name;
    std::vector<ChannelProblem> problems;
    bool hasMessages = false; ///< Until it has, warnings about the Data Pruner are not listed.
};

/// The problems that have one cause.
struct ProblemGroup
{
    ChannelProblem problem; ///< The first of them.
    ChannelId channel = {}; ///< That of `problem`. Empty if the remedy is outside the channels.
    QStringList channelNames = {}; ///< Of all channels that have the cause, sorted.
    int count = 1; ///< The number of problems.
    /// Also set for a port that two channels take when they are deployed, since one of them fails.
    bool isError = false;
    bool isLeftToServer = false; ///< It is about this machine, which will not run the channel.

    bool operator==(const ProblemGroup &) const = default;
};

/// Where the validated channels are going to run.
enum class TargetMachine { This, Another };

/// Returns the groups of the workspace, and then those of the channels, sorted by name. For
/// TargetMachine::Another, whatever depends on the machine is only a warning, and a channel has at
/// most one about plugins.
std::vector<ProblemGroup> groupProblems(std::vector<CheckedChannel> channels,
                                        TargetMachine machine = TargetMachine::This);

/// Returns the value for CheckedChannel::hasMessages.
bool hasReceivedMessages(const ChannelSnapshot &channel);

/// Returns whether a problem is a warning whose remedy is outside the channel that has it: in
/// shared code, or in the Data Pruner's settings.
bool isWorkspaceWarning(const ChannelProblem &problem);

} // namespace millrace
