// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/viewer/named_fields.h"

#include "engine/base/literals.h"
#include "ui/hl7/hl7_names.h"
#include "ui/viewer/x12_names.h"

namespace millrace::ui {

namespace {

constexpr QLatin1String hl7Syntax("HL7V2");
constexpr QLatin1String delimitedSyntax("DELIMITED");
constexpr QLatin1String delimitedRoot("delimited/");

// Turns names such as "NM1[2]/NM1.03" and "X12Transaction/NM1[2]/NM1.03/NM1.03.1" into one path.
std::vector<NamedFields::Field> ediFields(const std::vector<NamedFields::Field> &named,
                                          TextKind kind)
{
    std::vector<NamedFields::Field> fields;
    for (NamedFields::Field field : named) {
        const QStringList names = field.name().split(u'/').mid(kind == TextKind::Xml ? 1 : 0);
        if (names.size() < 2 || field.value.trimmed().isEmpty()
            || field.value == u"<%1/>"_s.arg(names.last()))
            continue;
        FieldPath &path = field.range.path;
        path.segment = names[0].section(u'[', 0, 0);
        path.occurrence = std::max(1, names[0].section(u'[', 1).remove(u']').toInt());
        path.field = names.last().section(u'.', 1, 1).toInt();
        path.component = std::max(1, names.last().section(u'.', 2, 2).toInt());
        field.range.hasComponents = kind != TextKind::Xml && names.size() > 2;
        // The outline has a divided element as a whole, followed by its parts.
        if (field.range.hasComponents && !fields.empty() && !fields.back().range.hasComponents
            && fields.back().range.end > field.range.start)
            fields.pop_back();
        fields.push_back(std::move(field));
    }
    return fields;
}

} // namespace

NamedFields::NamedFields(const QByteArray &content, const TextFormat &format)
{
    const bool isXml = format.kind == TextKind::Xml;
    const QByteArray head = content.left(4096);
    const bool isEdi = isXml
        ? head.contains("<X12Transaction") || head.contains("<EDIMessage")
        : format.kind == TextKind::Records && format.dataType.name == ediTypeName;
    if (isXml && !isEdi) {
        for (const FieldRange &range : authoring::hl7Fields(content, format)) {
            const QByteArrayView value(content.data() + range.start, range.end - range.start);
            m_fields.push_back({range, authoring::plainXmlText(QString::fromUtf8(value))});
        }
    }
    const bool isHl7 = !m_fields.empty() || format.kind == TextKind::Hl7;
    if (m_fields.empty())
        m_fields = authoring::contentFields(content, format);
    if (isEdi) {
        m_syntax = ediTypeName;
        m_fields = ediFields(m_fields, format.kind);
    } else if (isHl7) {
        m_syntax = hl7Syntax;
        m_head = QString::fromUtf8(head);
    } else if (isXml && !m_fields.empty() && m_fields.front().name().startsWith(delimitedRoot)) {
        m_syntax = delimitedSyntax;
        for (Field &field : m_fields) {
            QString &name = field.range.path.segment;
            name.remove(0, delimitedRoot.size());
            if (field.value == u"<%1/>"_s.arg(name.section(u'/', -1)))
                field.value.clear();
        }
    } else {
        m_syntax = format.kind == TextKind::Records ? format.dataType.name
                                                    : QString::number(int(format.kind));
        if (isXml && !m_fields.empty())
            m_root = m_fields.front().name().section(u'/', 0, 0) + u'/';
    }
    m_indexes.reserve(qsizetype(m_fields.size()));
    for (size_t at = m_fields.size(); at-- > 0;)
        m_indexes.insert(m_fields[at].range.path, at);
}

NamedFields::NamedFields(const DisplayText &text, const TextFormat &format)
{
    const OutlineSource source(text, format.kind);
    *this = NamedFields(source.bytes(), format);
    for (Field &field : m_fields) {
        FieldRange &range = field.range;
        for (int *offset : {&range.start, &range.end, &range.outerStart, &range.outerEnd})
            *offset = source.positionOf(*offset);
    }
}

const NamedFields::Field *NamedFields::find(const FieldPath &path) const
{
    const auto found = m_indexes.constFind(path);
    return found == m_indexes.constEnd() ? nullptr : &m_fields[*found];
}

QString NamedFields::value(const FieldPath &path) const
{
    const Field *field = find(path);
    return field ? field->value : QString();
}

const NamedFields::Field *NamedFields::from(int position) const
{
    // The ends are not sorted, because an XML attribute has the range of its whole element.
    auto next = std::ranges::partition_point(
        m_fields, [position](const Field &field) { return field.range.start <= position; });
    if (next != m_fields.begin() && (next - 1)->range.end >= position)
        --next;
    return next == m_fields.end() ? nullptr : &*next;
}

const NamedFields::Field *NamedFields::counterpart(const NamedFields &other,
                                                   const Field &field) const
{
    constexpr size_t farthest = 200;
    const auto index = size_t(&field - other.m_fields.data());
    for (size_t back = 0; back <= std::min(index, farthest); ++back) {
        // XML can differ from another stage only by its root element.
        FieldPath path = other.m_fields[index - back].range.path;
        if (path.field == 0)
            path.segment = m_root + path.segment.mid(other.m_root.size());
        if (const Field *found = find(path))
            return found;
    }
    return nullptr;
}

QString NamedFields::description(const Field &field) const
{
    const FieldPath &path = field.range.path;
    if (m_syntax == ediTypeName)
        return x12SegmentName(path.segment);
    if (m_syntax != hl7Syntax || path.field == 0)
        return {};
    const bool isPart = path.component > 1 || field.range.hasComponents;
    return Hl7Names::ofMessage(m_head)
        .element(path.segment, path.field, isPart ? path.component : 0)
        .name;
}

} // namespace millrace::ui
