// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The revisions of channels, code template libraries and the global scripts, as plain values. See
/// docs/reference/history.md.

#include "engine/base/ids.h"

#include <QString>

namespace millrace {

/// Identifies something that has revisions.
struct HistorySubject
{
    enum class Kind { Channel, Library, GlobalScripts }; ///< The values are stored.

    Kind kind = Kind::GlobalScripts;
    QString id = {}; ///< Empty for the global scripts.

    bool operator==(const HistorySubject &) const = default;
};

/// What created a revision.
struct RevisionCause
{
    /// Earlier is a version that was saved before its history began. The values are stored.
    enum class Kind { Saved, Imported, Files, Reverted, Earlier };

    Kind kind = Kind::Saved;
    qint64 revertedTo = 0; ///< The number of a revision. Used by Reverted only.
};

/// Describes one saved version.
struct Revision
{
    qint64 number = 0; ///< Increases with each save. For a channel, this is its own revision.
    Timestamp time = 0; ///< Not set for RevisionCause::Kind::Earlier.
    QString name; ///< The subject's name at that time.
    RevisionCause cause;
    bool needsReview = false; ///< Whether it was a channel that had been imported but not deployed.
};

/// A subject that exists or has revisions.
struct HistoryEntry
{
    HistorySubject subject;
    QString name; ///< Empty for the global scripts.
    bool isDeleted = false;
};

} // namespace millrace
