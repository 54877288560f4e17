// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/base/literals.h"
#include "engine/datatype/delimiter.h"
#include "engine/datatype/edi/edi.h"
#include "engine/datatype/numbered_names.h"
#include "engine/datatype/outline_builder.h"
#include "engine/datatype/xml_text_writer.h"

#include <algorithm>
#include <cctype>

namespace millrace {

namespace {

constexpr qsizetype minEdiLength = 3;
// The length of an ISA segment, including its delimiter, in UTF-16 code units.
constexpr qsizetype isaLength = 106;

class EdiReader
{
public:
    EdiReader(QByteArrayView message, const EdiDelimiters &delimiters)
        : m_message(message), m_delimiters(delimiters), m_xml(message.size() * 5 + 256)
    {}

    Result<QByteArray> read();

private:
    void openRoot(QByteArrayView name);
    void readSegment(QByteArrayView segment);
    void readElement(QByteArrayView element);
    void writeValue(int number, QByteArrayView value);

    const QByteArrayView m_message;
    const EdiDelimiters &m_delimiters;
    XmlTextWriter m_xml;
    ElementPath m_path;
};

Result<QByteArray> EdiReader::read()
{
    m_xml.raw("<?xml version=\"1.0\" encoding=\"UTF-8\"?>");
    QByteArrayView root;
    SegmentReader segments(m_message, m_delimiters.segment);
    qsizetype number = 0;
    for (QByteArrayView segment; segments.next(segment);) {
        QByteArrayView id;
        PieceReader(segment, m_delimiters.element).next(id);
        if (trimmed(segment).isEmpty())
            continue;
        ++number;
        if (trimmed(id).contains('\n')) {
            return Error{
                ErrorCode::Invalid,
                u"Segment %1 has a line break in its ID, and line breaks are not among the segment delimiters."_s
                    .arg(number)};
        }
        if (root.isEmpty()) {
            root = trimmed(id) == "ISA" ? "X12Transaction" : "EDIMessage";
            openRoot(root);
        }
        readSegment(segment);
    }
    if (root.isEmpty()) { // made of segment delimiters only
        root = "EDIMessage";
        openRoot(root);
    }
    m_xml.close(root);
    return m_xml.take();
}

void EdiReader::openRoot(QByteArrayView name)
{
    m_xml.raw("<");
    m_xml.raw(name);
    const auto attribute = [this](QByteArrayView start, QByteArrayView value) {
        m_xml.raw(start);
        m_xml.text(value);
        m_xml.raw("\"");
    };
    attribute(" segmentDelimiter=\"", m_delimiters.segment);
    attribute(" elementDelimiter=\"", m_delimiters.element);
    attribute(" subelementDelimiter=\"", m_delimiters.subelement);
    m_xml.raw(">");
}

void EdiReader::readSegment(QByteArrayView segment)
{
    PieceReader elements(segment, m_delimiters.element);
    QByteArrayView element;
    elements.next(element);
    m_path.begin(trimmed(element));
    m_xml.open(m_path);
    for (int number = 1; elements.next(element); ++number) {
        const ElementPath::Child child(m_path, number, 2);
        m_xml.open(m_path);
        if (!element.isEmpty())
            readElement(element);
        m_xml.close(m_path);
    }
    m_xml.close(m_path);
}

void EdiReader::readElement(QByteArrayView element)
{
    PieceReader subelements(element, m_delimiters.subelement);
    int number = 0;
    for (QByteArrayView subelement; subelements.next(subelement);) {
        const ElementPath::Child child(m_path, ++number);
        m_xml.open(m_path);
        m_xml.text(subelement);
        m_xml.close(m_path);
    }
}

void outlineEdiElement(OutlineBuilder &builder, ElementPath &path, QByteArrayView element,
                       QByteArrayView delimiter)
{
    builder.open(path, builder.offsetOf(element));
    builder.current().value = QString::fromUtf8(element);
    PieceReader subelements(element, delimiter);
    QByteArrayView subelement;
    for (int number = 1; !builder.isFull() && subelements.next(subelement); ++number) {
        const ElementPath::Child child(path, number);
        if (!subelement.isEmpty() && subelement.size() < element.size())
            builder.addLeaf(path, subelement);
    }
    builder.close(builder.offsetOf(element) + element.size());
}

// Returns the offset of ISA16 in a header that has its fixed widths, or -1 if it is too short.
qsizetype paddedOffsetOfIsa16(QByteArrayView message)
{
    qsizetype at = 0;
    for (qsizetype position = 0; position < isaLength - 2;) {
        const QByteArrayView character = characterAt(message, at);
        if (character.isEmpty())
            return -1;
        at += character.size();
        position += utf16Length(character);
    }
    return at;
}

// Returns the offset after the 16th `separator`, or -1 unless two other delimiters are there.
qsizetype countedOffsetOfIsa16(QByteArrayView message, QByteArrayView separator)
{
    constexpr int isaElements = 16;
    PieceReader elements(message, separator);
    QByteArrayView element;
    for (int number = 0; number <= isaElements; ++number) {
        if (!elements.next(element))
            return -1;
    }
    const auto isText = [](char c) { return c == ' ' || std::isalnum(uchar(c)) != 0; };
    const bool hasDelimiters = element.size() >= 2 && !isText(element[0]) && !isText(element[1]);
    return hasDelimiters ? element.data() - message.data() : -1;
}

} // namespace

EdiDelimiters EdiDelimiters::inferredFrom(QByteArrayView message) const
{
    if (!message.startsWith("ISA"))
        return *this;

    // Counting also works without padding, but not if a value contains the separator.
    EdiDelimiters found;
    found.element = characterAt(message, 3).toByteArray();
    qsizetype at = countedOffsetOfIsa16(message, found.element);
    if (at < 0)
        at = paddedOffsetOfIsa16(message);
    if (at < 0)
        return *this;

    found.subelement = characterAt(message, at).toByteArray();
    at += found.subelement.size();
    found.segment = characterAt(message, at).toByteArray();
    if (found.segment.isEmpty())
        return *this;

    if (message.sliced(at + found.segment.size()).startsWith('\n'))
        found.segment += '\n';
    return found;
}

std::optional<QByteArray> unwrappedX12(QByteArrayView message)
{
    if (!message.startsWith("ISA") || !message.contains('\n'))
        return std::nullopt;

    // A header that is broken proves the wrapping. Otherwise at least two full lines must, because
    // a single line break may belong to a value.
    const QByteArrayList lines =
        convertLineBreaks(trimmed(message).toByteArray(), "\n").split('\n');
    const qsizetype width = utf16Length(lines.front());
    const auto isFull = [&](const QByteArray &line) {
        return line.size() == lines.front().size() || utf16Length(line) == width;
    };
    const bool hasFixedWidth = lines.size() > 2
        && std::all_of(lines.begin(), lines.end() - 1, isFull);
    if (width >= isaLength && !hasFixedWidth)
        return std::nullopt;

    // If a line break ends the header, joining puts the next segment's ID or indent in its place.
    const QByteArray joined = lines.join();
    const QString header = QString::fromUtf8(joined.left(4 * isaLength)).left(isaLength);
    const bool isHeader = header.size() == isaLength && header.count(header[3]) == 16
        && header[isaLength - 3] == header[3] && !header.back().isLetterOrNumber()
        && header.back() != u' ' && header.back() != u'\t';
    return isHeader ? std::optional(joined) : std::nullopt;
}

Result<QByteArray> ediToXml(const QByteArray &message, const EdiDelimiters &delimiters)
{
    // A carriage return is kept if it delimits segments, and is otherwise an ordinary line break.
    const QByteArray lines = delimiters.segment.contains('\r') ? message
                                                               : convertLineBreaks(message, "\n");
    const QByteArrayView text = trimmed(lines);
    if (text.size() < minEdiLength * 3 && utf16Length(text) < minEdiLength)
        return Error{
            ErrorCode::Invalid,
            u"Unable to parse message. It is NULL or too short. %1"_s.arg(QString::fromUtf8(text))};
    return EdiReader(text, delimiters).read();
}

Outline ediOutline(QByteArrayView message, const EdiDelimiters &delimiters, size_t maxNodes)
{
    OutlineBuilder builder(message, maxNodes);
    QByteArray segmentEnds = delimiters.segment;
    if (segmentEnds.contains('\n'))
        segmentEnds += '\r'; // ediToXml() converts line breaks, which would shift the offsets.
    SegmentReader segments(trimmed(message), segmentEnds);
    ElementPath path;
    for (QByteArrayView segment; !builder.isFull() && segments.next(segment);) {
        PieceReader elements(segment, delimiters.element);
        QByteArrayView element;
        elements.next(element);
        path.begin(trimmed(element));
        builder.open(path, builder.offsetOf(trimmed(element)));
        for (int number = 1; elements.next(element); ++number) {
            const ElementPath::Child child(path, number, 2);
            if (!element.isEmpty())
                outlineEdiElement(builder, path, element, delimiters.subelement);
        }
        builder.close(builder.offsetOf(segment) + segment.size());
    }
    return builder.take();
}

} // namespace millrace
