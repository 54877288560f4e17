// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QSqlQuery>
#include <QStringList>
#include <QVariantList>

namespace millrace {

/// The whole result of a statement. Unlike a result of Qt's drivers, it does not need its statement
/// any more, which can therefore run again while the rows are being read.
struct FetchedRows
{
    QStringList columns = {}; ///< Empty if the statement returns no rows.
    QVariantList values = {}; ///< Row by row.
    int changedRows = 0;
};

/// Returns a query that is positioned before the first of `rows`. It cannot be executed again.
QSqlQuery queryOver(const QSqlDriver *driver, FetchedRows rows);

} // namespace millrace
