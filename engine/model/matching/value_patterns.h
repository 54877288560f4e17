// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Turns the comparison of a search into the regular expression that a value must match, and
/// converts between wildcards and such expressions. Thread-safe.

#include "engine/model/matching/condition_text.h"
#include "engine/model/matching/field_search.h"

namespace millrace {

/// Whether a delimiter in a value also matches its escape sequence, as `&` does `\T\`.
enum class Hl7Escapes { Differ, Match };

/// What the values of a comparison match, without its negation.
struct ValuePattern
{
    QString pattern; ///< For compileSearchPattern().
    /// Has one entry for each value, unless one of them has no text that a match must contain.
    std::vector<ListedValue> listed = {};
    /// Set if the pattern means exactly this text, with `*` as a wildcard and in any case.
    std::optional<QString> wildcards = {};
};

/// Fails with Invalid if a value is no regular expression, or no bound of an order.
Result<ValuePattern> valuePatternOf(const WrittenComparison &comparison, Hl7Escapes escapes);
/// Returns patternOfList(). Fails with Invalid if that is too long to be compiled.
Result<QString> checkedPatternOfList(const std::vector<ListedValue> &values);
/// Returns the pattern that matches `text` literally.
QString literalPattern(const QString &text, Hl7Escapes escapes);
/// If a value of `is` or `is not` has a `*`, changes `comparison` into one that says the same
/// without wildcards: `starts with`, `ends with` or `matches`.
void replaceWildcards(WrittenComparison &comparison);

/// Returns whether the values at `path` are compared without the spaces around them.
bool ignoresPadding(const FieldSelector &path);
/// Returns how a search reads the text of a condition on a field.
ConditionSyntax searchConditionSyntax();

} // namespace millrace
