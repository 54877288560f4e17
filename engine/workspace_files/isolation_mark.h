// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Records in a folder of files that an isolated workspace is linked to it, so that opening the
/// folder does not run its channels against the site. Git ignores the record. Thread-safe.

#include "engine/base/result.h"

#include <QString>

namespace millrace {

/// Records the absolute path `workspace` in `folder`. Fails with Io.
Result<void> writeIsolationMark(const QString &folder, const QString &workspace);
/// Removes the record, if there is one.
void removeIsolationMark(const QString &folder);
/// Returns the recorded workspace, or an empty string.
QString readIsolationMark(const QString &folder);

} // namespace millrace
