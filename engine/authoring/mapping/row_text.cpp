// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/mapping/row_text.h"

#include "engine/authoring/mapping/conditions.h"
#include "engine/authoring/mapping/own_segments.h"
#include "engine/authoring/mapping/scope.h"
#include "engine/authoring/mapping/several_values.h"
#include "engine/base/literals.h"
#include "engine/model/matching/field_search.h"

#include <algorithm>

namespace millrace::authoring::mapping {

namespace {

// HL7 and XML count from 1, and JSON from 0, as the trees do.
QString indexText(const PathPart &part, FirstItem first, int base)
{
    return part.index > 0 || (part.index == 0 && first == FirstItem::Named)
        ? u"[%1]"_s.arg(part.index + base)
        : QString();
}

QString hl7FieldText(const Path &path, FirstItem first)
{
    const auto count = size_t(std::ranges::count_if(
        path, [](const PathPart &part) { return !part.name.contains(u'.'); }));
    QString text;
    for (size_t at = 0; at < path.size(); ++at) {
        const PathPart &part = path[at];
        const QString index = indexText(part, first, 1);
        if (at >= count)
            text += (at == count ? u"-"_s : u"."_s) + part.name.section(u'.', -1) + index;
        else if (at + 1 == count)
            text += part.name + index;
        else if (!index.isEmpty() || path[at + 1].name == u"NTE")
            text += part.name + index + u'/';
    }
    return text;
}

QString conversionLines(const Conversion &conversion)
{
    static const QStringList names =
        u"Date,Upper case,Lower case,Trim,Default,Table of codes,Number,Boolean,JavaScript"_s.split(
            u',');
    QString text = names.at(int(conversion.kind));
    if (conversion.kind == Conversion::Kind::Date)
        text += u" %1 → %2"_s.arg(conversion.from, conversion.to);
    if (conversion.kind == Conversion::Kind::Expression)
        text += u' ' + conversion.expression;
    for (const auto &[from, to] : conversion.codes)
        text += u"\n    %1 → %2"_s.arg(quotedConstant(from), quotedConstant(to));
    const QString others = conversion.kind == Conversion::Kind::Codes ? u"\n    Other codes"_s
                                                                      : u"\n    Other values"_s;
    if (conversion.fallback) {
        text += (conversion.kind == Conversion::Kind::Default ? QString()
                                                              : QString(others + u" →"_s))
            + u' ' + quotedConstant(*conversion.fallback);
    } else if (conversion.keepsOthers) {
        text += others + u" stay"_s;
    }
    return text;
}

QString pickedFieldText(const Source &source, const Format &inbound, PathRoot root)
{
    const QString field = root == PathRoot::Shown
        ? testedFieldText(source.field, inbound)
        : fieldText(source.field, inbound, FirstItem::Named);
    static const QStringList picks{{}, u"only of "_s, u"first of "_s, u"all of "_s};
    const QString picked = picks.at(int(source.pick)) + field;
    if (!source.where)
        return picked;
    return picked + u" where "_s
        + selectionsLabel({writtenQualifier(*source.where, source.field, inbound)})
        + (source.isMatchOptional ? u", if any"_s : QString());
}

QString partOfConditionText(const Condition &condition, const Format &inbound, size_t ownParts)
{
    return condition.isScript() ? sourceText(condition.subject, inbound)
                                : conditionLabel(writtenCondition(condition, inbound, ownParts));
}

QString loopLines(const Loop &loop, const Table &table)
{
    const QString source = fieldText(loop.source, table.inbound, FirstItem::Named);
    QString text = loop.target.empty()
        ? u"For each %1"_s.arg(source)
        : u"One %1 for each %2"_s.arg(targetText({loop.target}, table), source);
    if (loop.templateItem && !loop.target.empty()) {
        const Path item{{loop.target.back().name, *loop.templateItem}};
        text += u"\nStarts as a copy of %1 in the template"_s.arg(
            fieldText(item, table.targetFormat(), FirstItem::Named));
    }
    return loop.condition ? u"%1\nOnly if %2"_s.arg(text, conditionText(*loop.condition, table))
                          : text;
}

} // namespace

QString fieldText(const Path &path, const Format &format, FirstItem first, PathRoot root)
{
    if (path.empty())
        return {};
    if (format.kind == Format::Kind::Hl7)
        return hl7FieldText(path, first);
    if (format.kind == Format::Kind::Csv) {
        if (path.size() == 1 || indexText(path.front(), first, 1).isEmpty())
            return path.back().name;
        const int index = path.front().index;
        return (index == 0 ? u"first row: "_s : u"row %1: "_s.arg(index + 1)) + path.back().name;
    }

    // In a search, NM1-3 means a value, and not the element NM1.03 around it.
    const bool isSegmentOrValue = path.size() != segmentCount(path) + 1;
    if (format.records == RecordLayout::Segments && root == PathRoot::Shown && isSegmentOrValue
        && !path.back().name.startsWith(u'@'))
        return hl7FieldText(path, first).replace(u"-0"_s, u"-"_s);

    const bool isJson = format.kind == Format::Kind::Json;
    const QString xmlRoot = format.records == RecordLayout::Fields ? u"/"_s : u"/*"_s;
    QString text;
    if (root == PathRoot::Shown)
        text = isJson ? u"$"_s : xmlRoot;

    for (const PathPart &part : path) {
        if (text.isEmpty() || part.name.isEmpty())
            text += part.name;
        else if (isJson && root == PathRoot::Shown && text.startsWith(u'$'))
            text = jsonMemberPath(text, part.name);
        else
            text += QChar(isJson ? u'.' : u'/') + part.name;

        text += isJson ? indexText(part, FirstItem::Named, 0) : indexText(part, first, 1);
        if (part.index == PathPart::current && &part != &path.back())
            text.clear();
    }
    return text.isEmpty() || text == u"$" ? u"[0]"_s : text;
}

bool namesEverySegment(const Assignment &assignment)
{
    return assignment.isForEverySegment && boundLength(assignment.target) == 0;
}

QString targetText(const Assignment &assignment, const Table &table)
{
    if (!assignment.variable.isEmpty())
        return u"${%1}"_s.arg(assignment.variable);
    // In place, it matters that the other items keep their values.
    const QString field = fieldText(assignment.target, table.targetFormat(),
                                    table.isInPlace ? FirstItem::Named : FirstItem::Implied);
    return namesEverySegment(assignment) ? QString(u"every "_s + field) : field;
}

QString sourceText(const Source &source, const Format &inbound, PathRoot root)
{
    switch (source.kind) {
    case Source::Kind::Field: return pickedFieldText(source, inbound, root);
    case Source::Kind::Variable: return u"${%1}"_s.arg(source.text);
    case Source::Kind::Counter: return u"#"_s;
    case Source::Kind::Expression: return u'=' + source.text;
    case Source::Kind::Removal: return u"Remove"_s;
    case Source::Kind::RemovalWithNotes: return u"Remove with notes"_s;
    case Source::Kind::Constant: break;
    }
    if (source.text.contains(componentMark))
        return QString(source.text).replace(componentMark, u'^').replace(subcomponentMark, u'&');
    return quotedConstant(source.text);
}

QString testedFieldText(const Path &field, const Format &format)
{
    // In a condition, NM1-3 is the whole element, and NM1-3.1 its first component.
    const bool isX12Element = format.records == RecordLayout::Segments && !field.empty()
        && field.back().name.count(u'.') == 1;
    if (!isX12Element)
        return fieldText(field, format, FirstItem::Named, PathRoot::Shown);
    Path component = field;
    component.push_back({field.back().name + u".1"_s});
    return fieldText(component, format, FirstItem::Named, PathRoot::Shown).chopped(2);
}

WrittenCondition writtenCondition(const Condition &condition, const Format &inbound,
                                  size_t ownParts)
{
    const Path &field = condition.subject.field;
    bool hasSeveral = false;
    for (size_t at = field.size(); at-- > ownParts && field[at].index != PathPart::current;) {
        hasSeveral |= inbound.kind == Format::Kind::Hl7 && field[at].index < 0
            && mayRepeatInHl7(field[at]);
    }

    WrittenCondition written{
        {field.empty() ? sourceText(condition.subject, inbound) : testedFieldText(field, inbound),
         condition.test}};
    WrittenComparison &comparison = written.comparison;
    comparison.setTexts(condition.values);
    comparison.letterCase = condition.letterCase;
    if (hasSeveral || condition.quantifier != comparison.usualQuantifier())
        comparison.quantifier = condition.quantifier;
    for (const Qualifier &qualifier : condition.where)
        written.where.push_back(writtenQualifier(qualifier, condition.subject.field, inbound));
    return written;
}

WrittenComparison writtenQualifier(const Qualifier &qualifier, const Path &field,
                                   const Format &inbound)
{
    WrittenComparison comparison{testedFieldText(qualifierField(field, qualifier), inbound),
                                 qualifier.test};
    comparison.letterCase = qualifier.letterCase;
    comparison.setTexts(qualifier.values);
    if (qualifier.quantifier != comparison.usualQuantifier())
        comparison.quantifier = qualifier.quantifier;
    return comparison;
}

QString conditionText(const Condition &condition, const Table &table, size_t ownParts)
{
    QStringList labels{partOfConditionText(condition, table.inbound, ownParts)};
    const Path &first = condition.subject.field;
    for (const Condition &other : condition.also) {
        const auto shared = size_t(std::ranges::mismatch(first, other.subject.field).in1
                                   - first.begin());
        labels << partOfConditionText(other, table.inbound, std::min(shared, ownParts));
    }
    return labels.join(u" and "_s);
}

QString conditionText(const Assignment &assignment, const Table &table)
{
    return conditionText(
        *assignment.condition, table,
        std::max(testedList(assignment, table).size(), ownPartsOfCondition(assignment)));
}

QString rowText(const Row::Content &content, const Table &table)
{
    if (const auto *loop = std::get_if<Loop>(&content))
        return loopLines(*loop, table);
    const auto &assignment = std::get<Assignment>(content);
    QStringList sources;
    for (const Source &source : assignment.sources) {
        if (!sources.isEmpty() && !assignment.separator.isEmpty())
            sources << quotedConstant(assignment.separator);
        sources << sourceText(source, table.inbound,
                              isX12(table.inbound) ? PathRoot::Shown : PathRoot::Omitted);
    }
    QString text = u"%1 ← %2"_s.arg(targetText(assignment, table), sources.join(u" + "_s));
    if (assignment.copy == Assignment::Copy::Whole)
        text += u", whole"_s;
    if (!assignment.map.isEmpty() && assignment.map != u"channelMap")
        text += u", in %1"_s.arg(assignment.map);
    for (const Conversion &conversion : assignment.conversions)
        text += u'\n' + conversionLines(conversion);
    return assignment.condition ? u"%1\nOnly if %2"_s.arg(text, conditionText(assignment, table))
                                : text;
}

} // namespace millrace::authoring::mapping
