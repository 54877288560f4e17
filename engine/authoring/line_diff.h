// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QStringList>

namespace millrace {

/// Compares two texts by line. Returns all lines, each prefixed with "- " (only in `before`), "+ "
/// (only in `after`) or two spaces. For a change of thousands of lines, the result may not be the
/// shortest. Thread-safe.
QStringList diffLines(const QString &before, const QString &after);

} // namespace millrace
