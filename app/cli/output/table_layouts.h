// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Which commands print tables on a terminal, and with which columns. The cells are taken from the
/// JSON that the commands print otherwise.

#include "app/cli/command_line.h"

#include <QJsonValue>

#include <span>
#include <vector>

namespace millrace::commands {

struct TableColumn
{
    /// Numbers are aligned to the right. Times, in ISO 8601 or milliseconds, become local times.
    /// A Note has no heading. It is printed in full, on lines of its own below its row.
    enum Kind { Text, Number, Time, Note };

    const char *heading;
    /// The value in a row, such as "statistics.sent". An empty path is the row itself.
    const char *path;
    Kind kind = Text;
};

struct TableLayout
{
    std::vector<TableColumn> columns;
    /// If set, the array with this key holds the rows of a record; otherwise the record is the row.
    /// What a row lacks is taken from its record.
    const char *rows = nullptr;
    /// If set, the array with this key holds further rows, which are indented under their row.
    const char *children = nullptr;
    /// If set, selects the rows to leave out.
    bool (*isOmitted)(const QJsonValue &row) = nullptr;
};

/// Returns the tables for the output of `line`, or none if it is not a list. A command that has
/// several tables prints one record.
std::span<const TableLayout> tableLayouts(const CommandLine &line);
/// Returns the names of the commands that print JSON to a pipe, and so take --json.
QStringList commandsWithJson();

} // namespace millrace::commands
