// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>

namespace millrace {

/// Returns TypeScript declarations of the names in the script reference, from which other editors
/// offer completion. The first line is the same in all versions. Thread-safe.
QByteArray typeDefinitions();

} // namespace millrace
