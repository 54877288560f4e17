// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The JavaScript that tests a condition, in Millrace and in OIE. A rule has it in its Field, and
/// a table in its first step, so that both give a condition the same meaning. Reentrant.
///
/// Saved rules are recognized by this code. A change to it needs the old text as a further form.

#include "engine/authoring/mapping/script_text.h"
#include "engine/authoring/mapping/table.h"

namespace millrace::authoring::mapping {

/// Where the code runs.
enum class CodeHost { Rule, Table };

/// Returns the declarations of these functions, for messages of `format`:
///
/// - `valuesOf(node, path, where)` returns the texts at `path` in the items that the optional list
///   `where` selects. U+FDD1 and U+FDD2 separate the components and subcomponents in a text.
/// - `holds(values, test)` returns whether those texts pass a test.
QString conditionFunctions(const Format &format, CodeHost host);

/// A test, as the code has it.
struct TestCode
{
    Quantifier quantifier = Quantifier::Any;
    QString name; ///< The operator, as in a label: "is", "is not empty" and so on.
    QStringList operands = {}; ///< JavaScript expressions. None stand for the empty text.
    size_t up = 0; ///< Only in a selection, like `key`. See Qualifier.
    Path key = {};
};

/// Returns the test with these constant values.
TestCode constantTest(Quantifier quantifier, ConditionTest test, const QStringList &values);
/// The reverse, which also takes over the place of a selection.
Qualifier qualifierOf(const TestCode &test);

/// Returns the argument of `holds()`.
QString testCode(const TestCode &test);
/// Returns the last argument of `valuesOf()` for a test of `field`, with the comma before it.
/// Returns an empty string without `selections`, which must be in order, the outermost first.
QString selectionsCode(const Path &field, const std::vector<TestCode> &selections);

/// These read the same. They only guess, so write the result again and compare the two.
TestCode readTestCode(TextCursor &text);
std::vector<TestCode> readSelectionsCode(TextCursor &text, const Path &field);
/// Reads keys such as `'OBX', 0, 'OBX.5'` and the bracket after them.
Path readPathKeys(TextCursor &text);

/// Returns the text of `expression` if that is a string literal.
std::optional<QString> constantIn(const QString &expression);

} // namespace millrace::authoring::mapping
