// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/secret_key.h"
#include "engine/model/values/value.h"

#include <QTemporaryFile>

#include <deque>

namespace millrace {

/// Holds the result of a query, so that the database is free again while the rows are processed.
/// Rows that exceed one block in memory go to an unnamed temporary file, encrypted with a key that
/// is never stored.
///
/// Append all rows, then take them. Both fail with Io. Use it from one thread at a time.
class RowSpool
{
public:
    /// A block ends after `rowsPerBlock` rows, unless that is 0, or at a few megabytes.
    explicit RowSpool(size_t rowsPerBlock) : m_rowsPerBlock(rowsPerBlock) {}

    /// Adds a row of the values that a ScriptDatabase returns.
    Result<void> append(ValueList row);
    /// Removes and returns the oldest row, or nothing at the end.
    Result<std::optional<ValueList>> take();

private:
    Result<void> writeBlock();
    Result<void> readBlock();

    const size_t m_rowsPerBlock;
    const SecretKey m_key = SecretKey::generate();
    std::optional<ValueList> m_huge; ///< It stands in the file as a row without values.
    std::deque<ValueList> m_oldest; ///< Precede the rows in the file.
    std::deque<ValueList> m_newest; ///< Follow the rows in the file.
    qint64 m_newestBytes = 0;
    QTemporaryFile m_file;
    qint64 m_readOffset = 0;
    qint64 m_writeOffset = 0;
};

} // namespace millrace
