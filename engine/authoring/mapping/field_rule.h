// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// A condition on all values of a field. A Rule Builder or Destination Set Filter stores it as a
/// self-contained expression in its Field, which it compares with `true`. A comment in that code
/// has the rule as data. Reentrant.

#include "engine/authoring/mapping/table.h"
#include "engine/base/result.h"

namespace millrace::authoring::mapping {

/// Compares the values of a field.
struct FieldTest
{
    Path field; ///< A part without an index stands for all items.
    ConditionTest test = ConditionTest::NoneOf;
    QStringList values = {}; ///< JavaScript expressions. None stand for the empty text.
    Quantifier quantifier = Quantifier::Any;
    LetterCase letterCase = LetterCase::Respected;

    /// Returns the test of `field` that `comparison` describes.
    static FieldTest of(const Path &field, const WrittenComparison &comparison);
    /// Returns the test of `field` with the Condition and Values of `step`, which is a Rule Builder
    /// or Destination Set Filter.
    static FieldTest ofBuilder(const Path &field, const PropertyTree &step);
    /// Returns the Condition of such a step, or an empty string if it has none for this test.
    QByteArray builderCondition() const;
    /// Returns the test in the words of a label, without a field or a quantifier.
    WrittenComparison comparison() const;
    /// Returns WrittenComparison::usualQuantifier() for this condition.
    Quantifier usualQuantifier() const;
    /// Returns whether it compares with constants that have no parts and need no escaping. Only
    /// the first text of an HL7 value can then decide.
    bool comparesPlainCodes() const;
    /// Returns the test that does what this one would to the first text of an HL7 value, without
    /// unescaping. That is what plain E4X compares.
    FieldTest onEscapedFirstText() const;
    /// Fails like checkTest().
    Result<void> check() const;

    bool operator==(const FieldTest &) const = default;
};

/// What a rule tests.
struct FieldRule
{
    Format format = {}; ///< Only its kind, origin and header row matter.
    FieldTest test = {};
    /// Each selects items of the innermost list that its field shares with that of `test`. The
    /// outermost comes first.
    std::vector<FieldTest> where = {};
    bool expectsSeveral = true; ///< Otherwise, its text leaves the quantifier out.

    /// Returns the name of `field` as the table and the search have it.
    QString nameOf(const Path &field) const;
    /// Returns the rule in the words of a label.
    WrittenCondition written() const;
    QString label() const;

    bool operator==(const FieldRule &) const = default;
};

/// Returns the expression for `rule`, which also runs on OIE.
QString fieldRuleCode(const FieldRule &rule);
/// Returns the rule whose code this is, also that of an earlier version. Returns nothing if the
/// code was edited, apart from its white space.
std::optional<FieldRule> readFieldRule(const QString &code);

/// Stores `rule` in the Field, Condition and Values of `step`.
void setFieldRule(PropertyTree &step, const FieldRule &rule);
/// Returns what setFieldRule() has stored, or nothing if `step` is different.
std::optional<FieldRule> fieldRuleOf(const PropertyTree &step);

/// Returns the Values of a Rule Builder or Destination Set Filter.
QStringList comparedValuesOf(const PropertyTree &step);
void setComparedValues(PropertyTree &step, const QStringList &values);

/// Returns what a rule stores for a text that was refused. It is a syntax error, so that the
/// channel cannot be deployed with a guess.
QString refusedCode(const QString &typed);
/// The reverse. Returns any other `code` as it is.
QString refusedText(const QString &code);

/// Unescapes the constants among those Values, for a rule that compares escaped HL7 text.
QStringList withoutHl7Escapes(QStringList values);

/// Returns what one of those Values is: a text, a variable, or else any other JavaScript.
ComparedValue comparedValueIn(const QString &expression);
/// The reverse.
QString comparedValueCode(const ComparedValue &value);

} // namespace millrace::authoring::mapping
