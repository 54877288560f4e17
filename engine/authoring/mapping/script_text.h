// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Writes and reads the JavaScript literals in rules and in the steps of a table. Reentrant.

#include <QStringList>

#include <optional>

namespace millrace::authoring::mapping {

/// Returns `text` as a string literal on one line.
QString literal(const QString &text);

/// Returns the literals of `texts`, with commas between them.
QString literals(const QStringList &texts);

/// Returns the plain path in an expression that was written for a dragged field, without what
/// guards it against missing items, subcomponents and namespaces.
QString withoutGuards(QString expression);

/// Reads a text from left to right. A function that finds something else than it expects consumes
/// nothing.
class TextCursor
{
public:
    explicit TextCursor(QString text) : m_rest(std::move(text)) {}

    const QString &rest() const { return m_rest; }
    /// Consumes `text` at the start.
    bool skip(QStringView text);
    /// Consumes `text` at the end.
    bool skipLast(QStringView text);
    /// Returns the value of a string literal.
    std::optional<QString> string();
    /// Returns an identifier or a number, or else an empty string.
    QString word();
    /// Returns the values of consecutive string literals, whatever brackets and commas they are in.
    QStringList strings();

private:
    QString m_rest;
};

} // namespace millrace::authoring::mapping
