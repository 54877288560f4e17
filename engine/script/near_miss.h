// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QStringList>

namespace millrace {

/// Returns the first of the `candidates` that are closest to `name`, or an empty string if none is
/// close enough to be what was meant. `name` itself is skipped. Thread-safe.
QString nearMiss(const QString &name, const QStringList &candidates);

} // namespace millrace
