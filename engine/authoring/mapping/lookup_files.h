// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Reads and writes the files in which lookup tables are exchanged. Reentrant.

#include "engine/authoring/mapping/table.h"
#include "engine/model/workspace/lookup_table.h"

namespace millrace::authoring::mapping {

/// The size of the largest file that is imported as a lookup table.
inline constexpr qint64 maxLookupFileBytes = 32 << 20;

/// Like readCodeTable(), but leaves out the headings "key" and "value", and a caption above them.
/// Also fails with Invalid if they are in the other order.
Result<CodeTable> readLookupRows(const QByteArray &text);

/// Reads BridgeLink's JSON export, or else CSV in UTF-8. The latter is named after the file. Fails
/// with Invalid.
Result<LookupTable> readLookupFile(const QString &fileName, const QByteArray &content);

/// Returns the rows as CSV, below the headings "key" and "value"; see csvRecord(). Fails with
/// Invalid if reading that would give other rows, as it does for a value with spaces around it.
Result<QByteArray> writeLookupCsv(const LookupTable &table);

} // namespace millrace::authoring::mapping
