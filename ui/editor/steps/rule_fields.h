// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Lets a Rule Builder or Destination Set Filter name a field as a row of a table does. It stores
/// ordinary E4X to compare a component of an HL7 header with codes, and otherwise a FieldRule.
/// Reentrant.

#include "engine/authoring/mapping/field_rule.h"
#include "ui/common/document/step_edits.h"
#include "ui/editor/steps/field_drag.h"

#include <functional>
#include <set>

namespace millrace::ui {

/// Returns a field such as "AIL-3.1", or a segment. Without an index, that
/// is the first item. Returns nothing if `notation` is anything else.
std::optional<FieldDrag> hl7RuleField(const QString &notation);

/// Returns the HL7 field that `expression` names, without the indexes of first items, or the label
/// of a FieldRule. Returns an empty string for anything else.
QString hl7RuleNotation(const QString &expression);

/// Returns the code for the label `text`, which is that of `rule` after a change. Returns an empty
/// string if it is no condition.
QString withRuleLabel(const mapping::FieldRule &rule, const QString &text);

/// The surroundings of a rule or step. Its pointers lead into the document.
struct RuleContext
{
    mapping::Table formats;
    std::vector<mapping::Path> fields = {}; ///< Those of the sample.
    std::vector<const PropertyTree *> iterators = {};
    /// Returns the sample's field at a path. It is needed only inside Iterators.
    std::function<FieldDrag(const mapping::Path &)> fieldAt = {};
    /// The preceding rules that are joined to this one by AND and accept any item, nearest first.
    std::vector<mapping::FieldRule> earlier = {};
};
/// Returns the context of the step at `path`, which need not exist yet, without a sample.
RuleContext ruleContextAt(const PropertyTree &document, const StepList &list, const StepPath &path);

/// The rows of the rules that test the same item as an earlier rule, and so repeat its condition.
using RuleFollowers = std::set<int>;

/// What the user has chosen for a rule. It outlasts the moments in which the Field is incomplete.
struct RuleChoices
{
    std::optional<bool> testsSameItem = {};
    RuleFollowers followers = {}; ///< Those that have followed this rule since the edit began.
};
RuleChoices ruleChoicesOf(const PropertyTree &step, const RuleContext &context);

/// Returns how the text of a rule's condition is read.
ConditionSyntax ruleSyntaxIn(const RuleContext &context);
/// Returns whether `name` is a field or segment that a rule can test.
bool isTestable(const QString &name, const RuleContext &context);
/// Returns whether `name` is a field that stands for all items of a list.
bool standsForSeveral(const QString &name, const RuleContext &context);

/// Returns `step` as its form shows it, with the label of its condition instead of the code. Where
/// they apply, it also has the elements `sameItem`, `sharedItem` with the name of that item,
/// `fieldName` if the Field is not JavaScript, and `fieldProblem` if it is a refused condition.
PropertyTree shownRule(PropertyTree step, const RuleContext &context);
/// Returns the step for `edited`, a changed result of shownRule() for `before`, and notes in
/// `choices` what that change chooses. Its Field is a whole condition, or else a field
/// or JavaScript that its Condition and Values test. The code of a condition
/// that has not changed stays.
PropertyTree storedRule(PropertyTree edited, const PropertyTree &before, const RuleContext &context,
                        RuleChoices &choices);
/// Replaces the step at `path`. Later rules that test the same item follow its condition.
void replaceRule(PropertyTree &document, const StepList &list, const StepPath &path,
                 const PropertyTree &step, RuleChoices &choices);
/// Like setRuleJoin() and removeSteps(). A rule keeps no condition of one that it no longer
/// follows.
void joinRule(PropertyTree &document, const StepList &list, const StepPath &path, RuleJoin join);
void removeRules(PropertyTree &document, const StepList &list, const std::vector<StepPath> &paths);

/// Returns the text for the Field of a rule that tests all values of a dragged field, or an empty
/// string if it has no name.
QString ruleNameOf(const FieldDrag &field, const mapping::Format &format);
/// Returns the Rule Builder for a dragged field. A code is compared with the dragged value.
PropertyTree ruleForField(const FieldDrag &field, RuleContext context);

/// Returns the name of the HL7 field that a guarded `expression` reads, or else `expression`.
QString shownExpression(const QString &expression);
/// Returns the JavaScript for one value of the HL7 field that is `typed`, or else `typed`.
QString storedExpression(const QString &typed, const RuleContext &context);

/// Returns whether `step`, a result of shownRule(), compares one HL7 component with a text such as
/// 'ADT^A01'.
bool comparesComponentWithField(const PropertyTree &step);

} // namespace millrace::ui
