// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Writes one channel, code template or other document as mirthSync does: in NAME.xml and, since
/// mirthSync 3, with its scripts in the folder NAME. joinDocument() reads these files. The
/// functions are reentrant.

#include "engine/channel_xml/plain_files.h"
#include "engine/model/config/channel_config.h"

namespace millrace {

/// Returns the name of the file or folder for an item called `name`, without a suffix. It is
/// mirthSync's, such as "In%2FOut" for "In/Out", unless that would be hidden, empty or too long.
QString mirthSyncFileName(const QString &name);

/// Returns the `<map>` of global scripts `map`, which may be empty, with the texts of `scripts`.
PropertyTree withGlobalScripts(PropertyTree map, const ChannelScripts &scripts);

/// Whether scripts have files of their own, as in mirthSync's disk mode "code".
enum class ScriptStorage { Inline, Files };

/// Describes how to write a new version of a document.
struct MirthSyncChange
{
    QString path; ///< Where to write the XML.
    QString earlierPath; ///< Where it has been. Empty for a new document.
    /// Returns the new document, given the earlier one with its scripts and in the current format.
    /// That has no name if it is missing or unreadable.
    std::function<PropertyTree(const PropertyTree &earlier)> edit;
    /// Applies to a new document. Any other keeps its form.
    ScriptStorage storage = ScriptStorage::Files;
    /// Returns whether a path belongs to something else.
    std::function<bool(const QString &)> isTaken;
};

/// Returns the files of the changed document. `present` has those of the earlier version, whose
/// names, formatting and line endings are kept wherever the document has not changed.
FileSet mirthSyncFiles(const MirthSyncChange &change, const FileSet &present);

} // namespace millrace
