// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

namespace millrace {

/// Shortens a path inside the folder `workspace` for display, as in "out/archive". `address` may
/// also be the URL of a SQLite database. Any other address is returned as it is. Thread-safe.
QString shownPath(const QString &address, const QString &workspace);

} // namespace millrace
