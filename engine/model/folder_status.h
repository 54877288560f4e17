// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The state of the folder in which a workspace is kept as plain files, as plain values. See
/// docs/reference/history.md.

#include "engine/model/property_tree.h"

#include <QStringList>

#include <memory>
#include <vector>

namespace millrace {

/// The kinds of items that are each synchronized as a whole. A channel includes its saved tests.
enum class FolderItemKind { Channel, GlobalScripts, CodeTemplates, Alerts, Groups, Tags };

/// One of the two places that have a version of an item.
enum class FolderSide { Workspace, Files };

/// An item that stays different in the workspace and in the files until the user acts.
struct FolderIssue
{
    enum class Kind {
        Conflict, ///< Both sides changed.
        NeedsReview, ///< The files changed in a way that can affect trusted channels.
        Deleted, ///< The files are gone.
        Error ///< The files cannot be read, applied or written.
    };

    Kind kind = Kind::Error;
    FolderItemKind itemKind = FolderItemKind::Channel;
    QString item; ///< Identifies the item, such as "code-templates".
    QString name; ///< The name of a channel, if it is known.
    QString path; ///< The item's file or folder, relative to the linked folder.
    QString error;
    QByteArray version; ///< Changes whenever either side does.
    /// The two versions, without secrets. One that is missing or unreadable is null.
    std::shared_ptr<const PropertyTree> workspace;
    std::shared_ptr<const PropertyTree> files;
    QStringList changedTests; ///< The test files that differ.
    bool canKeepWorkspace = false;
    bool canTakeFiles = false;

    bool operator==(const FolderIssue &other) const
    {
        return kind == other.kind && item == other.item && path == other.path
            && error == other.error && version == other.version;
    }
};

/// The outcome of the latest synchronization.
struct FolderStatus
{
    QString folder; ///< An absolute path. Empty if the workspace is not linked to a folder.
    QString error; ///< Why nothing is synchronized at present.
    std::vector<FolderIssue> issues;
    /// The lines of scripts that probably contain a secret, as "path:line" relative to `folder`.
    QStringList possibleSecrets = {};

    bool operator==(const FolderStatus &) const = default;
};

/// The file that marks a folder as holding a workspace's files.
inline constexpr char16_t folderMarkerName[] = u"millrace.json";

} // namespace millrace
