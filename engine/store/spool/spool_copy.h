// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Copies the spool for backups, without a key. The arguments are the folders that contain a spool,
/// that is, workspaces or backups. The functions block, and fail with Io or the error of `proceed`.

#include "engine/store/cancellation_check.h"

#include <QDir>

#include <memory>

namespace millrace {

/// Keeps Spool::remove() from removing anything, in all processes, until the result is destroyed.
/// Waits for other backups.
Result<std::shared_ptr<void>> lockSpool(const QDir &workspace, const CancellationCheck &proceed);

/// Fails if spoolFiles() would miss files, because a folder in the spool is a link or cannot be
/// read. The spool itself may be a link.
Result<void> checkSpoolFolders(const QDir &folder);

/// Returns the sorted paths, relative to `folder`, of the spool's files except the temporary ones.
QStringList spoolFiles(const QDir &folder);

/// Returns a text that is the same for all hard links to a file, or an empty one if it is missing.
QByteArray fileIdentity(const QString &path);

/// Copies the spoolFiles() durably and preserves their hard links. Skips files that vanish.
Result<void> copySpool(const QDir &from, const QDir &to, const CancellationCheck &proceed);

} // namespace millrace
