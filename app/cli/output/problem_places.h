// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/cli/commands/folder_workspace.h"

namespace millrace::commands {

/// Finds the file and line of problems and of errors that scripts throw. Methods block, and return
/// nothing if there is no such place. Main thread only.
class ProblemPlaces
{
public:
    /// `project` is null if there are no files. Both must outlive this object.
    ProblemPlaces(const EngineServices &services, const ProjectFolder *project)
        : m_services(services), m_project(project)
    {}
    explicit ProblemPlaces(const OpenedWorkspace &workspace)
        : ProblemPlaces(workspace.services, workspace.project ? &*workspace.project : nullptr)
    {}

    std::optional<FilePlace> placeOf(const ChannelId &channel, const ChannelProblem &problem) const;
    /// Runs a test again, and returns the first error that a script with a file throws, if any. It
    /// starts with "file:line".
    QString thrownError(PreviewSetup setup, const ChannelTest &test) const;

private:
    /// `name` is "library / template".
    std::optional<FilePlace> placeOfTemplate(const QString &name, int line) const;
    std::optional<FilePlace> placeOf(const ChannelId &channel, ProblemLocation location,
                                     int line) const;
    std::optional<FilePlace> placeOf(const ChannelConfig &channel,
                                     const ScriptPosition &position) const;

    const EngineServices &m_services;
    const ProjectFolder *m_project;
};

} // namespace millrace::commands
