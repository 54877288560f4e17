// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/testing/preview.h"

#include <QSet>

namespace millrace {

/// Remembers the SQL updates that a preview has skipped, to find the queries that lack their rows.
/// It does not know views, triggers or procedures. No operation can fail. Reentrant.
class SkippedUpdates
{
public:
    /// Adds `call` if it is a skipped update, and returns whether it is one.
    bool add(const ListedCall &call);
    /// Returns whether `query` names a table that one of the updates writes.
    bool writesTableOf(const QString &query) const;
    /// Returns whether the last insertion into such a table has all values that `query` asks for.
    bool insertsRowOf(const QString &query, const QByteArray &parameters) const;

private:
    QSet<QString> m_tables;
    QHash<QString, QByteArray> m_lastInsertions; ///< The statement and parameters, by table.
};

} // namespace millrace
