// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The check of a file that a user has named as the target of an export or a report. The functions
/// block and are thread-safe.

#include "engine/base/result.h"

#include <QStringList>

namespace millrace {

/// Whether the user has agreed to replace a file.
enum class ExistingFile { Keep, Replace };

/// Returns the names of the files that a workspace keeps in its folder, other than keys.
const QStringList &workspaceFileNames();

/// Fails with Invalid for a Windows path, which this system would take for a relative name.
Result<void> checkLocalPath(const QString &path);
/// Fails with Invalid for a Windows path, for a key, for a file of any workspace's own, and for a
/// file with content unless `existing` allows that.
Result<void> checkTargetFile(const QString &path, ExistingFile existing);

} // namespace millrace
