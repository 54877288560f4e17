// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// A condition on all values of a field. A Rule Builder or Destination Set Filter stores it as a
/// self-contained expression in its Field, which it compares with `true`. Reentrant.

#include "engine/authoring/mapping/table.h"

namespace millrace::authoring::mapping {

/// Compares the values of a field, like a Rule Builder.
struct FieldTest
{
    Path field; ///< A part without an index stands for all items.
    QByteArray condition = "EXISTS"; ///< As a Rule Builder names it.
    QStringList values = {}; ///< JavaScript expressions.
    Quantifier quantifier = Quantifier::Any;

    /// Returns the test of `field` that `comparison` describes.
    static FieldTest of(const Path &field, const WrittenComparison &comparison);
    /// Returns the test in the words of a label, without a field or a quantifier.
    WrittenComparison comparison() const;
    /// Returns WrittenComparison::usualQuantifier() for this condition.
    Quantifier usualQuantifier() const;
    /// Returns whether it compares with constants that have no parts and need no escaping. Only
    /// the first text of an HL7 value can then decide.
    bool comparesPlainCodes() const;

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
    Meaning meaning = Meaning::Current;

    /// Returns the name of `field` as the table and the search have it.
    QString nameOf(const Path &field) const;
    /// Returns the nearest rule of the Current meaning: it names the parts that this one reads.
    FieldRule updated() const;
    /// Returns updated() in the words of a label.
    WrittenCondition written() const;
    /// Returns the label of written(), followed by remark().
    QString label() const;
    /// Returns in parentheses how a rule of the Former meaning still differs from updated().
    QString remark() const;
};

/// Returns the expression for `rule`, which also runs on OIE.
QString fieldRuleCode(const FieldRule &rule);
/// Returns the rule for which fieldRuleCode() gives `code`, apart from white space.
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
