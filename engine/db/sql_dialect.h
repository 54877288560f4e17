// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>
#include <QString>

namespace millrace {

/// The SQL fragments and capabilities in which SQLite and PostgreSQL differ. The two instances are
/// constant and usable from any thread; nothing here can fail.
struct SqlDialect
{
    QByteArray bytesType; ///< The column type for binary data.
    QByteArray keyType; ///< The column type of an integer primary key.
    QByteArray clustered; ///< CREATE TABLE suffix that stores rows in key order.
    /// A statement that turns off compression of column %2 in table %1. Empty if there is none.
    QString disableCompression;
    QByteArray greatest; ///< The function that returns the larger of two values.
    QByteArray lockForUpdate; ///< SELECT suffix that locks the rows; may be empty.
    QString tableCount; ///< A query that counts all tables.
    QString tableCountLike; ///< A query that counts tables with names LIKE %1.
    QString columnsOf; ///< A query for the column names and types of table %1.
    /// Column types, spelled as `columnsOf` reports them.
    QByteArray stringType, numberType, booleanType, timestampType;
    int maxColumnNameBytes = 0; ///< In UTF-8; 0 means no limit.
    bool dropsTablesQuickly = false; ///< Dropping a large table does not block other writers.
    /// The driver fetches all rows of a query at once, so a large result needs a cursor.
    bool buffersResults = false;
    int conflictRetries = 0; ///< Retries after a deadlock or a lost connection.
    int writers = 1; ///< The number of connections that write in parallel.

    static const SqlDialect &sqlite();
    static const SqlDialect &postgres();
};

} // namespace millrace
