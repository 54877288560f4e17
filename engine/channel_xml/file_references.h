// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Recognizes elements whose content is in another file, such as `<script millraceFile="a.js"/>`.
/// joinDocument() resolves them. The functions are reentrant.

#include "engine/base/result.h"
#include "engine/model/config/property_tree.h"

namespace millrace {

/// The attribute of a linked folder. Its value is a path relative to the XML file's folder.
inline constexpr char fileAttribute[] = "millraceFile";
/// The attribute of mirthSync 3. Its value is a name in the folder NAME beside NAME.xml.
inline constexpr char mirthSyncFileAttribute[] = "msync-fileref";

/// Fails with Invalid, naming the file, if an empty element in `tree` refers to one. Every reader
/// of configuration calls this, because it would otherwise take the script for an empty one.
Result<void> refuseFileReferences(const PropertyTree &tree);
/// Removes the references from `tree`. A script whose text is missing is replaced with one that
/// throws, so that it cannot pass for an empty one.
void removeFileReferences(PropertyTree &tree);

} // namespace millrace
