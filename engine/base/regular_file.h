// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Reads files whose names come from a channel or from another file, and so cannot be trusted.
/// Opening a pipe would block, and reading /dev/zero would never end. The functions are
/// thread-safe.

#include "engine/base/result.h"

#include <QByteArray>

namespace millrace {

/// Fails with Io, naming `path`, if that is a folder, pipe, socket or device. A missing file
/// passes, and so does /dev/null, which people use for an empty file.
Result<void> refuseSpecialFile(const QString &path);

/// Returns the content of a file that passes refuseSpecialFile(). Fails with NotFound, or with Io
/// if it cannot be read or has more than `maxBytes`. The error gives the reason without the path.
Result<QByteArray> readRegularFile(const QString &path, qint64 maxBytes);

} // namespace millrace
