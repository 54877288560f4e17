// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Compresses stored message content with zstd. Thread-safe.

#include "engine/base/result.h"

#include <QByteArray>

namespace millrace {

/// Returns the compressed content, or std::nullopt if it should be stored unchanged because it is
/// small (about 512 bytes or less) or would not shrink.
std::optional<QByteArray> compressContent(const QByteArray &content);
/// Reverses compressContent(). Fails with Corrupt if `stored` is not valid zstd data.
Result<QByteArray> decompressContent(const QByteArray &stored);
/// Reads the original size in bytes from the first 18 or more bytes of compressed content. Returns
/// -1 if the header is invalid or has no size.
qint64 decompressedSize(const QByteArray &head);

} // namespace millrace
