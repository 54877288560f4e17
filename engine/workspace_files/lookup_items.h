// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The lookup tables as an item of a folder, in which each has a JSON file. The item's document has
/// a child for each table, by name, with the text that writeLookupJson() gives. Reentrant.

#include "engine/model/workspace/lookup_table.h"
#include "engine/workspace_files/folder_layout.h"

namespace millrace {

/// Returns the document of the item.
PropertyTree lookupDocumentOf(LookupTables tables);
/// Reverses lookupDocumentOf(). Fails with Invalid.
Result<LookupTables> lookupTablesIn(const PropertyTree &document);

/// Returns the document of the item that has these files, each of which is a table. Fails with
/// Invalid, starting with the name of a file.
Result<PropertyTree> lookupDocumentFromFiles(const FileSet &files);
/// Reverses lookupDocumentFromFiles(). A table keeps the name of its file in `present`, and also
/// its formatting while it is unchanged.
FileSet lookupFilesOf(const PropertyTree &document, const FileSet &present);

} // namespace millrace
