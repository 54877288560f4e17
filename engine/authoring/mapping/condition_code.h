// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The JavaScript that tests a condition, in Millrace and in OIE. A rule has it in its Field, and
/// a table in its first step, so that both give a condition the same meaning. Reentrant.
///
/// It must agree with FieldCondition, which evaluates the same conditions in a search.

#include "engine/authoring/mapping/script_text.h"
#include "engine/authoring/mapping/table.h"
#include "engine/base/result.h"

namespace millrace::authoring::mapping {

/// Where the code runs.
enum class CodeHost { Rule, Table };

/// A test, as the code has it.
struct TestCode
{
    Quantifier quantifier = Quantifier::Any;
    QString name; ///< The operator, as in a label: "is", "is not empty", ">" and so on.
    QStringList operands = {}; ///< JavaScript expressions. None stand for the empty text.
    size_t up = 0; ///< Only in a selection, like `key`. See Qualifier.
    Path key = {};
    LetterCase letterCase = LetterCase::Respected;

    /// Returns the test that `name` stands for.
    ConditionTest test() const;
};

/// Returns the declarations of these functions, for messages of `format`:
///
/// - `valuesOf(node, path, where)` returns the texts at `path` in the items that the optional list
///   `where` selects. U+FDD1 and U+FDD2 separate the components and subcomponents in a text.
/// - `holds(values, test)` returns whether those texts pass a test.
///
/// With `tests`, they can only run the first of those, and the others as its selections.
QString conditionFunctions(const Format &format, CodeHost host,
                           const std::vector<TestCode> &tests = {});

/// Returns the test with these constant values.
TestCode constantTest(Quantifier quantifier, ConditionTest test, const QStringList &values,
                      LetterCase letterCase = LetterCase::Respected);
/// Fails with Invalid, saying what to type instead, if a constant of `test` is a pattern that OIE
/// would read differently than a search does, or a bound that is neither a number nor a date.
Result<void> checkTest(const TestCode &test);

/// Returns the argument of `holds()`.
QString testCode(const TestCode &test);
/// Returns the last argument of `valuesOf()` for a test of `field`, with the comma before it.
/// Returns an empty string without `selections`, which must be in order, the outermost first.
QString selectionsCode(const Path &field, const std::vector<TestCode> &selections);

/// Returns the number of keys that the last `up` parts of `field` have in a script.
qsizetype scriptKeyCount(const Path &field, size_t up);

/// Returns the text of `expression` if that is a string literal.
std::optional<QString> constantIn(const QString &expression);

} // namespace millrace::authoring::mapping
