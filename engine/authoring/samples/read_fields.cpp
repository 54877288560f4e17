// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/samples/read_fields.h"

#include "engine/authoring/mapping/field_rule.h"
#include "engine/authoring/mapping/script_text.h"
#include "engine/authoring/rule_label.h"
#include "engine/base/literals.h"

#include <QHash>
#include <QRegularExpression>

#include <ranges>

namespace millrace::authoring {

namespace {

using ReadFields = std::vector<ReadField>;

void addReadField(ReadFields &fields, const ReadField &field)
{
    if (field.path.empty())
        return;
    const auto same = std::ranges::find(fields, field.path, &ReadField::path);
    if (same == fields.end())
        fields.push_back(field);
    else if (!same->comparison)
        same->comparison = field.comparison;
}

void addReadFields(ReadFields &fields, const ReadFields &more)
{
    for (const ReadField &field : more)
        addReadField(fields, field);
}

void addKeyOfQualifier(ReadFields &fields, const mapping::Path &field,
                       const mapping::Qualifier &where)
{
    mapping::Path key = mapping::firstParts(field, field.size() - std::min(where.up, field.size()));
    key.append_range(where.key);
    addReadField(fields, {.path = key, .comparison = {{where.test, where.values}}});
}

// `expected` has all but the path.
void addFieldsOfSource(ReadFields &fields, const mapping::Source &source, ReadField expected)
{
    if (source.kind == mapping::Source::Kind::Expression)
        return addReadFields(fields, fieldsOfScript(source.text));
    expected.path = source.field;
    addReadField(fields, expected);
    if (source.where)
        addKeyOfQualifier(fields, source.field, *source.where);
}

void addFieldsOfCondition(ReadFields &fields, const std::optional<mapping::Condition> &condition)
{
    for (const mapping::Condition *part : mapping::partsOf(condition)) {
        addFieldsOfSource(fields, part->subject,
                          {.path = {}, .comparison = {{part->test, part->values}}});
        for (const mapping::Qualifier &where : part->where)
            addKeyOfQualifier(fields, part->subject.field, where);
    }
}

void addFieldsOfAssignment(ReadFields &fields, const mapping::Assignment &assignment)
{
    using Kind = mapping::Conversion::Kind;
    ReadField expected;
    for (const mapping::Conversion &conversion : assignment.conversions) {
        expected.isDate |= conversion.kind == Kind::Date;
        expected.isNumber |= conversion.kind == Kind::Number && expected.codes.isEmpty();
        for (const auto &[code, replacement] : conversion.codes)
            expected.codes << code;
    }
    for (const mapping::Source &source : assignment.sources)
        addFieldsOfSource(fields, source, expected);
    if (assignment.isRemoval())
        addReadField(fields, {assignment.target});
    for (const mapping::Conversion &conversion : assignment.conversions)
        addReadFields(fields, fieldsOfScript(conversion.expression));
    addFieldsOfCondition(fields, assignment.condition);
}

ReadField::Comparison constantsOf(const WrittenComparison &comparison)
{
    ReadField::Comparison constants{comparison.test};
    for (const ComparedValue &value : comparison.values) {
        if (value.kind == ComparedValue::Kind::Text)
            constants.values << value.text;
    }
    return constants;
}

ReadFields fieldsOfFieldRule(const mapping::FieldRule &rule)
{
    const WrittenCondition written = rule.written();
    ReadFields fields;
    addReadField(fields, {.path = rule.test.field, .comparison = constantsOf(written.comparison)});
    for (const auto &[where, comparison] : std::views::zip(rule.where, written.where))
        addReadField(fields, {.path = where.field, .comparison = constantsOf(comparison)});
    return fields;
}

// Returns the elements of a step that are JavaScript, and those of the steps in it.
QString codeOfStep(const PropertyTree &element)
{
    static const QByteArrayList names{"script", "field", "mapping", "messageSegment", "target"};
    QString code = names.contains(element.name) ? QString::fromUtf8(element.text) + u";\n"_s
                                                : QString();
    for (const PropertyTree &child : element.children)
        code += codeOfStep(child);
    return code;
}

QString withoutScriptComments(QString script)
{
    static const QRegularExpression comment(
        uR"(('(?:[^'\\\n]|\\.)*+'|"(?:[^"\\\n]|\\.)*+")|//[^\n]*|(?s:/\*.*?\*/))"_s);
    return script.replace(comment, uR"(\1)"_s);
}

// Appends what `['PID.3'][0].name` names. A computed index stands for all items.
mapping::Path withAccessors(mapping::Path path, const QString &accessors)
{
    static const QRegularExpression accessor(
        uR"re(\[\s*(?|'([^']*)'|"([^"]*)")\s*\]|\.(@?[\w$]+)|\[\s*([^\]]*?)\s*\])re"_s);
    for (const QRegularExpressionMatch &match : accessor.globalMatch(accessors)) {
        if (!match.hasCaptured(3)) {
            if (match.captured(2) != u"length")
                path.push_back({match.captured(1) + match.captured(2)});
            continue;
        }
        bool isNumber = false;
        const int index = match.captured(3).toInt(&isNumber);
        if (path.empty())
            path.emplace_back();
        path.back().index = isNumber && index >= 0 ? index : mapping::PathPart::current;
    }
    return path;
}

} // namespace

std::vector<ReadField> fieldsOfRow(const mapping::Row &row)
{
    ReadFields fields;
    if (const auto *assignment = std::get_if<mapping::Assignment>(&row.content)) {
        addFieldsOfAssignment(fields, *assignment);
    } else if (const auto *loop = std::get_if<mapping::Loop>(&row.content)) {
        addReadField(fields, {loop->source});
        addFieldsOfCondition(fields, loop->condition);
    } else if (std::holds_alternative<mapping::Script>(row.content)) {
        fields = fieldsOfStep(row.step);
    }
    return fields;
}

std::vector<ReadField> fieldsOfStep(const PropertyTree &step)
{
    if (const std::optional<mapping::FieldRule> rule = mapping::fieldRuleOf(step))
        return fieldsOfFieldRule(*rule);

    ReadFields fields = fieldsOfScript(codeOfStep(step));
    if (!fields.empty() && step.child("field")) {
        if (const auto written = parseCondition(conditionLabelOf(step), {}))
            fields.front().comparison = constantsOf(written->comparison);
    }
    return fields;
}

std::vector<ReadField> fieldsOfScript(const QString &script)
{
    // As in `pid = msg['PID']`, `for each (obx in msg.OBX)` and `pid['PID.8'].toString() == 'F'`.
    static const QRegularExpression access(
        uR"re((?:(?<alias>[\w$]++)\s*(?:=|\b(?:in|of)\b)\s*)?(?<![\w$.])(?<root>[A-Za-z_$][\w$]*+))re"
        uR"re((?<accessors>(?:\[[^\[\]\n]*\]|\.@?[A-Za-z_$][\w$]*+(?!\s*\())*+)(?<call>\.\w+\(\))?)re"
        uR"re((?:\s*[!=]==?\s*(?<quote>['"])(?<value>[^'"\\\n]*)\k<quote>)?)re"_s);
    static const QRegularExpression segmentPart(uR"(^[A-Z][A-Z0-9]{1,2}(\.\d+)+$)"_s);

    QHash<QString, mapping::Path> inbound{{u"msg"_s, {}}};
    QStringList outbound{u"tmp"_s};
    ReadFields fields;
    const QString code = mapping::withoutGuards(withoutScriptComments(script));
    for (const QRegularExpressionMatch &match : access.globalMatch(code)) {
        const QString root = match.captured(u"root");
        const QString alias = match.hasCaptured(u"call") ? QString() : match.captured(u"alias");
        if (outbound.contains(root)) {
            if (alias != u"msg")
                outbound << alias;
            continue;
        }

        // The name of an HL7 field is enough, as in a function that is given a segment.
        const mapping::Path path = withAccessors(inbound.value(root), match.captured(u"accessors"));
        if (!inbound.contains(root) && (path.empty() || !path.back().name.contains(segmentPart)))
            continue;
        if (!alias.isEmpty() && alias != u"msg")
            inbound[alias] = path;
        ReadField field{path};
        if (match.hasCaptured(u"value"))
            field.comparison = {ConditionTest::OneOf, {match.captured(u"value")}};
        addReadField(fields, field);
    }

    // What only leads to other fields is varied with those.
    const ReadFields all = fields;
    std::erase_if(fields, [&all](const ReadField &field) {
        return std::ranges::any_of(all, [&field](const ReadField &other) {
            return other.path.size() > field.path.size()
                && std::ranges::starts_with(other.path, field.path, {}, &mapping::PathPart::name,
                                            &mapping::PathPart::name);
        });
    });
    return fields;
}

} // namespace millrace::authoring
