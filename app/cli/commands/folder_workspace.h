// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/cli/commands/engine_access.h"
#include "engine/workspace_files/project_folder.h"

namespace millrace::commands {

/// A workspace that a command only reads.
struct OpenedWorkspace
{
    EngineServices services;
    ChannelId currentChannel = {}; ///< The one in whose folder of plain files the command started.
    /// Set if it was loaded from plain or exported files.
    std::optional<ProjectFolder> project = {};
    bool isChannelFile = false; ///< Whether it has only what the `--channel-file` has.
    QStringList leftOut = {}; ///< For each item that could not be loaded, its file and the reason.
};

/// Reads the linked folder, if there is one, unless `--ignore-files` is given. Fails with Conflict,
/// naming the files, if a selected channel, or without a selection any, still differs from them.
/// `services` must be writable and subscribed to everything. Main thread only.
Result<void> checkLinkedFolder(const CommandLine &line, const EngineServices &services);
/// Opens the workspace read-only, once it has passed checkLinkedFolder(). Main thread only.
Result<EngineServices> openCheckedWorkspace(const CommandLine &line, EngineAccess &engine);

/// Returns the folder of plain files that a command uses instead of the workspace, or an empty
/// string. That is the one that `--folder` is in, or else the one that the current directory is in,
/// unless `--data-dir`, `--ssh` or `--ignore-files` asks for a workspace. Exported files count if
/// `--folder` names them, or if they are in the current directory and there is no workspace.
QString projectFolderFor(const CommandLine &line);

/// Whether a workspace must first pass checkLinkedFolder().
enum class LinkedFolder { Check, Ignore };
/// Opens a temporary workspace with the files of projectFolderFor() and the `--configuration-map`.
/// Without such a folder, opens the workspace read-only, or a temporary one for a `--channel-file`.
///
/// Fails like Engine::open() and FolderService::load(), or with Invalid if an item cannot be
/// loaded. Main thread only.
Result<OpenedWorkspace> openWorkspaceOrFolder(const CommandLine &line, EngineAccess &engine,
                                              LinkedFolder linked = LinkedFolder::Check);
/// Like openWorkspaceOrFolder(), but warns of the unusable files in a folder of exports and leaves
/// them out. It does not with an option that keeps the results or lets scripts act, because a
/// missing library could change those.
Result<OpenedWorkspace> openWithoutBrokenExports(const CommandLine &line, EngineAccess &engine);
/// Like openWorkspaceOrFolder(), but leaves out the items that cannot be loaded.
Result<OpenedWorkspace> openWhatIsUsable(const CommandLine &line, EngineAccess &engine,
                                         LinkedFolder linked = LinkedFolder::Check);

} // namespace millrace::commands
