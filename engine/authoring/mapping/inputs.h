// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Makes the settings of a Table from what a user pastes. Thread-safe.

#include "engine/authoring/mapping/table.h"
#include "engine/base/result.h"

namespace millrace::authoring::mapping {

/// Reads two columns from a spreadsheet's clipboard or a CSV file in UTF-8. They are separated by
/// tabs, semicolons or commas. Blank rows are skipped. Fails with Invalid, naming the row, if one
/// has another number of columns or repeats a code.
Result<CodeTable> readCodeTable(const QByteArray &text);

} // namespace millrace::authoring::mapping
