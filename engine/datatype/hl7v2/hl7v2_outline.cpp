// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/datatype/hl7v2/hl7v2_outline.h"

#include "engine/datatype/delimiter.h"
#include "engine/datatype/hl7v2/er7_view.h"
#include "engine/text/byte_order_mark.h"
#include "engine/text/xml/xml_tokenizer.h"

#include <QHash>

#include <array>

namespace millrace {

namespace {

constexpr qsizetype segmentNameSize = 3;

bool startsWithSegmentName(QByteArrayView text)
{
    const auto isUpper = [](char c) { return c >= 'A' && c <= 'Z'; };
    const auto isPart = [&](char c) { return isUpper(c) || (c >= '0' && c <= '9'); };
    return text.size() >= segmentNameSize && isUpper(text[0]) && isPart(text[1]) && isPart(text[2]);
}

// Skips a byte order mark, MLLP framing and indentation.
QByteArrayView skipSegmentPadding(QByteArrayView text)
{
    if (text.startsWith(byteOrderMark))
        text = text.sliced(byteOrderMark.size());
    while (!text.isEmpty() && uchar(text.front()) <= ' ')
        text = text.sliced(1);
    return text;
}

class Er7FieldFinder
{
public:
    Er7FieldFinder(QByteArrayView content, size_t maxFields)
        : m_content(content), m_maxFields(maxFields), m_delimiters(findEr7Delimiters(content))
    {}

    Outline find(QByteArrayView segmentDelimiters)
    {
        // Large messages have millions of values, so growing the vector would be costly.
        qsizetype count = 1;
        for (const QByteArrayView delimiter : {m_delimiters.field, m_delimiters.repetition,
                                               m_delimiters.component, m_delimiters.subcomponent})
            count += delimiter.isEmpty() ? 0 : m_content.count(delimiter.front());
        m_outline.fields.reserve(std::min(size_t(count), m_maxFields));

        SegmentReader segments(m_content, segmentDelimiters);
        for (QByteArrayView segment; !m_outline.isTruncated && segments.next(segment);)
            readSegment(skipSegmentPadding(segment));
        return std::move(m_outline);
    }

    Outline findOnly(QByteArrayView name, const std::vector<int> &numbers)
    {
        m_numbers = &numbers;
        // Each kind of line break is looked for with memchr(), which is fast in a long document.
        const std::string_view text(m_content.data(), size_t(m_content.size()));
        size_t nextReturn = text.find('\r');
        size_t nextFeed = text.find('\n');
        for (size_t start = 0; start < text.size() && !m_outline.isTruncated;) {
            const size_t end = std::min({nextReturn, nextFeed, text.size()});
            const QByteArrayView segment = skipSegmentPadding(
                m_content.sliced(qsizetype(start), qsizetype(end - start)));
            if (name.size() == segmentNameSize && segment.startsWith(name))
                readSegment(segment);
            start = end + 1;
            if (end == nextReturn)
                nextReturn = text.find('\r', start);
            else
                nextFeed = text.find('\n', start);
        }
        return std::move(m_outline);
    }

private:
    void readSegment(QByteArrayView segment)
    {
        if (!startsWithSegmentName(segment))
            return;

        const QByteArrayView id = segment.first(segmentNameSize);
        m_next = {};
        FieldPath &path = m_next.path;
        path.segment = QString::fromLatin1(id);
        path.occurrence = ++m_occurrences[path.segment];
        PieceReader fields(segment.sliced(segmentNameSize), m_delimiters.field);
        QByteArrayView field;
        fields.next(field);
        if (isHeaderSegment(id) && fields.next(field)) {
            path.field = 1;
            add(QByteArrayView(field.data() - m_delimiters.field.size(), field.data()));
            path.field = 2;
            add(field);
            skipExtraHeaderSeparator(field, fields);
        }

        while (fields.next(field)) {
            ++path.field;
            if (m_numbers && std::ranges::count(*m_numbers, path.field) == 0)
                continue;
            PieceReader repetitions(field, m_delimiters.repetition);
            QByteArrayView repetition;
            for (path.repetition = 1; repetitions.next(repetition); ++path.repetition)
                readRepetition(repetition);
        }
    }

    void readRepetition(QByteArrayView repetition)
    {
        FieldPath &path = m_next.path;
        PieceReader components(repetition, m_delimiters.component);
        QByteArrayView component;
        for (path.component = 1; components.next(component); ++path.component) {
            m_next.hasComponents = component.size() < repetition.size();
            PieceReader subcomponents(component, m_delimiters.subcomponent);
            QByteArrayView value;
            for (path.subcomponent = 1; subcomponents.next(value); ++path.subcomponent) {
                m_next.hasSubcomponents = value.size() < component.size();
                add(value);
            }
        }
    }

    void add(QByteArrayView value)
    {
        m_next.start = m_next.outerStart = int(value.data() - m_content.data());
        m_next.end = m_next.outerEnd = m_next.start + int(value.size());
        if (m_outline.fields.size() < m_maxFields)
            m_outline.fields.push_back(m_next);
        else
            m_outline.isTruncated = true;
    }

    const QByteArrayView m_content;
    const size_t m_maxFields;
    const Er7Delimiters m_delimiters;
    const std::vector<int> *m_numbers = nullptr; // The fields to read, or null for all.
    QHash<QString, int> m_occurrences;
    FieldRange m_next;
    Outline m_outline;
};

class XmlFieldFinder
{
public:
    explicit XmlFieldFinder(QByteArrayView xml) : m_xml(xml) {}

    std::vector<FieldRange> find()
    {
        for (qsizetype at = m_xml.indexOf('<'); at >= 0;)
            at = m_xml.indexOf('<', readMarkup(at));
        endElement(m_xml.size(), m_xml.size());
        return std::move(m_fields);
    }

private:
    // Returns the offset at which to continue.
    qsizetype readMarkup(qsizetype start)
    {
        const QByteArrayView rest = m_xml.sliced(start);
        // Within a value, a section is part of it. Elsewhere it may contain a whole message.
        if (m_leaf && rest.startsWith("<![CDATA[")) {
            const qsizetype close = m_xml.indexOf("]]>", start);
            return close < 0 ? m_xml.size() : close + 3;
        }
        if (rest.startsWith("<!") || rest.startsWith("<?"))
            return m_leaf ? pastNextBracket(start) : start + 2;

        XmlTokenizer tag(m_xml, start);
        const bool isMalformed = tag.next() == XmlTokenizer::Token::Error;
        const bool isEndTag = rest.startsWith("</");
        if (tag.name().isEmpty() && !isEndTag)
            return tag.end();

        const qsizetype end = isMalformed ? pastNextBracket(start) : tag.end();
        if (isEndTag) {
            endElement(start, end);
        } else {
            startElement(tag.name(), start, end);
            if (m_xml.first(end).endsWith("/>"))
                endElement(end, end);
        }
        return end;
    }

    qsizetype pastNextBracket(qsizetype from) const
    {
        const qsizetype found = m_xml.indexOf('>', from);
        return found < 0 ? m_xml.size() : found + 1;
    }

    void startElement(QByteArrayView name, qsizetype start, qsizetype end)
    {
        m_leaf.reset();
        PieceReader parts(name, ".");
        QByteArrayView id;
        parts.next(id);
        if (id.size() != segmentNameSize || !startsWithSegmentName(id))
            return;

        std::array numbers{1, 1, 1};
        size_t depth = 0;
        for (QByteArrayView part; parts.next(part);) {
            bool isNumber = false;
            const int number = part.toInt(&isNumber);
            if (!isNumber || depth == numbers.size())
                return;
            numbers[depth++] = number;
        }

        if (m_segment != QLatin1String(id))
            m_segment = QString::fromLatin1(id);
        int &occurrence = m_occurrences[m_segment];
        if (depth == 0) {
            ++occurrence;
            m_repetitions.clear();
            return;
        }

        occurrence = std::max(1, occurrence); // A fragment may lack the segment's element.
        int &repetition = m_repetitions[numbers[0]];
        if (depth == 1)
            ++repetition;
        const FieldPath path{m_segment,  occurrence, numbers[0], std::max(1, repetition),
                             numbers[1], numbers[2]};
        m_leaf = FieldRange{path, int(end), 0, int(start), 0, depth > 1, depth > 2};
    }

    void endElement(qsizetype start, qsizetype end)
    {
        if (!m_leaf)
            return;
        m_leaf->end = int(start);
        m_leaf->outerEnd = int(end);
        m_fields.push_back(std::move(*m_leaf));
        m_leaf.reset();
    }

    const QByteArrayView m_xml;
    QString m_segment; // Shared by the paths of consecutive values.
    QHash<QString, int> m_occurrences;
    QHash<int, int> m_repetitions;
    std::optional<FieldRange> m_leaf; // The open element, as long as it has no children.
    std::vector<FieldRange> m_fields;
};

} // namespace

Er7Delimiters findEr7Delimiters(QByteArrayView content)
{
    QByteArrayView header = skipSegmentPadding(content);
    SegmentReader lines(content, "\r\n");
    for (QByteArrayView line; lines.next(line);) {
        line = skipSegmentPadding(line);
        const qsizetype at = line.indexOf("MSH");
        // Inside another segment, "MSH" is data, as in the name RAMSHAW.
        const bool isData = at > 0 && startsWithSegmentName(line) && line[segmentNameSize] == '|';
        if (at >= 0 && !isData) {
            header = line.sliced(at);
            break;
        }
    }
    return Er7Delimiters::of(header.first(findAnyOf(header, "\r\n")));
}

Outline er7Outline(QByteArrayView content, const QByteArray &segmentDelimiter, size_t maxFields)
{
    const QByteArray delimiters = segmentDelimiter + "\r\n";
    return Er7FieldFinder(content, maxFields).find(delimiters);
}

Outline er7OutlineOfFields(QByteArrayView content, const QString &segment,
                           const std::vector<int> &numbers, size_t maxFields)
{
    return Er7FieldFinder(content, maxFields).findOnly(segment.toLatin1(), numbers);
}

std::vector<FieldRange> hl7XmlFields(QByteArrayView xml)
{
    return XmlFieldFinder(xml).find();
}

} // namespace millrace
