// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Searches the text of a workspace. The functions cannot fail and are thread-safe.

#include "ui/common/code_editor/text_search.h"
#include "ui/common/core/navigation_target.h"
#include "ui/editor/replace/workspace_text.h"

namespace millrace::ui {

/// A place in a text. Both numbers are one-based, and columns count characters.
struct TextPosition
{
    int line = 1;
    int column = 1;
};

/// One match in a field.
struct SearchHit
{
    std::shared_ptr<const TextOwner> owner;
    const authoring::DocumentField *field = nullptr; ///< Points into `owner`.
    QRegularExpressionMatch match;
    TextPosition position;

    /// Returns the rest of the line before and after the match, shortened for display.
    QString textBefore() const;
    QString textAfter() const;
    /// Returns the field's title, and the line if the field is a script.
    QString place() const;
    /// Returns the editor that shows the match.
    NavigationTarget target() const;
};

/// Where a search looks. Code is scripts and steps, without their comments and strings.
enum class SearchScope { Everything, Scripts, Code };

/// Returns the first `limit` matches. The masks of secrets never match.
std::vector<SearchHit> searchWorkspace(const TextOwners &owners,
                                       const QRegularExpression &expression, SearchScope scope,
                                       size_t limit);

/// Returns the JavaScript identifier at or just before `position`, or an empty string.
QString identifierAt(const QString &script, TextPosition position);
/// A name whose usages can be found.
struct UsedName
{
    QString text;
    bool isQuoted = false; ///< It is a key, which scripts use in strings and settings as `${key}`.
};
/// Returns the string at `position` if that is a single word such as 'order.id', and otherwise the
/// identifierAt() it.
UsedName usedNameAt(const QString &script, TextPosition position);
/// Returns an expression that matches `name` where a function is declared or assigned to it.
QRegularExpression definitionExpression(const QString &name);
/// Returns the position of the last definition of the function `name` in `script`.
std::optional<TextPosition> findDefinition(const QString &script, const QString &name);

} // namespace millrace::ui
