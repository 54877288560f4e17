// SPDX-License-Identifier: GPL-3.0-or-later
// The part of condition_query.h for fields and custom metadata columns.
#include "engine/base/literals.h"
#include "engine/model/matching/condition_query.h"
#include "engine/model/matching/field_condition.h"
#include "engine/model/matching/field_stage.h"
#include "engine/model/matching/filter_time.h"
#include "engine/model/matching/message_filter.h"
#include "engine/model/matching/value_lists.h"
#include "engine/model/matching/value_patterns.h"

#include <QCoreApplication>

namespace millrace {

namespace {

struct ValueQueryTr
{
    Q_DECLARE_TR_FUNCTIONS(MessageFilter)
};

using ColumnComparison = ColumnCondition::Comparison;

Wanted oppositeOf(Wanted wanted)
{
    return wanted == Wanted::Present ? Wanted::Absent : Wanted::Present;
}

ColumnComparison columnComparisonOf(ConditionTest test)
{
    switch (test) {
    case ConditionTest::Less: return ColumnComparison::Less;
    case ConditionTest::AtMost: return ColumnComparison::LessOrEqual;
    case ConditionTest::Greater: return ColumnComparison::Greater;
    case ConditionTest::AtLeast: return ColumnComparison::GreaterOrEqual;
    default: return ColumnComparison::Equal;
    }
}

// A day is an interval, so "later" means after its end.
Result<void> setColumnTime(ColumnCondition &condition, const SearchedCondition &searched)
{
    using enum ColumnCondition::Comparison;
    const auto span = readTimeSpan(searched.values().front(), searched.now);
    if (!span) {
        return Error{
            ErrorCode::Invalid,
            ValueQueryTr::tr("%1 expects a time: %2").arg(searched.subject(), timeSpanExamples())};
    }
    const Timestamp end = std::max(span->end, span->start + 1);
    const bool atEnd = condition.comparison == LessOrEqual || condition.comparison == Greater;
    condition.value = DateValue{atEnd ? end : span->start};
    condition.end = DateValue{end};
    if (condition.comparison == LessOrEqual)
        condition.comparison = Less;
    else if (condition.comparison == Greater)
        condition.comparison = GreaterOrEqual;
    else if (condition.comparison == Equal)
        condition.comparison = Within;
    return {};
}

Result<void> setColumnValue(ColumnCondition &condition, MetaDataColumnType type,
                            const SearchedCondition &searched)
{
    const QString value = searched.values().front();
    condition.comparison = columnComparisonOf(searched.test());
    if (type == MetaDataColumnType::Timestamp)
        return setColumnTime(condition, searched);

    if (type == MetaDataColumnType::String) {
        condition.value = value;
        if (searched.test() == ConditionTest::Exactly)
            condition.letters = Qt::CaseSensitive;
        return {};
    }
    if (type == MetaDataColumnType::Number) {
        bool isNumber = false;
        condition.value = value.toDouble(&isNumber);
        if (isNumber)
            return {};
        return Error{
            ErrorCode::Invalid,
            ValueQueryTr::tr("%1 expects a number, not “%2”").arg(searched.subject(), value)};
    }

    const qsizetype truth = u"false no true yes"_s.split(u' ').indexOf(value.toLower());
    condition.value = truth >= 2;
    if (truth >= 0 && condition.comparison == ColumnComparison::Equal)
        return {};
    return Error{ErrorCode::Invalid,
                 ValueQueryTr::tr("%1 expects true or false").arg(searched.subject())};
}

Result<void> setColumnPattern(ColumnCondition &condition, MetaDataColumnType type,
                              const SearchedCondition &searched)
{
    if (type != MetaDataColumnType::String) {
        return Error{ErrorCode::Invalid,
                     ValueQueryTr::tr("%1 is not a text column: compare it with one value and =, "
                                      "!=, <, <=, > or >=")
                         .arg(searched.subject())};
    }
    ASSIGN_OR_RETURN(const ValuePattern values,
                     valuePatternOf(searched.condition.comparison, Hl7Escapes::Differ));
    condition.comparison = values.wildcards ? ColumnComparison::Wildcards
                                            : ColumnComparison::Pattern;
    condition.value = values.wildcards.value_or(values.pattern);
    condition.listed = values.listed;
    return {};
}

// Returns the path whose values alone decide `condition`, if there is one. They are then matched
// with a pattern, which is faster than a FieldCondition, and which the word lists serve better.
std::optional<FieldSelector> selectorFor(const WrittenCondition &condition)
{
    const WrittenComparison &tested = condition.comparison;
    QString path = tested.field;
    if (!condition.where.empty()) {
        const WrittenComparison &key = condition.where.front();
        if (condition.where.size() > 1 || key.test != ConditionTest::Exactly || key.quantifier
            || key.values.size() != 1)
            return std::nullopt;
        path = qualifiedPath(path, key.field, key.values.front().text);
    }
    const Result<FieldSelector> selector = FieldSelector::parse(path);
    const bool isOfRule = tested.quantifier || tested.letterCase == LetterCase::Ignored;
    if (!selector || isOfRule || tested.test == ConditionTest::Contains)
        return std::nullopt;

    // An object is not empty although it has no text of its own, and 1.50 equals 1.5 in JSON.
    static const QRegularExpression fraction(uR"(\A-?\d+\.\d+\z)"_s);
    const FieldSelector::Syntax syntax = selector->syntax();
    const bool mayBeEmpty = tested.texts().contains(QString())
        && !(syntax == FieldSelector::Syntax::Hl7 && tested.testsEmptiness());
    const bool comparesFraction = syntax == FieldSelector::Syntax::Json
        && tested.test == ConditionTest::OneOf && !tested.texts().filter(fraction).isEmpty();
    return mayBeEmpty || comparesFraction ? std::nullopt : std::optional(*selector);
}

Result<void> setFieldPattern(ContentCondition &condition, const FieldSelector &selector,
                             WrittenComparison comparison)
{
    condition.field = selector.toString();
    condition.kind = ContentCondition::Kind::Pattern;
    if (comparison.testsEmptiness()) {
        condition.text = u"[^&^]"_s; // More than the separators of empty parts.
        condition.wanted = oppositeOf(condition.wanted);
        return {};
    }

    const bool isWholeValue = comparison.test == ConditionTest::OneOf
        || comparison.test == ConditionTest::Exactly;
    for (ComparedValue &value : comparison.values)
        value.text = isWholeValue && ignoresPadding(selector) ? value.text.trimmed() : value.text;
    const bool isEscaped = selector.syntax() == FieldSelector::Syntax::Hl7
        && comparison.test != ConditionTest::Exactly;
    ASSIGN_OR_RETURN(
        ValuePattern values,
        valuePatternOf(comparison, isEscaped ? Hl7Escapes::Match : Hl7Escapes::Differ));

    // In JSON, 7.0 equals 7.
    static const QRegularExpression integer(uR"(\A-?(?:0|[1-9]\d*)\z)"_s);
    if (selector.syntax() == FieldSelector::Syntax::Json && comparison.test == ConditionTest::OneOf
        && !comparison.texts().filter(integer).isEmpty()) {
        for (ListedValue &value : values.listed) {
            if (value.text.contains(integer))
                value.pattern = uR"(\A%1(?:\.0+)?\z)"_s.arg(value.text);
        }
        values = {patternOfList(values.listed), values.listed};
    }

    condition.text = values.wildcards.value_or(values.pattern);
    if (values.wildcards)
        condition.kind = ContentCondition::Kind::Text;
    else
        condition.listed = values.listed;
    return {};
}

Result<void> setFieldCondition(ContentCondition &condition, WrittenCondition written)
{
    // As with `is not`, one stage in which the field has a value is enough to exclude a message.
    WrittenComparison &comparison = written.comparison;
    if (comparison.testsEmptiness() && !comparison.quantifier) {
        comparison.test = negationOf(comparison.test);
        condition.wanted = oppositeOf(condition.wanted);
    }
    ASSIGN_OR_RETURN(const FieldCondition parsed, FieldCondition::parse(conditionLabel(written)));
    condition.kind = ContentCondition::Kind::Condition;
    condition.text = conditionLabel(parsed.written());
    condition.field = parsed.field().toString();
    return {};
}

} // namespace

Result<void> addColumnCondition(MessageQuery &query, const SearchedCondition &searched)
{
    const MetaDataColumn &column = *columnWithKey(searched.channel, searched.subject());
    const WrittenComparison &comparison = searched.condition.comparison;
    const bool comparesOneValue = comparison.values.size() == 1
        && (comparison.test == ConditionTest::OneOf || comparison.test == ConditionTest::Exactly
            || isOrdering(comparison.test));

    ColumnCondition condition{.column = column.name, .wanted = searched.wanted};
    if (comparison.testsEmptiness()) {
        condition.comparison = ColumnComparison::HasValue;
        condition.wanted = oppositeOf(searched.wanted);
        if (column.type == MetaDataColumnType::String)
            condition.value = QString();
    } else if (searched.values().contains(QString())) {
        return Error{ErrorCode::Invalid,
                     ValueQueryTr::tr("For a column without a value, write %1 is empty by itself")
                         .arg(searched.subject())};
    } else {
        RETURN_IF_ERROR(comparesOneValue ? setColumnValue(condition, column.type, searched)
                                         : setColumnPattern(condition, column.type, searched));
    }
    query.columns.push_back(std::move(condition));
    return {};
}

Result<void> addFieldCondition(MessageQuery &query, const SearchedCondition &searched)
{
    const StagedField field = StagedField::parse(searched.subject());
    ContentCondition condition{.text = {},
                               .types = field.types,
                               .wanted = searched.wanted,
                               .formats = stageFormatsOf(searched.channel)};
    if (!field.connector.isEmpty()) {
        condition.connector = connectorNamed(searched.channel, field.connector);
        if (!condition.connector)
            return unknownConnector(field.connector, searched.channel);
    }

    WrittenCondition written = searched.condition;
    written.comparison.field = field.path;
    const std::optional<FieldSelector> selector = selectorFor(written);
    RETURN_IF_ERROR(selector ? setFieldPattern(condition, *selector, written.comparison)
                             : setFieldCondition(condition, written));
    query.contents.push_back(std::move(condition));
    return {};
}

} // namespace millrace
