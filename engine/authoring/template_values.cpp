// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/template_values.h"

#include "engine/authoring/content/content_structure.h"
#include "engine/base/literals.h"

#include <QRegularExpression>

#include <ranges>

namespace millrace::authoring {

namespace {

bool isPartOfShape(const QString &name)
{
    static const QRegularExpression shape(
        uR"(\A(MSH-[12]\z|(SE|GE|IEA)(\[\d+\])?-|ISA-(9|1[0136])\b|GS-[4-6]\b|ST(\[\d+\])?-2\b))"
        R"(|/@(xmlns\b|xsi:))"_s);
    return name.contains(shape);
}

bool describesMessage(const QString &name)
{
    static const QRegularExpression description(
        uR"(\A(MSH-([3-69]|1[1258]|16|21)\b|EVN-1\z|\$\.(type|messageType|version)\z)"
        R"(|ISA-(?![24]\b)|(GS|ST)(\[\d+\])?-|/[^/]+/@(type|version)\z)|\.resourceType\z)"_s);
    return name.contains(description);
}

// Returns the path of the value at `index`, whose names are keys and whose items are in arrays.
mapping::Path jsonPathOf(const ContentStructure &structure, int index,
                         const std::vector<int> &positions)
{
    std::vector<int> lineage;
    for (; index > 0; index = structure.part(index).parent)
        lineage.push_back(index);

    mapping::Path path;
    for (const int at : lineage | std::views::reverse) {
        const ContentPart &part = structure.part(at);
        if (part.isItem()) {
            if (path.empty() || path.back().index >= 0)
                path.emplace_back();
            path.back().index = positions[size_t(at)] - 1;
        } else if (!part.name.isEmpty()) {
            path.push_back({part.name});
        }
    }
    return path;
}

} // namespace

std::vector<TemplateValue> templateValues(const QByteArray &example, const TextFormat &format)
{
    const bool hasOtherRecords = format.kind == TextKind::Records
        && format.records() != RecordLayout::Segments;
    const ContentStructure structure = contentStructure(example, format);
    if (structure.isLines || hasOtherRecords)
        return {};

    const std::vector<int> positions = structure.positions();
    std::vector<TemplateValue> values;
    for (int at = 1; at < std::ssize(structure.parts); ++at) {
        const ContentPart &part = structure.part(at);
        if (!part.isValue() || part.role == ContentPart::Role::Markup)
            continue;
        const ContentField &field = structure.fieldOf(at);
        const bool isJson = format.kind == TextKind::Json;
        const bool isEmpty = field.range.start == field.range.end
            || (isJson && (field.value == u"\"\"" || field.value == u"null"));
        if (isEmpty || isPartOfShape(field.name()))
            continue;

        TemplateValue value{field.name(), field.value, describesMessage(field.name()),
                            field.range.start, field.range.end};
        if (field.name().startsWith(u"ISA-")) {
            value.blank = QByteArray(value.end - value.start, ' '); // Its widths are fixed.
        } else if (isJson && field.value.startsWith(u'"')) {
            value.blank = "\"\"";
        } else if (isJson) {
            value.blank = field.value.endsWith(u'e') ? "false" : "0";
            value.typedField = jsonPathOf(structure, at, positions);
        }
        values.push_back(value);
    }
    return values;
}

QByteArray withKeptValues(QByteArray example, const std::vector<TemplateValue> &values)
{
    for (const TemplateValue &value : values | std::views::reverse) {
        if (!value.isKept)
            example.replace(value.start, value.end - value.start, value.blank);
    }
    return example;
}

} // namespace millrace::authoring
