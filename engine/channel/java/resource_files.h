// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/workspace/java_settings.h"

namespace millrace {

/// Lists the JAR and ZIP files of a resource, whose directory must be absolute. Hidden files are
/// skipped, and links to folders are not followed. Fails with Io if the directory cannot be read,
/// and with Invalid if it has too many files. Thread-safe.
Result<ResourceLibraries> listLibraries(const LibraryResource &resource);

} // namespace millrace
