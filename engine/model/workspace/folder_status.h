// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The state of the folder in which a workspace is kept as plain files, as plain values. See
/// docs/reference/history.md.

#include "engine/model/config/property_tree.h"
#include "engine/model/errors/channel_problem.h"

#include <QStringList>

#include <memory>
#include <vector>

namespace millrace {

/// The kinds of items that are each synchronized as a whole. A channel includes its saved tests.
/// The values are stored.
enum class FolderItemKind {
    Channel,
    GlobalScripts,
    CodeTemplates,
    Alerts,
    Groups,
    Tags,
    DocumentTypes,
    As4,
    LookupTables
};

/// One of the two places that have a version of an item.
enum class FolderSide { Workspace, Files };

/// Whether changes to channels and code in the files count as the user's own, or as an import.
enum class FolderTrust { Untrusted, Trusted };

/// Whether a channel may be deleted while it has undelivered messages.
enum class UndeliveredMessages { Protect, Discard };

/// An item that stays different in the workspace and in the files until the user acts.
struct FolderIssue
{
    enum class Kind {
        Conflict, ///< Both sides changed.
        NeedsReview, ///< The files changed in a way that can affect trusted channels.
        Deleted, ///< The files are gone.
        Error, ///< The files cannot be read, applied or written.
        SetAside, ///< The user has chosen to keep a channel until its files return.
        HasSecrets ///< Writing the files would add secrets in clear to them.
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
    QStringList changedFiles; ///< Relative to the linked folder. Empty unless both sides exist.
    /// The channels that would run differently with the version in the files, or might.
    std::vector<ChannelId> channels;

    bool operator==(const FolderIssue &other) const
    {
        return kind == other.kind && item == other.item && path == other.path
            && error == other.error && version == other.version && channels == other.channels;
    }
};

/// The outcome of the latest synchronization.
struct FolderStatus
{
    QString folder; ///< An absolute path. Empty if the workspace is not linked to a folder.
    QString error; ///< Why nothing is synchronized at present.
    std::vector<FolderIssue> issues;
    /// The lines of scripts that probably contain a secret, and of settings to which Millrace has
    /// written one, as "path:line" relative to `folder`.
    QStringList possibleSecrets = {};
    FolderTrust trust = FolderTrust::Untrusted;
    QStringList omissions = {}; ///< Warnings of what the files have, but is not taken.

    /// Returns whether the user has something to decide or to correct.
    bool needsAttention() const
    {
        return !error.isEmpty() || std::ranges::any_of(issues, [](const FolderIssue &issue) {
            return issue.kind != FolderIssue::Kind::SetAside;
        });
    }
    bool operator==(const FolderStatus &) const = default;
};

} // namespace millrace
