// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Converts the encrypted files of a workspace to a new key: the spool, and the copies of unsaved
/// edits. The converted files wait in subfolders until the database has that key too. The
/// functions block, and fail with Io.

#include "engine/base/secret_key.h"

#include <QDir>

namespace millrace {

/// Returns the key with which the UI encrypts its copies of unsaved edits.
SecretKey recoveryKeyOf(const SecretKey &workspaceKey);

/// Durably writes the converted files. Also fails with Corrupt if a file is damaged.
Result<void> stageReencryptedFiles(const QDir &workspace, const SecretKey &from,
                                   const SecretKey &to);
/// Moves the files that were staged for `key`, if any, over their originals. It can be repeated
/// after an interruption, and several processes may call it at once.
Result<void> adoptStagedFiles(const QDir &workspace, const SecretKey &key);
/// Deletes all staged files. Call it with the workspace locked, and after adoptStagedFiles().
void discardStagedFiles(const QDir &workspace);

} // namespace millrace
