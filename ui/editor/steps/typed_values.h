// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Reads the values that the user types into rules and into the conditions of a mapping table.
/// Reentrant.

#include "engine/authoring/mapping/table.h"
#include "engine/base/result.h"

#include <QStringList>

#include <optional>

namespace millrace::ui {

/// Returns the text between single or double quotation marks, if that is all of `text`.
std::optional<QString> unquotedConstant(const QString &text);
/// Returns the name in `${name}` or `$('name')`, if that is all of `text`.
std::optional<QString> variableIn(const QString &text);

/// Splits `text` at each `separator` that is not between quotation marks, and trims the pieces.
QStringList splitOutsideQuotes(const QString &text, const QString &separator);

/// The parts of a condition such as `any OBX-8 is H, HH`.
struct TypedComparison
{
    std::optional<authoring::mapping::Quantifier> quantifier;
    QString field;
    QByteArray condition; ///< As a Rule Builder names it.
    QString values;

    /// Returns a text that splitComparison() reads.
    QString text() const;
};
/// Returns nothing unless `text` has a field and an operator.
std::optional<TypedComparison> splitComparison(const QString &text);

/// Reads a list such as `A01, "Doe, Jane"`. Fails with Invalid if it has a variable or JavaScript.
Result<QStringList> readValues(const QString &typed);
/// Like readValues(), but also fails if there are several.
Result<QString> readOneValue(const QString &typed);
/// Returns the text from which readValues() reads `value`.
QString shownValue(const QString &value);

/// Returns the JavaScript that a rule stores for each value in `typed`. Besides the texts of
/// readValues(), a rule can have variables and expressions. `field` is the JavaScript that it
/// tests, or empty if it tests a field by its name.
QStringList ruleValues(const QString &typed, const QString &field);
/// Returns a text for which ruleValues() gives the equivalent of `expression`.
QString shownRuleValue(const QString &expression);

} // namespace millrace::ui
