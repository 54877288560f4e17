// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

namespace millrace {

/// Returns how many bytes of memory this process may use: those of the machine, or the lowest limit
/// of its control groups. Tests pass another `root` for /proc and /sys. Thread-safe.
qint64 machineMemoryBytes(const QString &root = {});

} // namespace millrace
