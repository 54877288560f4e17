// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The search and replace logic of FindBar. Thread-safe.

#include "engine/base/result.h"

#include <QFlags>
#include <QRegularExpression>
#include <QString>

#include <vector>

namespace millrace::ui {

enum class SearchOption { CaseSensitive = 1, WholeWord = 2, Regex = 4 };
Q_DECLARE_FLAGS(SearchOptions, SearchOption)

/// One occurrence of the search term. `start` and `end` are UTF-8 byte offsets.
struct TextMatch
{
    int start = 0;
    int end = 0;
    QRegularExpressionMatch match;
};

/// Compiles `term`; `^` and `$` match at line boundaries. Fails with ErrorCode::Invalid for a
/// malformed regular expression.
Result<QRegularExpression> searchExpression(const QString &term, SearchOptions options);

/// Returns up to `limit` non-empty matches in order.
std::vector<TextMatch> findAll(const QString &text, const QRegularExpression &expression,
                               int limit = 20000);

/// Returns the replacement for `match`. With SearchOption::Regex, `$1` to `$9` and `$&` insert
/// captures, and `\n`, `\t`, `$$` and `\\` are escapes.
QString replacementFor(const QRegularExpressionMatch &match, const QString &replacement,
                       SearchOptions options);

} // namespace millrace::ui

// Inside the namespace, these would hide Qt's own operators, as in Qt::CTRL | Qt::Key_Return.
Q_DECLARE_OPERATORS_FOR_FLAGS(millrace::ui::SearchOptions)
