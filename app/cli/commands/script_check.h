// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/cli/commands/folder_workspace.h"

namespace millrace::commands {

/// Finds the errors in scripts for `millrace test`. Each is one line, which starts with "file:line"
/// if the workspace was loaded from plain files. Methods block. Main thread only.
class ScriptCheck
{
public:
    /// `workspace` must outlive this object.
    explicit ScriptCheck(const OpenedWorkspace &workspace) : m_workspace(workspace) {}

    /// Returns the errors in scripts, rules and steps that keep a channel from being deployed.
    QStringList channelErrors(const ChannelConfig &channel) const;
    /// Returns the syntax errors of the global scripts and of the code templates that can run.
    QStringList sharedErrors() const;
    /// Runs a test again, and returns the first error that a script with a file throws, if any.
    QString thrownError(PreviewSetup setup, const ChannelTest &test) const;

private:
    QString placeOf(const ChannelId &channel, ProblemLocation location, int line) const;
    QString placeOfTemplate(const QString &id, int line) const;
    QString placeOf(const ChannelConfig &channel, const ScriptPosition &position) const;

    const OpenedWorkspace &m_workspace;
};

} // namespace millrace::commands
