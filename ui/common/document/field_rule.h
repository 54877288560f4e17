// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// A condition on all values of a field. A Rule Builder or Destination Set Filter stores it as a
/// self-contained expression in its Field, which it compares with `true`. Reentrant.

#include "engine/authoring/mapping/table.h"

namespace millrace::ui {

/// Compares the values of a field, like a Rule Builder.
struct FieldTest
{
    authoring::mapping::Path field; ///< A part without an index stands for all items.
    QByteArray condition = "EXISTS"; ///< As a Rule Builder names it.
    QStringList values = {}; ///< JavaScript expressions.
    authoring::mapping::Quantifier quantifier = authoring::mapping::Quantifier::Any;

    /// Returns mapping::usualQuantifier() for this condition.
    authoring::mapping::Quantifier usualQuantifier() const;
    bool operator==(const FieldTest &) const = default;
};

/// What a rule tests.
struct FieldRule
{
    authoring::mapping::Format format; ///< Only its kind, origin and header row matter.
    FieldTest test;
    /// Each selects items of the innermost list that its field shares with that of `test`.
    std::vector<FieldTest> where = {};
    bool expectsSeveral = true; ///< Otherwise, its text leaves the quantifier out.

    /// Returns the name of `field` as the table and the search have it.
    QString nameOf(const authoring::mapping::Path &field) const;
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

} // namespace millrace::ui
