// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The tables that scripts read with `LookupHelper`; see docs/reference/lookup_tables.md. The types
/// are plain values and the functions are reentrant.

#include "engine/base/result.h"

#include <QMap>
#include <QString>

#include <vector>

namespace millrace {

/// A named set of keys and their values. Copying one is cheap.
struct LookupTable
{
    QString name;
    QString description = {};
    QMap<QString, QString> values = {};
    /// A JSON object with BridgeLink's other settings of the table, such as `cacheSize`, as far as
    /// they are not the defaults. They have no effect here. May be empty.
    QByteArray groupSettings = {};

    bool operator==(const LookupTable &) const = default;
};
using LookupTables = std::vector<LookupTable>; ///< Sorted by name, where a workspace returns them.

/// Fails with Invalid if a name is blank or not unique, or if a key is blank.
Result<void> checkLookupTables(const LookupTables &tables);
/// Returns a pointer to the table with exactly this name, or null.
const LookupTable *findLookupTable(const LookupTables &tables, const QString &name);
/// Adds `table`, or replaces the one that has its name.
void putLookupTable(LookupTables &tables, const LookupTable &table);
/// Returns a phrase for each table that differs, such as "Sex (1 added, 2 changed)". It has no keys
/// or values, which may identify patients.
QStringList describeLookupChanges(const LookupTables &before, const LookupTables &after);

/// Returns the table as the JSON file that BridgeLink imports, with one row per line, by key.
QByteArray writeLookupJson(const LookupTable &table);
/// Reads a table that writeLookupJson() or BridgeLink has written. Fails with Invalid, also if
/// checkLookupTables() does or a key is repeated.
Result<LookupTable> readLookupJson(QByteArrayView json);

/// The pattern of `LookupHelper.getMatching()`. It matches anywhere in a key and ignores case. As
/// in SQL, "%" stands for any text, "_" for one character, and a backslash escapes either.
class LookupKeyPattern
{
public:
    explicit LookupKeyPattern(const QString &pattern);

    /// A blank pattern matches nothing.
    bool matches(const QString &key) const;

private:
    /// The runs between the percent signs, in lowercase. -1 stands for any character.
    std::vector<std::vector<int>> m_runs;
};

} // namespace millrace
