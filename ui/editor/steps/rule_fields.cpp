// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/steps/rule_fields.h"

#include "engine/authoring/hl7_names.h"
#include "engine/authoring/mapping/conditions.h"
#include "engine/authoring/mapping/script_text.h"
#include "engine/base/literals.h"
#include "engine/model/matching/field_search.h"
#include "ui/common/document/step_text.h"
#include "ui/editor/steps/mapping_table/row_text.h"
#include "ui/editor/steps/typed_values.h"

#include <QRegularExpression>

#include <algorithm>

namespace millrace::ui {

namespace {

using mapping::FieldRule;
using mapping::fieldRuleOf;
using mapping::FieldTest;

bool isHl7Rule(const FieldRule &rule)
{
    return rule.format.kind == mapping::Format::Kind::Hl7;
}

// Returns an empty path unless `notation` names a segment or a part of one.
mapping::Path hl7RulePath(const QString &notation)
{
    // A script knows no groups, and a name in lower case is a variable.
    const Result<mapping::Path> path = readField(
        notation, {{mapping::Format::Kind::Hl7}, {}, {}, mapping::PathPart::single});
    if (!path || notation.contains(u'/') || notation != notation.toUpper())
        return {};
    const QString segment = path->front().name;
    if (!segment.startsWith(u'Z') && !Hl7Names::isStandardSegment(segment))
        return {};
    return *path;
}

// Returns the plain E4X for the first text at `path`.
FieldDrag hl7FieldAt(mapping::Path path)
{
    // The code for a component reads its first subcomponent.
    path = firstTextOf(path, mapping::Format::Kind::Hl7);
    if (path.size() == 4 && path.back().name.endsWith(u".1"))
        path.pop_back();

    // Without an index, a sender that repeats something would make the rule compare XML.
    FieldDrag field;
    field.path = u"msg"_s;
    field.isFirstSubcomponent = path.size() == 3;
    for (size_t at = 0; at < path.size(); ++at) {
        field.path += u"['%1']"_s.arg(path[at].name);
        if (at < 2)
            field.path += u"[%1]"_s.arg(std::max(path[at].index, 0));
    }
    return field;
}

bool hasNamesOf(const mapping::Path &known, const mapping::Path &path, size_t count)
{
    return known.size() >= count
        && std::equal(path.begin(), path.begin() + qsizetype(count), known.begin(),
                      [](const auto &one, const auto &other) { return one.name == other.name; });
}

// Outside HL7, only the sample tells a field from a variable, unless the path has its root.
mapping::Path rulePath(const QString &typed, const RuleContext &context)
{
    const mapping::Format &format = context.formats.inbound;
    if (format.kind == mapping::Format::Kind::Hl7)
        return hl7RulePath(isFieldName(typed) && typed.contains(u'-') ? typed.toUpper() : typed);

    const Result<mapping::Path> path = readTestedField(typed, {format, context.fields});
    if (!path)
        return {};
    const bool hasRoot = typed.startsWith(u'$') || typed.startsWith(u"/*/");
    const bool isKnown = (hasRoot && FieldSelector::parse(typed))
        || std::ranges::any_of(context.fields, [&path](const mapping::Path &known) {
                             return hasNamesOf(known, *path, path->size());
                         });
    if (!isKnown)
        return {};

    // The items of a JSON array without a name get an index even if none was typed.
    mapping::Path field = *path;
    if (!typed.contains(u'['))
        std::erase_if(field, [](const mapping::PathPart &part) { return part.name.isEmpty(); });
    return field;
}

bool isList(const mapping::Path &field, size_t at, const RuleContext &context)
{
    switch (context.formats.inbound.kind) {
    case mapping::Format::Kind::Hl7: return mapping::mayRepeatInHl7(field[at]);
    case mapping::Format::Kind::Csv:
        return at == 0 && context.formats.arrival == mapping::Arrival::Whole;
    default: break;
    }
    return field[at].index >= 0
        || std::ranges::any_of(context.fields, [&](const mapping::Path &known) {
               return hasNamesOf(known, field, at + 1) && known[at].index >= 0;
           });
}

// Returns the positions from `first` on at which `field` stands for all items of a list.
std::vector<size_t> openLists(const mapping::Path &field, const RuleContext &context,
                              size_t first = 0)
{
    std::vector<size_t> lists;
    for (size_t at = first; at < field.size(); ++at) {
        if (field[at].index < 0 && isList(field, at, context))
            lists.push_back(at);
    }
    return lists;
}

size_t sharedParts(const mapping::Path &one, const mapping::Path &other)
{
    return size_t(std::ranges::mismatch(one, other).in1 - one.begin());
}

// Puts the selections into the items of the rule's field, and into the order of their code.
void alignSelections(FieldRule &rule)
{
    const mapping::Path &field = rule.test.field;
    for (FieldTest &key : rule.where) {
        for (size_t at = 0; at < key.field.size() && hasNamesOf(field, key.field, at + 1); ++at) {
            if (key.field[at].index < 0)
                key.field[at].index = field[at].index;
        }
    }
    std::ranges::stable_sort(rule.where, {}, [&](const FieldTest &key) {
        return selectedLength(field, key.field, rule.format);
    });
}

// What the Field of a rule says.
struct TypedRule
{
    FieldRule rule;
    bool hasTest = false; // Whether it is a whole condition, and not only a field.
};

// Returns whether the text before the operator or `where` is the name of a field.
bool beginsWithField(const QString &typed, const RuleContext &context)
{
    const QString head = splitOutsideQuotes(typed, u" where "_s).front();
    const Result<WrittenCondition> condition = parseCondition(
        head, {ruleSyntaxIn(context).isField, ConditionSyntax::Values::AlwaysTexts});
    static const QRegularExpression ordering(uR"(\s*[<>].*)"_s);
    return !rulePath(QString(head).remove(ordering), context).empty()
        || (condition && !rulePath(condition->comparison.field, context).empty());
}

// Reads a field with its selections, or a whole condition. Fails with NotFound if `typed` is
// JavaScript, and with Invalid if it is a condition that cannot be accepted.
Result<TypedRule> readTypedRule(const QString &typed, const RuleContext &context)
{
    if (!beginsWithField(typed, context))
        return Error{ErrorCode::NotFound, {}};

    const QStringList parts = splitOutsideQuotes(typed, u" where "_s);
    TypedRule read{{context.formats.inbound, {rulePath(parts.front(), context)}}};
    FieldRule &rule = read.rule;
    WrittenCondition written;
    if (rule.test.field.empty()) {
        ASSIGN_OR_RETURN(written, parseCondition(typed, ruleSyntaxIn(context)));
        rule.test = FieldTest::of(rulePath(written.comparison.field, context), written.comparison);
        read.hasTest = true;
    } else if (parts.size() > 1) {
        ASSIGN_OR_RETURN(written.where,
                         parseSelections(parts.mid(1).join(u" where "_s), ruleSyntaxIn(context)));
    }

    for (const WrittenComparison &selection : written.where) {
        const mapping::Path key = rulePath(selection.field, context);
        // The rule cannot tell which segment of another name belongs to its own.
        if (key.empty() || (isHl7Rule(rule) && !hasNamesOf(key, rule.test.field, 1)))
            return notInSameItem();
        rule.where.push_back(FieldTest::of(key, selection));
    }
    RETURN_IF_ERROR(rule.test.check());
    for (const FieldTest &key : rule.where)
        RETURN_IF_ERROR(key.check());
    alignSelections(rule);
    rule.expectsSeveral = !openLists(rule.test.field, context).empty();
    return read;
}

// Also reads the guarded code for one HL7 value.
std::optional<FieldRule> ruleOfStep(const PropertyTree &step, const RuleContext &context)
{
    if (std::optional<FieldRule> rule = fieldRuleOf(step))
        return rule;

    const QString code = step.string("field");
    const QString name = shownExpression(code);
    const mapping::Path field = name == code ? mapping::Path() : hl7RulePath(name);
    if (field.empty() || !context.iterators.empty() || !openLists(field, context).empty()
        || context.formats.inbound.kind != mapping::Format::Kind::Hl7)
        return std::nullopt;
    return FieldRule{
        context.formats.inbound, FieldTest::ofBuilder(field, step).onEscapedFirstText(), {}, false};
}

// What makes a rule test the item that an earlier rule has found.
struct SameItem
{
    QString name;
    std::vector<FieldTest> where;
    bool isSameField;
};

std::optional<SameItem> sameItemFor(const FieldRule &rule, const RuleContext &context)
{
    const mapping::Path &field = rule.test.field;
    for (const FieldRule &earlier : context.earlier) {
        size_t length = sharedParts(field, earlier.test.field);
        while (isHl7Rule(rule) && length > 0
               && (field[length - 1].index >= 0 || !mapping::mayRepeatInHl7(field[length - 1])))
            --length;
        if (length == 0 || !rule.expectsSeveral)
            continue;

        FieldRule selected{rule.format, rule.test, earlier.where};
        FieldTest &own = selected.where.emplace_back(earlier.test);
        if (isHl7Rule(rule) && openLists(own.field, {{rule.format, {}}}, length).empty())
            own.quantifier = own.usualQuantifier();
        alignSelections(selected);
        return SameItem{rule.nameOf(firstParts(field, length)), selected.where,
                        firstTextOf(field, rule.format.kind)
                            == firstTextOf(earlier.test.field, rule.format.kind)};
    }
    return std::nullopt;
}

bool testsSameItem(const FieldRule &rule, const SameItem &same)
{
    return std::ranges::all_of(same.where, [&rule](const FieldTest &key) {
        return std::ranges::count(rule.where, key) > 0;
    });
}

void removeSelections(FieldRule &rule, const SameItem &same)
{
    std::erase_if(rule.where, [&same](const FieldTest &key) {
        return std::ranges::count(same.where, key) > 0;
    });
}

void addSelections(FieldRule &rule, const SameItem &same)
{
    removeSelections(rule, same);
    rule.where.insert(rule.where.begin(), same.where.begin(), same.where.end());
    alignSelections(rule);
}

// Gives `step` the Condition and Values of `test`, if a Rule Builder has that condition.
void setBuilderTest(PropertyTree &step, const FieldTest &test)
{
    if (const QByteArray condition = test.builderCondition(); !condition.isEmpty())
        step.set("condition", condition);
    mapping::setComparedValues(step, test.values);
}

// Returns the rule that the Field of `edited` says, alone or with its Condition and Values.
FieldRule ruleOfTypedField(const TypedRule &typed, const PropertyTree &edited,
                           const std::optional<FieldRule> &before)
{
    FieldRule rule = typed.rule;
    if (!typed.hasTest) {
        rule.test = FieldTest::ofBuilder(rule.test.field, edited);
        // The earlier Field may have been a Boolean, but a named field gives text.
        for (QString &value : rule.test.values) {
            if (value.trimmed() == u"true" || value.trimmed() == u"false")
                value = mapping::literal(value.trimmed());
        }
    }
    // The sample may have only one item of what the rule was written for.
    if (before && before->test.field == rule.test.field)
        rule.expectsSeveral |= before->expectsSeveral;
    return rule;
}

// Inside an Iterator, a field means the current item.
QString expressionInIterators(const QString &typed, const RuleContext &context)
{
    if (context.formats.inbound.kind == mapping::Format::Kind::Hl7)
        return storedExpression(typed, context);
    const Result<mapping::Path> path = readField(typed, {context.formats.inbound, context.fields});
    if (!path || !context.fieldAt || std::ranges::count(context.fields, *path) == 0)
        return typed;
    return ruleExpressionIn(context.fieldAt(*path), context.iterators);
}

// Returns `step` with the Field, Condition and Values of `other`.
PropertyTree withConditionOf(const PropertyTree &other, PropertyTree step)
{
    for (const char *name : {"field", "condition"}) {
        if (other.child(name))
            step.set(name, other.value(name));
    }
    mapping::setComparedValues(step, mapping::comparedValuesOf(other));
    return step;
}

// Gives each rule that means what one in `before` did the code of that one again, which can be from
// an earlier version.
void keepSavedCode(PropertyTree &document, const StepList &list, const PropertyTree &before)
{
    std::vector<std::pair<FieldRule, const PropertyTree *>> saved;
    for (int row = 0; const PropertyTree *step = stepElement(before, list, {row}); ++row) {
        if (const std::optional<FieldRule> rule = fieldRuleOf(*step))
            saved.emplace_back(*rule, step);
    }
    for (int row = 0; PropertyTree *step = stepElement(document, list, {row}); ++row) {
        const std::optional<FieldRule> rule = fieldRuleOf(*step);
        const auto isSame = [&rule](const auto &each) { return each.first == rule; };
        const auto isUnchanged = [step](const auto &each) {
            return each.second->value("field") == step->value("field");
        };
        if (const auto same = std::ranges::find_if(saved, isSame);
            same != saved.end() && std::ranges::none_of(saved, isUnchanged))
            step->set("field", same->second->value("field"));
    }
}

// Takes the conditions of earlier rules out of the rules from row `first` on.
RuleFollowers detachFollowers(PropertyTree &document, const StepList &list, int first)
{
    // The last comes first, because each has the selections of those before it.
    int end = first;
    while (list.part == StepPart::Filter && stepElement(document, list, {end}))
        ++end;

    RuleFollowers followers;
    for (int row = end - 1; row >= first; --row) {
        std::optional<FieldRule> rule = fieldRuleOf(*stepElement(document, list, {row}));
        const auto same = rule ? sameItemFor(*rule, ruleContextAt(document, list, {row}))
                               : std::nullopt;
        if (same && testsSameItem(*rule, *same)) {
            removeSelections(*rule, *same);
            setFieldRule(*stepElement(document, list, {row}), *rule);
            followers.insert(row);
        }
    }
    return followers;
}

void attachFollowers(PropertyTree &document, const StepList &list, const RuleFollowers &followers)
{
    for (const int row : followers) {
        PropertyTree *step = stepElement(document, list, {row});
        std::optional<FieldRule> rule = step ? fieldRuleOf(*step) : std::nullopt;
        if (!rule)
            continue;

        if (const auto same = sameItemFor(*rule, ruleContextAt(document, list, {row}))) {
            addSelections(*rule, *same);
            setFieldRule(*step, *rule);
        }
    }
}

} // namespace

ConditionSyntax ruleSyntaxIn(const RuleContext &context)
{
    // A segment alone can be tested, but as a value it is a text such as "ROL".
    const auto isField = [context](const QString &text) {
        const size_t shortest = context.formats.inbound.kind == mapping::Format::Kind::Hl7 ? 2 : 1;
        return rulePath(text, context).size() >= shortest;
    };
    return {isField, ConditionSyntax::Values::TextsAndScripts};
}

bool isTestable(const QString &name, const RuleContext &context)
{
    return !rulePath(name, context).empty();
}

bool standsForSeveral(const QString &name, const RuleContext &context)
{
    return !openLists(rulePath(name, context), context).empty();
}

std::optional<FieldDrag> hl7RuleField(const QString &notation)
{
    const mapping::Path path = hl7RulePath(notation);
    return path.empty() ? std::nullopt : std::optional(hl7FieldAt(path));
}

QString hl7RuleNotation(const QString &expression)
{
    static const QRegularExpression field(uR"(^[A-Z][A-Z0-9]{2}(\[\w+\])?-\d+(\[\w+\])?[\d.]*$)"_s);
    if (const std::optional<FieldRule> rule = mapping::readFieldRule(expression))
        return conditionLabel(rule->written());
    QString label = fieldLabel(expression);
    return label.contains(field) && label != expression.trimmed() ? label.remove(u"[1]"_s)
                                                                  : QString();
}

QString withRuleLabel(const FieldRule &rule, const QString &text)
{
    // Without a sample, only the rule itself tells which columns there are and what repeats.
    RuleContext context{{rule.format, {}}, {rule.test.field}};
    for (const FieldTest &key : rule.where)
        context.fields.push_back(key.field);
    Result<TypedRule> changed = readTypedRule(text, context);
    if (!changed || !changed->hasTest)
        return {};
    if (!isHl7Rule(rule))
        changed->rule.expectsSeveral = rule.expectsSeveral;
    return fieldRuleCode(changed->rule);
}

RuleContext ruleContextAt(const PropertyTree &document, const StepList &list, const StepPath &path)
{
    RuleContext context{formatsOf(document, list), {}, enclosingIterators(document, list, path)};
    if (list.part != StepPart::Filter || path.size() != 1)
        return context;

    const PropertyTree *later = stepElement(document, list, path);
    for (int row = path.front() - 1; row >= 0; --row) {
        const PropertyTree *step = stepElement(document, list, {row});
        if (!step || (later && later->trimmed("operator") == u"OR"))
            break;
        if (!step->flag("enabled", true))
            continue;
        later = step;
        // What holds for every item also holds for the same one.
        const std::optional<FieldRule> rule = fieldRuleOf(*step);
        if (rule && rule->expectsSeveral && rule->test.quantifier == Quantifier::Any)
            context.earlier.push_back(*rule);
    }
    return context;
}

RuleChoices ruleChoicesOf(const PropertyTree &step, const RuleContext &context)
{
    RuleChoices choices;
    const std::optional<FieldRule> rule = fieldRuleOf(step);
    if (const auto same = rule ? sameItemFor(*rule, context) : std::nullopt)
        choices.testsSameItem = testsSameItem(*rule, *same);
    return choices;
}

PropertyTree shownRule(PropertyTree step, const RuleContext &context)
{
    std::optional<FieldRule> rule = ruleOfStep(step, context);
    if (!rule) {
        if (const QString code = step.string("field"); shownExpression(code) != code) {
            step.set("field", shownExpression(code).toUtf8());
            step.set("fieldName", step.value("field"));
        } else if (const Result<TypedRule> typed = readTypedRule(refusedText(code), context);
                   !typed && typed.error().code == ErrorCode::Invalid) {
            step.set("field", refusedText(code).toUtf8());
            step.set("fieldProblem", typed.error().message.toUtf8());
        } else if (refusedText(code) != code) {
            step.set("field", refusedText(code).toUtf8());
            step.set("fieldProblem", "The condition needs a field, an operator and a value.");
        }
        return step;
    }

    if (const std::optional<SameItem> same = sameItemFor(*rule, context)) {
        const bool isSame = testsSameItem(*rule, *same);
        step.set("sameItem", isSame ? "true" : "false");
        step.set("sharedItem", same->name.toUtf8());
        if (isSame)
            removeSelections(*rule, *same);
    }
    step.set("field", rule->label().toUtf8());
    step.set("fieldName", rule->written().comparison.field.toUtf8());
    setBuilderTest(step, rule->test);
    return step;
}

PropertyTree storedRule(PropertyTree edited, const PropertyTree &before, const RuleContext &context,
                        RuleChoices &choices)
{
    const PropertyTree shown = shownRule(before, context);
    const bool keepsItem = edited.value("sameItem") == shown.value("sameItem");
    if (!keepsItem)
        choices.testsSameItem = edited.value("sameItem") == "true";
    std::erase_if(edited.children, [](const PropertyTree &child) {
        return QByteArrayList{"sameItem", "sharedItem", "fieldName", "fieldProblem"}.contains(
            child.name);
    });

    const QString typed = edited.string("field");
    const bool keepsField = typed == shown.string("field");
    const bool keepsTest = edited.value("condition") == shown.value("condition")
        && mapping::comparedValuesOf(edited) == mapping::comparedValuesOf(shown);
    if (keepsField && keepsTest && keepsItem)
        return withConditionOf(before, edited);

    const std::optional<FieldRule> earlier = ruleOfStep(before, context);
    if (keepsField && !earlier) {
        edited.set("field", before.value("field"));
        return edited;
    }
    if (!context.iterators.empty() && !earlier) {
        edited.set("field", expressionInIterators(typed, context).toUtf8());
        return edited;
    }

    const Result<TypedRule> read = readTypedRule(typed, context);
    if (!read) {
        if (read.error().code == ErrorCode::Invalid)
            edited.set("field", refusedCode(typed).toUtf8());
        // These Values would be left from the moment at which the text was still valid.
        if (read.error().code == ErrorCode::Invalid
            && hasConditionOperator(splitOutsideQuotes(typed, u" where "_s).front()))
            mapping::setComparedValues(edited, {});
        return edited;
    }

    FieldRule rule = ruleOfTypedField(*read, edited, earlier);
    // One value cannot equal two codes, so two rules on one field are probably about two items.
    if (const std::optional<SameItem> same = sameItemFor(rule, context);
        same && choices.testsSameItem.value_or(!same->isSameField))
        addSelections(rule, *same);
    FieldTest &test = rule.test;
    if (!rule.expectsSeveral && rule.where.empty())
        test.quantifier = test.usualQuantifier();

    // Plain E4X is easier to read in OIE. It reads only the first segment, so a new rule gets it
    // only for those of which no message has a second.
    const bool isInHeader = QStringList{u"MSH"_s, u"MSA"_s, u"EVN"_s}.contains(
        test.field.front().name);
    const bool comparesOneCode = isHl7Rule(rule) && !rule.expectsSeveral && rule.where.empty()
        && test.comparesPlainCodes();
    const bool hasPlainField = earlier && !fieldRuleOf(before) && earlier->test.field == test.field;
    setBuilderTest(edited, test);
    if (comparesOneCode && hasPlainField)
        edited.set("field", before.value("field"));
    else if (comparesOneCode && test.field.size() == 3 && isInHeader)
        edited.set("field", hl7FieldAt(test.field).expression().toUtf8());
    else
        setFieldRule(edited, rule);
    return edited;
}

void replaceRule(PropertyTree &document, const StepList &list, const StepPath &path,
                 const PropertyTree &step, RuleChoices &choices)
{
    const PropertyTree before = document;
    if (path.size() == 1)
        choices.followers.merge(detachFollowers(document, list, path.front() + 1));
    *stepElement(document, list, path) = step;
    attachFollowers(document, list, choices.followers);
    keepSavedCode(document, list, before);
}

void joinRule(PropertyTree &document, const StepList &list, const StepPath &path, RuleJoin join)
{
    if (path.size() != 1)
        return setRuleJoin(document, list, path, join);

    const PropertyTree before = document;
    RuleFollowers followers = detachFollowers(document, list, path.front());
    setRuleJoin(document, list, path, join);
    const std::optional<FieldRule> rule = fieldRuleOf(*stepElement(document, list, path));
    const auto same = rule ? sameItemFor(*rule, ruleContextAt(document, list, path)) : std::nullopt;
    if (same && !same->isSameField) // As for a new rule.
        followers.insert(path.front());
    attachFollowers(document, list, followers);
    keepSavedCode(document, list, before);
}

void removeRules(PropertyTree &document, const StepList &list, const std::vector<StepPath> &paths)
{
    const PropertyTree before = document;
    RuleFollowers remaining;
    for (const int row : detachFollowers(document, list, 0)) {
        const auto isBefore = [row](const StepPath &each) {
            return each.size() == 1 && each.front() < row;
        };
        if (std::ranges::count(paths, StepPath{row}) == 0)
            remaining.insert(row - int(std::ranges::count_if(paths, isBefore)));
    }
    removeSteps(document, list, paths);
    attachFollowers(document, list, remaining);
    keepSavedCode(document, list, before);
}

QString ruleNameOf(const FieldDrag &field, const mapping::Format &format)
{
    const mapping::Path path = allItemsLike(field.field, format.kind);
    return field.side == TemplateSide::Inbound ? FieldRule{format, {}}.nameOf(path) : QString();
}

PropertyTree ruleForField(const FieldDrag &field, RuleContext context)
{
    const PropertyTree blank = newStep(StepKind::RuleBuilder, StepPart::Filter);
    PropertyTree rule = blank;
    if (field.isCode()) {
        rule.set("condition", "EQUALS");
        if (!field.shownValue.isEmpty())
            mapping::setComparedValues(rule, {mapping::literal(field.shownValue)});
    }

    context.fields = {field.field};
    const QString name = ruleNameOf(field, context.formats.inbound);
    if (!context.iterators.empty() || !readTypedRule(name, context)) {
        rule.set("field", ruleExpressionIn(field, context.iterators).toUtf8());
        return rule;
    }
    rule.set("field", name.toUtf8());
    RuleChoices choices;
    return storedRule(rule, blank, context, choices);
}

QString shownExpression(const QString &expression)
{
    const QString label = positionLabel(expression);
    const bool isGuarded = expression.startsWith(u"XMLList(") && expression.endsWith(u".toString()")
        && !expression.contains(u"tmp[");
    const bool isHl7 = !hl7RuleNotation(expression).isEmpty() || !hl7RulePath(label).empty();
    return isGuarded && isHl7 ? label : expression;
}

QString storedExpression(const QString &typed, const RuleContext &context)
{
    static const QRegularExpression indexVariable(uR"(\[[A-Za-z_]\w*\])"_s);
    if (context.formats.inbound.kind != mapping::Format::Kind::Hl7)
        return typed;
    const std::optional<FieldDrag> field = hl7RuleField(
        context.iterators.empty() ? typed : QString(typed).remove(indexVariable));
    return field ? ruleExpressionIn(*field, context.iterators) : typed;
}

bool comparesComponentWithField(const PropertyTree &step)
{
    static const QRegularExpression severalParts(uR"(^\s*(['"])[^'"]*[~^][^'"]*\1\s*$)"_s);
    const bool isComponent = step.child("fieldName")
        ? hl7RulePath(step.string("fieldName")).size() > 2
        : hl7RuleNotation(step.string("field")).contains(u'.');
    return isComponent && !mapping::comparedValuesOf(step).filter(severalParts).isEmpty();
}

} // namespace millrace::ui
