// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/viewer/text/named_fields.h"

#include "engine/authoring/hl7_names.h"
#include "engine/base/literals.h"
#include "engine/model/matching/field_search.h"
#include "ui/common/viewer/text/x12_names.h"

namespace millrace::ui {

namespace {

constexpr QLatin1String hl7Syntax("HL7V2");
constexpr QLatin1String delimitedSyntax("DELIMITED");
constexpr QLatin1String delimitedRoot("/delimited/");

// Turns names such as "NM1[2]-3" and "/X12Transaction/NM1[2]/NM1.03/NM1.03.1" into one path.
std::vector<NamedFields::Field> ediFields(const std::vector<NamedFields::Field> &named,
                                          TextKind kind)
{
    std::vector<NamedFields::Field> fields;
    for (NamedFields::Field field : named) {
        const QStringList names = kind == TextKind::Xml ? field.name().split(u'/').mid(2)
                                                        : slashedEdiPath(field.name()).split(u'/');
        if (names.size() < 2 || field.value.trimmed().isEmpty()
            || field.value == u"<%1/>"_s.arg(names.last()))
            continue;
        FieldPath &path = field.range.path;
        path.segment = names[0].section(u'[', 0, 0);
        path.occurrence = std::max(1, names[0].section(u'[', 1).remove(u']').toInt());
        path.field = names.last().section(u'.', 1, 1).toInt();
        path.component = std::max(1, names.last().section(u'.', 2, 2).toInt());
        field.range.hasComponents = kind != TextKind::Xml && names.size() > 2;
        fields.push_back(std::move(field));
    }
    return fields;
}

} // namespace

NamedFields::NamedFields(const QByteArray &content, const TextFormat &format,
                         authoring::ContentExtent extent)
    : m_kind(format.kind)
{
    const bool isXml = format.kind == TextKind::Xml;
    const QByteArray head = content.left(4096);
    const bool isEdi = isXml ? head.contains("<X12Transaction") || head.contains("<EDIMessage")
                             : format.records() == RecordLayout::Segments;

    std::vector<Field> hl7;
    if (isXml && !isEdi) {
        for (const FieldRange &range : authoring::hl7Fields(content, format)) {
            const QByteArrayView value(content.data() + range.start, range.end - range.start);
            hl7.push_back({range, authoring::plainXmlText(QString::fromUtf8(value))});
        }
    }
    const bool isHl7 = !hl7.empty() || format.kind == TextKind::Hl7;
    m_structure = hl7.empty() ? authoring::contentStructure(content, format, extent)
                              : authoring::segmentStructure(std::move(hl7), content);

    if (m_structure.isLines) {
        m_kind = TextKind::Plain;
    } else if (isEdi) {
        m_syntax = ediTypeName;
        m_kind = TextKind::Records;
        m_structure = authoring::segmentStructure(ediFields(all(), format.kind), content);
    } else if (isHl7) {
        m_syntax = hl7Syntax;
        m_kind = TextKind::Hl7;
        m_head = QString::fromUtf8(head);
    } else if (isXml && all().front().name().startsWith(delimitedRoot)) {
        m_syntax = delimitedSyntax;
        m_kind = TextKind::Records;
        m_structure = authoring::rowStructure(content);
    } else if (isXml) { // Documents with different roots are different formats.
        m_syntax = u'<' + m_structure.part(1).name;
    } else {
        m_syntax = format.kind == TextKind::Json ? u"JSON"_s : format.dataType.name;
    }

    m_indexes.reserve(qsizetype(all().size()));
    for (size_t at = all().size(); at-- > 0;)
        m_indexes.insert(all()[at].range.path, at);
}

NamedFields::NamedFields(const DisplayText &text, const TextFormat &format)
{
    const OutlineSource source(text, format.kind);
    using enum authoring::ContentExtent;
    *this = NamedFields(source.bytes(), format, text.isCut ? Start : Whole);
    for (authoring::ContentPart &part : m_structure.parts) {
        part.start = source.positionOf(part.start);
        part.end = source.positionOf(part.end);
    }
    for (Field &field : m_structure.fields) {
        FieldRange &range = field.range;
        for (int *offset : {&range.start, &range.end, &range.outerStart, &range.outerEnd})
            *offset = source.positionOf(*offset);
    }
}

NamedFields NamedFields::unmasked(DisplayText text, const TextFormat &format)
{
    if (!text.unmasked.isEmpty())
        text.text = text.unmasked;
    return {text, format};
}

NamedFields NamedFields::forComparing(const QByteArray &content, const TextFormat &format)
{
    constexpr qsizetype sampleSize = 64 << 10;
    if (format.kind != TextKind::Xml || content.size() <= 4 * sampleSize)
        return {content, format};

    // The start tells whether the XML stands for another data type.
    NamedFields fields(content.first(sampleSize), format, authoring::ContentExtent::Start);
    if (fields.kind() != TextKind::Xml)
        return {content, format};

    fields.m_indexes.clear();
    fields.m_structure = authoring::xmlStructureWithoutPaths(content);
    if (fields.m_structure.isLines)
        return {content, TextKind::Plain};
    return fields;
}

PartAddress NamedFields::addressOf(int part) const
{
    const Field &first = m_structure.fieldOf(part);
    const int value = m_structure.partOf(first);
    return {m_kind == TextKind::Xml ? FieldPath{m_structure.nameOf(value)} : first.range.path,
            value - part};
}

int NamedFields::partAt(const PartAddress &address) const
{
    const Field *field = find(address.firstField);
    int part = field ? m_structure.partOf(*field) : -1;
    for (int level = 0; level < address.levelsUp && part > 0; ++level)
        part = m_structure.part(part).parent;
    return part > 0 ? part : -1;
}

const NamedFields::Field *NamedFields::find(const FieldPath &path) const
{
    const auto found = m_indexes.constFind(path);
    return found == m_indexes.constEnd() ? nullptr : &all()[*found];
}

QString NamedFields::value(const FieldPath &path) const
{
    const Field *field = find(path);
    return field ? field->value : QString();
}

const NamedFields::Field *NamedFields::from(int position) const
{
    // The ends are not sorted, because the text of an XML element can surround other elements.
    auto next = std::ranges::partition_point(
        all(), [position](const Field &field) { return field.range.start <= position; });
    if (next != all().begin() && (next - 1)->range.end >= position)
        --next;
    return next == all().end() ? nullptr : &*next;
}

const NamedFields::Field *NamedFields::at(int position, const DisplayText &text) const
{
    const auto isInLine = [&](int other) {
        return !QStringView(text.text)
                    .mid(std::min(position, other), std::abs(position - other))
                    .contains(u'\n');
    };
    const Field *next = from(position);
    if (next && (next->range.start <= position || isInLine(next->range.start)))
        return next;

    const size_t before = next ? size_t(next - all().data()) : all().size();
    return before > 0 && isInLine(all()[before - 1].range.end) ? &all()[before - 1] : nullptr;
}

QString NamedFields::exactPath(const Field &field) const
{
    const FieldPath &path = field.range.path;
    QString name = field.name();
    if (path.field > 0) {
        bool hasOtherSegment = false;
        bool hasOtherRepetition = false;
        for (const Field &each : all()) {
            const FieldPath &other = each.range.path;
            if (other.segment != path.segment)
                continue;
            hasOtherSegment |= other.occurrence > 1;
            hasOtherRepetition |= other.occurrence == path.occurrence && other.field == path.field
                && other.repetition > 1;
        }
        if (path.repetition == 1 && hasOtherRepetition)
            name.insert(FieldRange{path}.name().size(), u"[1]"_s);
        if (path.occurrence == 1 && hasOtherSegment)
            name.insert(path.segment.size(), u"[1]"_s);
        return name;
    }

    // Backward, so that an insertion leaves the shorter paths unchanged.
    for (qsizetype end = name.size(); name.startsWith(u'/') && end > 1;
         end = name.lastIndexOf(u'/', end - 1)) {
        const QString second = name.first(end) + u"[2]"_s;
        const auto isInSecond = [&second](const Field &each) {
            return each.name().startsWith(second);
        };
        if (std::ranges::any_of(all(), isInSecond))
            name.insert(end, u"[1]"_s);
    }
    return name;
}

int NamedFields::codedField(const QString &segment) const
{
    static const QHash<QString, int> hl7{{u"OBX"_s, 3}, {u"OBR"_s, 4}, {u"AL1"_s, 3}, {u"DG1"_s, 3},
                                         {u"PR1"_s, 3}, {u"RXA"_s, 5}, {u"FT1"_s, 7}};
    static const QStringList x12 = u"AMT DTM DTP N1 NM1 PER PRV QTY REF"_s.split(u' ');
    if (m_syntax == ediTypeName)
        return x12.contains(segment) ? 1 : 0;
    return hl7.value(segment);
}

QString NamedFields::pathByCode(const Field &field) const
{
    const FieldPath &path = field.range.path;
    const int number = codedField(path.segment);
    const QString code = value({path.segment, path.occurrence, number});
    const QString exact = exactPath(field);
    const bool isRepeated = exact.startsWith(path.segment + u'[');
    const auto hasCode = [&](const Field &each) {
        const FieldPath &other = each.range.path;
        return other.field == number && other.component == 1 && other.segment == path.segment
            && each.value == code;
    };
    if (number == 0 || !isRepeated || code.isEmpty())
        return exact;

    // X12 repeats whole loops, so the position of a segment means something else in each message.
    if (m_syntax != ediTypeName && std::ranges::count_if(all(), hasCode) > 1)
        return exact;

    const FieldRange key{.path = {path.segment, 1, number}, .hasComponents = m_syntax == hl7Syntax};
    return qualifiedPath(path.segment + exact.mid(exact.indexOf(u']') + 1), key.name(), code);
}

QString NamedFields::description(const Field &field) const
{
    const FieldPath &path = field.range.path;
    if (m_syntax == ediTypeName)
        return x12ElementName(path.segment, path.field);
    if (m_syntax != hl7Syntax || path.field == 0)
        return {};
    const bool isPart = path.component > 1 || field.range.hasComponents;
    return Hl7Names::ofMessage(m_head).label(path.segment, path.field, isPart ? path.component : 0);
}

} // namespace millrace::ui
