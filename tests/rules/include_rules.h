// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Checks source text against the dependency rules in ARCHITECTURE.md. It reads no files, so tests
/// can supply invented source trees.

#include <QString>
#include <QStringList>

#include <functional>
#include <vector>

namespace millrace::rules {

struct SourceFile
{
    QString path; ///< Relative to the repository root, with forward slashes.
    QString text;
};

/// Maps a header such as "QSqlQuery" to its Qt module ("QtSql"), or to an empty string if it has
/// none.
using QtModuleOf = std::function<QString(const QString &header)>;

/// Returns one "path:line: description" entry per violation, in file order.
QStringList breaches(const std::vector<SourceFile> &files, const QtModuleOf &qtModuleOf);

/// Returns the folders that have a rule, such as "engine/store/", lowest layer first.
QStringList moduleFolders();

/// Blanks out comments, preserving line numbers and string literals.
QString withoutComments(const QString &text);

} // namespace millrace::rules
