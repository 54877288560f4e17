// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Removes entries from the log's ring buffer. All functions are thread-safe.

#include <QtGlobal>

namespace millrace::Log {

/// Returns a number that no existing entry exceeds, and that all future ones do.
qint64 position();
/// Keeps only the entries that were written between two calls of position(). The file is unchanged.
void keepBetween(qint64 from, qint64 to);

} // namespace millrace::Log
