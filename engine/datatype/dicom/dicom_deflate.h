// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Implements the deflated transfer syntax, in which the data set is one raw deflate stream (PS3.5
/// A.5). The functions are thread-safe.

#include "engine/base/result.h"

#include <QByteArray>

namespace millrace {

/// The default output limit in bytes, which protects against decompression bombs.
inline constexpr qsizetype maxInflatedDicomSize = 512 * 1024 * 1024;

/// Decompresses a data set. Fails with Invalid if the stream is corrupt or exceeds the limit.
Result<QByteArray> inflateDicom(QByteArrayView deflated, qsizetype largest = maxInflatedDicomSize);
/// Compresses a data set.
QByteArray deflateDicom(const QByteArray &data);

} // namespace millrace
