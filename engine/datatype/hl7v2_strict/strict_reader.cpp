// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/base/literals.h"
#include "engine/datatype/delimiter.h"
#include "engine/datatype/hl7v2/hl7v2_header.h"
#include "engine/datatype/hl7v2_strict/group_tracker.h"
#include "engine/datatype/hl7v2_strict/strict_parser.h"
#include "engine/datatype/hl7v2_strict/strict_value.h"
#include "engine/datatype/xml_text_writer.h"
#include "engine/text/xml/original_value.h"
#include "engine/text/xml/xml_escaping.h"

namespace millrace {

namespace {

QByteArrayView pieceNumbered(QByteArrayView text, QByteArrayView delimiter, int number)
{
    PieceReader pieces(text, delimiter);
    for (int at = 0; at < number; ++at) {
        if (!pieces.next(text))
            return {};
    }
    return text;
}

QByteArrayView withoutLast(QByteArrayView text, QByteArrayView delimiter)
{
    return text.endsWith(delimiter) ? text.chopped(delimiter.size()) : text;
}

class StrictReader
{
public:
    StrictReader(QByteArrayView message, Hl7Validation validation)
        : m_message(trimmed(message)),
          m_header(readHeader(m_message, {.convertLineBreaks = false})),
          m_delimiters(m_header.delimiters), m_validation(validation), m_xml(message.size() * 8)
    {}

    // Reads a message of an unknown structure too, without groups.
    Result<void> read();
    Result<QByteArray> takeXml();
    MessageMetaData metaData() const;

private:
    // How far a value has been split.
    enum class Depth { Field, Component, Subcomponent };

    Result<void> findStructure();
    void readSegment(QByteArrayView segment, GroupTracker &groups);
    void readFields(QByteArrayView segment);
    void readField(QByteArrayView field, const Hl7Type *type);
    const Hl7Type *declaredType(QByteArrayView segment, int typeField);
    void writeValue(const QByteArray &name, QByteArrayView er7, const Hl7Type *type, Depth depth);
    void writePrimitive(const QByteArray &name, QByteArrayView er7, const Hl7Type *type);
    void writeText(QByteArrayView name, const Hl7Text &text, QByteArrayView original = {});
    void writeTransition(const GroupTracker::Transition &transition);
    void open(QByteArrayView tag);
    void close(QByteArrayView name);
    void newLine();
    QByteArrayView withoutEmptyEnd(QByteArrayView er7) const;
    QByteArray fieldName() const;
    void fail(const QString &problem);

    const QByteArrayView m_message;
    const Hl7v2Header m_header;
    const Er7Delimiters &m_delimiters;
    const Hl7Validation m_validation;
    const Hl7Definitions *m_definitions = nullptr;
    const Hl7Structure *m_structure = nullptr;
    XmlTextWriter m_xml;
    int m_indentation = 0;
    QByteArray m_segment;
    qsizetype m_segmentNumber = 0;
    qsizetype m_field = 0;
    std::optional<Error> m_failure;
};

Result<void> StrictReader::read()
{
    RETURN_IF_ERROR(findStructure());
    const Hl7Structure generic{.name = "GenericMessage",
                               .children = {{.name = "MSH", .children = {}}}};
    const Hl7Structure &structure = m_structure ? *m_structure : generic;
    m_xml.raw("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<" + structure.name
              + " xmlns=\"urn:hl7-org:v2xml\">");
    ++m_indentation;
    GroupTracker groups(structure);
    SegmentReader segments(m_message, "\r");
    for (QByteArrayView segment; !m_failure && segments.next(segment);) {
        if (segment = withoutLeadingBlanks(segment); !segment.isEmpty())
            readSegment(segment, groups);
    }
    if (m_failure)
        return *m_failure;
    writeTransition(groups.finish());
    close(structure.name);
    m_xml.raw("\n");
    return {};
}

Result<QByteArray> StrictReader::takeXml()
{
    if (m_structure)
        return m_xml.take();
    return Error{
        ErrorCode::Invalid,
        u"MSH-9: HL7 %1 has no message structure for \"%2\""_s.arg(
            QString::fromUtf8(m_definitions->version()), QString::fromUtf8(m_header.field(9)))};
}

MessageMetaData StrictReader::metaData() const
{
    const auto value = [this](int field, int component) -> std::optional<QString> {
        const QByteArrayView first = pieceNumbered(m_header.field(field), m_delimiters.repetition,
                                                   1);
        const QByteArrayView er7 = firstHl7Value(
            pieceNumbered(first, m_delimiters.component, component), m_delimiters);
        if (er7.isEmpty())
            return std::nullopt;
        return QString::fromUtf8(decodeHl7Text(er7, m_delimiters).front().text);
    };
    const QString missing = u"null"_s; // As in OIE.
    return {value(4, 1), value(9, 1).value_or(missing) + u'-' + value(9, 2).value_or(missing),
            QString::fromUtf8(m_definitions->version())};
}

Result<void> StrictReader::findStructure()
{
    if (m_header.id != "MSH")
        return Error{ErrorCode::Invalid, u"The message does not start with an MSH segment"_s};
    if (const qsizetype length = utf16Length(m_header.field(2));
        length < 4 || length > 5 || m_delimiters.subcomponent.isEmpty())
        return Error{ErrorCode::Invalid, u"MSH-2 must have four or five encoding characters"_s};

    const QByteArrayView version = m_header.component(12, 1);
    m_definitions = Hl7Definitions::of(version);
    if (!m_definitions) {
        return Error{
            ErrorCode::Invalid,
            u"MSH-12: the HL7 version \"%1\" is unknown"_s.arg(QString::fromUtf8(version))};
    }

    const QByteArrayView type = m_header.component(9, 1);
    const QByteArrayView event = m_header.component(9, 2);
    if (const QByteArrayView name = m_header.component(9, 3); !name.isEmpty())
        m_structure = m_definitions->structure(name);
    else if (type == "ACK")
        m_structure = m_definitions->structure(type);
    else if (!event.isEmpty())
        m_structure = m_definitions->structureOfEvent(type.toByteArray().append('_').append(event));
    else
        return Error{ErrorCode::Invalid, u"MSH-9 has neither an event nor a message structure"_s};
    return {};
}

void StrictReader::readSegment(QByteArrayView segment, GroupTracker &groups)
{
    ++m_segmentNumber;
    m_field = 0;
    m_segment = pieceNumbered(segment, m_delimiters.field, 1).toByteArray();
    if (m_segment.size() != 3 || m_segment.contains('.') || !isXmlName(m_segment)) {
        m_failure = {ErrorCode::Invalid,
                     u"Segment %1 does not start with a segment name"_s.arg(m_segmentNumber)};
        return;
    }

    const GroupTracker::Transition transition = groups.place(m_segment);
    if (m_validation == Hl7Validation::On && transition.violatedChoice) {
        fail(u"%1 may have only one of its alternatives"_s.arg(
            QString::fromUtf8(transition.violatedChoice->name)));
    }

    writeTransition(transition);
    while (segment.size() > m_segment.size() && segment.endsWith(m_delimiters.field))
        segment.chop(m_delimiters.field.size());
    QByteArray tag = m_segment;
    if (transition.isMisplaced)
        tag.append(' ').append(misplacedAttribute).append("=\"true\"");
    if (segment.size() == m_segment.size()) {
        newLine();
        m_xml.raw('<' + tag + "/>");
        return;
    }

    open(tag);
    readFields(segment);
    close(m_segment);
}

void StrictReader::readFields(QByteArrayView segment)
{
    const Hl7Type *definition = m_definitions->segment(m_segment);
    PieceReader fields(segment, m_delimiters.field);
    QByteArrayView field;
    fields.next(field);
    if (isHeaderSegment(m_segment) && fields.next(field)) {
        for (const QByteArrayView characters : {m_delimiters.field, field}) {
            ++m_field;
            writeText(fieldName(), {{characters.toByteArray()}});
        }
    }

    while (fields.next(field)) {
        ++m_field;
        Budget::spend(1);
        if (field.isEmpty())
            continue;
        const Hl7Type *type = definition ? definition->part(m_field) : nullptr;
        if (!type && m_segment == "OBX" && m_field == 5)
            type = declaredType(segment, 2);
        else if (!type && m_segment == "MFE" && m_field == 4 && m_definitions->version() > "2.3")
            type = declaredType(segment, 5);
        readField(field, type);
    }
}

// An empty repetition is written only if it gives a later one its position.
void StrictReader::readField(QByteArrayView field, const Hl7Type *type)
{
    const QByteArray name = fieldName();
    PieceReader repetitions(field, m_delimiters.repetition);
    qsizetype skipped = 0;
    for (QByteArrayView repetition; repetitions.next(repetition);) {
        Budget::spend(1);
        if (withoutEmptyEnd(repetition).isEmpty()) {
            ++skipped;
            continue;
        }
        for (; skipped > 0; --skipped)
            writeText(name, {});
        writeValue(name, repetition, type, Depth::Field);
    }
}

const Hl7Type *StrictReader::declaredType(QByteArrayView segment, int typeField)
{
    const QByteArrayView field = pieceNumbered(segment, m_delimiters.field, typeField + 1);
    const QByteArrayView name = firstHl7Value(pieceNumbered(field, m_delimiters.repetition, 1),
                                              m_delimiters);
    const Hl7Type *type = m_definitions->type(name);
    if (!type) {
        fail(u"field %1 must name a data type of HL7 %2"_s.arg(typeField).arg(
            QString::fromUtf8(m_definitions->version())));
    }
    return type;
}

// A null `type` is unknown, and has parts if the value has separators.
void StrictReader::writeValue(const QByteArray &name, QByteArrayView er7, const Hl7Type *type,
                              Depth depth)
{
    if (withoutEmptyEnd(er7).isEmpty())
        return;

    const QByteArrayView significant = withoutLast(withoutLast(er7, m_delimiters.component),
                                                   m_delimiters.subcomponent);
    if (type ? type->parts.empty() : firstHl7Value(significant, m_delimiters) == significant)
        return writePrimitive(name, withoutEmptyEnd(er7), type);
    if (type && trimmed(withoutEmptyEnd(er7)).isEmpty())
        return;

    open(name);
    const QByteArray prefix = (type ? type->name : QByteArray("UNKNOWN")) + '.';
    PieceReader parts(er7,
                      depth == Depth::Field ? m_delimiters.component : m_delimiters.subcomponent);
    qsizetype number = 1;
    for (QByteArrayView part; parts.next(part); ++number) {
        Budget::spend(1);
        if (!part.isEmpty()) {
            writeValue(prefix + QByteArray::number(number), part,
                       type ? type->part(number) : nullptr,
                       depth == Depth::Field ? Depth::Component : Depth::Subcomponent);
        }
    }
    close(name);
}

void StrictReader::writePrimitive(const QByteArray &name, QByteArrayView er7, const Hl7Type *type)
{
    const Hl7Spacing spacing = spacingOfField(m_segment, m_field);
    QByteArray value = er7.toByteArray();
    // Senders often leave an ampersand in an observation unescaped.
    if (type && name == "OBX.5") {
        const QByteArray escape = m_delimiters.escape.toByteArray();
        const qsizetype length = pieceNumbered(er7, m_delimiters.component, 1).size();
        value = value.first(length).replace(m_delimiters.subcomponent,
                                            QByteArray(escape + 'T' + escape))
            + value.sliced(length);
    }
    // OIE treats these spaces as padding.
    while (type && (type->name == "ST" || type->name == "FT") && value.startsWith(' '))
        value.remove(0, 1);
    while (type && type->name == "TX" && value.endsWith(' '))
        value.chop(1);
    if (value.isEmpty())
        return;

    const QByteArrayView first = firstHl7Value(value, m_delimiters);
    if (type && m_validation == Hl7Validation::On) {
        const QString expected = hl7ValueProblem(*type, first, m_definitions->version());
        if (!expected.isEmpty())
            fail(u"%1 must be %2"_s.arg(QString::fromUtf8(name), expected));
    }
    const Hl7Text text = decodeHl7Text(first, m_delimiters);
    const bool isConveyed = first.size() == value.size()
        && (findDelimiter(first, m_delimiters.escape) < 0
            || encodeHl7Text(text, m_delimiters, spacing)
                == (spacing == Hl7Spacing::Trim ? value.trimmed() : value));
    writeText(name, text, isConveyed ? QByteArrayView() : value);
}

void StrictReader::writeText(QByteArrayView name, const Hl7Text &text, QByteArrayView original)
{
    newLine();
    if (original.isEmpty()) {
        m_xml.open(name);
    } else {
        m_xml.open(name.toByteArray() + ' ' + originalValueAttribute.toByteArray() + "=\""
                   + xmlAttributeEscaper.escaped(original) + '"');
    }
    for (const Hl7TextRun &run : text) {
        if (run.isCommand)
            m_xml.raw("<escape V=\"" + xmlAttributeEscaper.escaped(run.text) + "\"/>");
        else
            m_xml.plainText(run.text);
    }
    m_xml.close(name);
}

void StrictReader::writeTransition(const GroupTracker::Transition &transition)
{
    for (const Hl7Structure *group : transition.closed)
        close(group->name);
    for (const Hl7Structure *group : transition.opened)
        open(group->name);
}

void StrictReader::open(QByteArrayView tag)
{
    newLine();
    m_xml.open(tag);
    ++m_indentation;
}

void StrictReader::close(QByteArrayView name)
{
    --m_indentation;
    newLine();
    m_xml.close(name);
}

void StrictReader::newLine()
{
    m_xml.raw("\n");
    for (int level = 0; level < m_indentation; ++level)
        m_xml.raw("    ");
}

QByteArrayView StrictReader::withoutEmptyEnd(QByteArrayView er7) const
{
    for (qsizetype before = -1; before != er7.size();) {
        before = er7.size();
        er7 = withoutLast(withoutLast(er7, m_delimiters.component), m_delimiters.subcomponent);
    }
    return er7;
}

QByteArray StrictReader::fieldName() const
{
    // OIE's name for these fields avoids a file name that Windows reserves.
    const bool isRenamed = m_segment == "CON" && m_definitions->segment(m_segment);
    return m_segment + (isRenamed ? "_." : ".") + QByteArray::number(m_field);
}

void StrictReader::fail(const QString &problem)
{
    if (m_failure)
        return;
    const QString field = m_field > 0 ? u"-%1"_s.arg(m_field) : QString();
    m_failure = {ErrorCode::Invalid,
                 u"%1%2 in segment %3: %4"_s.arg(QString::fromUtf8(m_segment), field,
                                                 QString::number(m_segmentNumber), problem)};
}

} // namespace

Result<QByteArray> er7ToV2Xml(QByteArrayView message, Hl7Validation validation)
{
    StrictReader reader(message, validation);
    RETURN_IF_ERROR(reader.read());
    return reader.takeXml();
}

Result<MessageMetaData> checkEr7(QByteArrayView message, Hl7Validation validation)
{
    const Budget::Scope temporary;
    StrictReader reader(message, validation);
    RETURN_IF_ERROR(reader.read());
    return reader.metaData();
}

} // namespace millrace
