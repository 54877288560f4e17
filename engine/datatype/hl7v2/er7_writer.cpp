// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/base/byte_builder.h"
#include "engine/base/literals.h"
#include "engine/datatype/delimiter.h"
#include "engine/datatype/hl7v2/er7_escaping.h"
#include "engine/datatype/hl7v2/er7_view.h"
#include "engine/text/xml/part_name.h"
#include "engine/text/xml/xml_reader.h"

#include <QRegularExpression>

#include <algorithm>
#include <array>
#include <optional>
#include <utility>

namespace millrace {

namespace {

// Returns the text of the first element named `name`. Searches the bytes, because the preceding XML
// may be malformed.
QByteArray firstTextOf(QByteArrayView document, QByteArrayView name)
{
    const QByteArray opening = '<' + name.toByteArray() + '>';
    const qsizetype at = document.indexOf(opening);
    if (at < 0)
        return {};
    XmlReader reader(document.sliced(at));
    reader.next();
    return reader.next() == XmlReader::Token::Text ? reader.text().toByteArray() : QByteArray();
}

// FileUtil.encode() wraps its lines. Those breaks mean nothing, but an escape sequence would be
// decoded as data.
bool isWrappedBase64(const QByteArray &value)
{
    static const QRegularExpression lines(
        uR"(\A(?:[^\r\n]*\^)?(?:(?:[A-Za-z\d+/]{76}|[A-Za-z\d+/]{64})\R)*+(?:[A-Za-z\d+/=]{4})*+\s*\z)"_s);
    constexpr qsizetype shortestLine = 64;
    const bool hasOneLongWord = value.size() >= shortestLine || value.trimmed().endsWith('=');
    return hasOneLongWord && QString::fromLatin1(value).contains(lines);
}

// "PID" is a segment, "PID.3" a field, "PID.3.1" a component and "PID.3.1.2" a subcomponent. As in
// OIE, the separator before an element is that of its previous sibling, so an element at the wrong
// level begins in the position where it was put. Skipped numbers are filled with separators, and
// nothing is reordered.
class Er7Writer
{
public:
    Er7Writer(QByteArrayView segmentDelimiter, qsizetype expectedSize,
              LineFeeds lineFeeds = LineFeeds::EndSegments)
        : m_segmentDelimiter(segmentDelimiter), m_lineFeeds(lineFeeds), m_out(expectedSize)
    {}

    void setFieldDelimiter(const QByteArray &delimiter) { m_fieldDelimiter = delimiter; }
    void adoptDelimiters(QByteArrayView encodingCharacters);

    // Returns false if the name has no valid number.
    bool startElement(QByteArrayView name, const PartName &part);
    void endElement(QByteArrayView name);
    void text(QByteArrayView text);
    // Writes the content of the element that has just started by copying its source. Returns false
    // unless that gives the same result as writing its children.
    bool copy(const Er7View &view, XmlPart content);
    int depth() const { return m_depth; }
    QByteArray take() { return m_out.take(); }
    QByteArrayView delimiterOf(int dots) const;
    QByteArrayView repetitionDelimiter() const { return m_repetitionDelimiter; }

private:
    void startSegment(QByteArrayView name);
    void startField(QByteArrayView name, int number);
    void separateField();
    void startPart(int &last, const PartName &part);
    void separate(int dots, int skipped);
    bool endsField(QByteArrayView value) const;
    void escapeEarlierValue();

    const QByteArrayView m_segmentDelimiter;
    const LineFeeds m_lineFeeds;
    QByteArray m_fieldDelimiter = "|";
    QByteArray m_componentDelimiter = "^";
    QByteArray m_repetitionDelimiter = "~";
    QByteArray m_subcomponentDelimiter = "&";
    QByteArray m_escapeCharacter = "\\";

    ByteBuilder m_out;
    int m_depth = 0; // The number of open elements.
    bool m_wholeMessage = false; // the root is HL7Message: segments end with their delimiter
    int m_openSegments = 0;
    int m_segmentDepth = 0; // That of the outermost open segment, or 0.
    QByteArray m_segmentText; // Text directly in that segment, which waits for the next field.
    bool m_fieldWritten = false; // in this segment
    int m_pending = 0; // The level, in dots, of the separator before the next element, or 0.
    bool m_afterPart = false; // The last element that ended was not a segment.
    std::string m_fieldName; // The name of the last field in this segment.
    int m_field = 0; // The last position written, or 0.
    int m_component = 0;
    int m_subcomponent = 0;
    std::optional<qsizetype> m_encodingStart; // in MSH.2: where its text begins in m_out
    bool m_inSeparatorField = false; // in MSH.1
    // Where in m_out the last value of this segment is, if it has a field separator or a line
    // break. A script may append fields or segments that way, so only a later value makes it text.
    std::optional<std::pair<qsizetype, qsizetype>> m_unescapedValue;
};

bool Er7Writer::startElement(QByteArrayView name, const PartName &part)
{
    const bool isRoot = ++m_depth == 1;
    if (part.dots == 0) {
        if (isRoot && name == "HL7Message")
            m_wholeMessage = true;
        else
            startSegment(name);
        return true;
    }

    if (part.number < 0)
        return false;
    if (isRoot) // A fragment gets no leading separators.
        return true;

    if (part.dots == 1) {
        startField(name, part.number);
    } else if (part.dots == 2) {
        startPart(m_component, part);
        m_subcomponent = 0;
    } else if (part.dots == 3) {
        startPart(m_subcomponent, part);
    } else {
        separate(part.dots, 0);
    }
    return true;
}

void Er7Writer::startSegment(QByteArrayView name)
{
    if (m_openSegments++ > 0) {
        separate(0, 0);
    } else {
        m_segmentDepth = m_depth;
        if (m_pending > 0) // OIE joins the segment to a part that is outside of any segment.
            m_out.append(m_segmentDelimiter);
    }
    m_out.append(name);
    m_unescapedValue.reset();
    m_fieldWritten = false;
    m_pending = 1;
    m_fieldName.clear();
    m_field = 0;
}

void Er7Writer::startField(QByteArrayView name, int number)
{
    const bool isHeader = number <= 2 && isHeaderSegment(name.first(name.indexOf('.')));
    if (isHeader && number == 1) {
        m_out.append(m_fieldDelimiter);
        m_inSeparatorField = true;
    } else if (isHeader && number == 2) {
        m_out.repeat(m_fieldDelimiter, m_field == 0 ? 1 : 0);
        m_encodingStart = m_out.size();
    } else if (name == QByteArrayView(m_fieldName)) {
        m_out.append(m_repetitionDelimiter);
    } else {
        separate(1, number - m_field - 1);
    }
    m_fieldWritten = true;
    m_pending = 0;
    m_fieldName.assign(name.data(), size_t(name.size()));
    m_field = number;
    m_component = m_subcomponent = 0;
}

// Text that is directly in a segment begins the next field, so it moves no other value.
void Er7Writer::separateField()
{
    m_out.append(m_fieldDelimiter);
    if (!m_segmentText.isEmpty()) {
        m_out.append(m_segmentText);
        m_segmentText.clear();
    }
    m_fieldWritten = true;
}

void Er7Writer::startPart(int &last, const PartName &part)
{
    separate(part.dots, part.number - last - 1);
    last = std::max(1, part.number);
}

// Writes the separators before an element that has `dots` in its name and skips `skipped` numbers.
// If a smaller part has taken a skipped position, their separators are enough to end it.
void Er7Writer::separate(int dots, int skipped)
{
    if (m_pending == 1)
        separateField();
    else if (m_pending > 1 && (m_pending <= dots || skipped <= 0))
        m_out.append(delimiterOf(m_pending));
    m_pending = 0;
    if (skipped > 0)
        m_out.repeat(delimiterOf(dots), skipped);
}

QByteArrayView Er7Writer::delimiterOf(int dots) const
{
    switch (dots) {
    case 0: return m_segmentDelimiter;
    case 1: return m_fieldDelimiter;
    case 2: return m_componentDelimiter;
    case 3: return m_subcomponentDelimiter;
    default: return "";
    }
}

void Er7Writer::endElement(QByteArrayView name)
{
    const bool isRoot = --m_depth == 0;
    const int dots = int(std::count(name.begin(), name.end(), '.'));
    if (dots == 1) {
        m_inSeparatorField = false;
        if (m_encodingStart)
            adoptDelimiters(m_out.view().sliced(*m_encodingStart));
        m_encodingStart.reset();
    }

    if (dots > 0) {
        m_pending = dots;
        m_afterPart = true;
        return;
    }
    if (isRoot && m_wholeMessage) {
        separate(0, 0); // As in OIE, a part after the last segment keeps its separator.
        return;
    }

    m_unescapedValue.reset();
    if (--m_openSegments == 0)
        m_segmentDepth = 0;
    // As in OIE, an empty segment gets a field separator unless it follows a part.
    if ((!m_fieldWritten && !m_afterPart) || !m_segmentText.isEmpty())
        separateField();
    m_fieldWritten = true;
    m_afterPart = false;
    m_pending = m_wholeMessage ? 0 : 1;
    if (m_wholeMessage)
        m_out.append(m_segmentDelimiter);
}

void Er7Writer::text(QByteArrayView text)
{
    if (m_inSeparatorField && text == m_fieldDelimiter)
        return; // startField wrote it
    if (m_wholeMessage && m_depth == 1)
        return; // ER7 cannot hold text between segments. OIE drops it too.
    if (m_depth == m_segmentDepth) {
        m_segmentText.append(text);
        return;
    }
    if (m_openSegments > 1 && !m_fieldWritten) // The text follows the name of a nested segment.
        separate(0, 0);

    // One value can arrive as several pieces of text.
    const bool continuesValue = m_unescapedValue && m_unescapedValue->second == m_out.size();
    if (m_unescapedValue && !continuesValue && !text.trimmed().isEmpty())
        escapeEarlierValue();

    const qsizetype begin = continuesValue ? m_unescapedValue->first : m_out.size();
    m_out.append(text);
    const bool isValue = m_field > 0 && !m_inSeparatorField && !m_encodingStart;
    const bool isFirst = isValue && !m_unescapedValue && endsField(text);
    if (continuesValue || isFirst)
        m_unescapedValue = {begin, m_out.size()};
}

bool Er7Writer::endsField(QByteArrayView value) const
{
    const char separator = m_fieldDelimiter.front();
    const char lineFeed = m_lineFeeds == LineFeeds::EndSegments ? '\n' : '\r';
    return std::ranges::any_of(value, [&](char c) {
        return c == '\r' || c == lineFeed || (c == separator && value.contains(m_fieldDelimiter));
    });
}

void Er7Writer::escapeEarlierValue()
{
    const auto [begin, end] = *std::exchange(m_unescapedValue, std::nullopt);
    const QByteArray after = m_out.view().sliced(end).toByteArray();
    const QByteArray value = escapedWithinField(
        m_out.view().sliced(begin, end - begin).toByteArray(), m_fieldDelimiter, m_escapeCharacter,
        m_lineFeeds);

    m_out.truncate(begin);
    m_out.append(value);
    m_out.append(after);
}

void Er7Writer::adoptDelimiters(QByteArrayView encodingCharacters)
{
    QByteArrayView characters[4];
    qsizetype at = 0;
    for (QByteArrayView &character : characters) {
        character = characterAt(encodingCharacters, at);
        at += character.size();
    }
    at += characterAt(encodingCharacters, at).size(); // The truncation character of HL7 2.7.
    if (characters[3].isEmpty() || at != encodingCharacters.size())
        return;
    m_componentDelimiter = characters[0].toByteArray();
    m_repetitionDelimiter = characters[1].toByteArray();
    m_escapeCharacter = characters[2].toByteArray();
    m_subcomponentDelimiter = characters[3].toByteArray();
}

bool Er7Writer::copy(const Er7View &view, XmlPart content)
{
    const Er7Delimiters &read = view.delimiters();
    const auto agrees = [](QByteArrayView theirs, const QByteArray &ours) {
        return theirs.isEmpty() || theirs == ours;
    };
    // A longer part might have more pieces than a name can number.
    if (content.kind == Er7View::Message || content.kind == Er7View::Text
        || content.source.size() >= PartName::maxNumber || read.field != m_fieldDelimiter
        || read.component != m_componentDelimiter || !agrees(read.repetition, m_repetitionDelimiter)
        || !agrees(read.subcomponent, m_subcomponentDelimiter) || m_inSeparatorField
        || m_unescapedValue)
        return false;
    if (content.kind == Er7View::Segment) {
        const qsizetype fields = findDelimiter(content.source, read.field);
        if (fields < 0 || isHeaderSegment(content.source.first(fields)))
            return false;
        content.source = content.source.sliced(fields);
        m_fieldWritten = true;
    }
    m_out.append(content.source);
    return true;
}

// Accepts only a whole message with the usual delimiters whose elements are nested as their names
// say. Anything else needs the search for MSH.1 and the error positions of xmlToEr7().
class LazyEr7Writer final : public LazyXml::Visitor
{
public:
    LazyEr7Writer(QByteArrayView segmentDelimiter, qsizetype expectedSize, LineFeeds lineFeeds)
        : m_writer(segmentDelimiter, expectedSize, lineFeeds)
    {}

    void start(QByteArrayView name) override
    {
        const PartName part(name);
        const int depth = m_writer.depth();
        m_isRegular = m_isRegular && (depth == 0 ? name == "HL7Message" : part.dots == depth - 1)
            && m_writer.startElement(name, part);
        m_headerField = name.size() == 5 && name.startsWith("MSH.") ? part.number : 0;
    }
    void end(QByteArrayView name) override
    {
        if (m_isRegular)
            m_writer.endElement(name);
    }
    void text(QByteArrayView text) override
    {
        if ((m_headerField == 1 && text != "|")
            || (m_headerField == 2 && !text.startsWith("^~\\&")))
            m_isRegular = false;
        if (m_isRegular)
            m_writer.text(text);
    }
    bool takeWhole(const XmlView &view, XmlPart content) override
    {
        const auto *er7 = dynamic_cast<const Er7View *>(&view);
        return !m_isRegular || (er7 && m_writer.copy(*er7, content));
    }

    std::optional<QByteArray> take()
    {
        return m_isRegular ? std::optional(m_writer.take()) : std::nullopt;
    }

private:
    Er7Writer m_writer;
    bool m_isRegular = true;
    int m_headerField = 0; // The number of the MSH field that has just started, or 0.
};

// OIE ends each element with the separator of its level, and first takes back one character if the
// element that ended before it was of a lower level. It keeps only text that follows a start tag.
// For a message that is nested as its names say, the result is that of Er7Writer.
class OieEr7Writer
{
public:
    explicit OieEr7Writer(const Er7Writer &delimiters) : m_delimiters(delimiters) {}

    void start(QByteArrayView name)
    {
        const PartName part(name);
        m_isAfterStartTag = true;
        if (part.dots == 0) {
            m_out.append(name).append(m_delimiters.delimiterOf(1));
            m_field.clear();
            m_numbers[1] = 0;
            return;
        }
        if (size_t(part.dots) + 1 >= m_numbers.size())
            return;

        int &previous = m_numbers[size_t(part.dots)];
        if (name == QByteArrayView(m_field)) {
            takeBack();
            m_out.append(m_delimiters.repetitionDelimiter());
        } else if (headerField(name) == 0) {
            for (int skipped = previous + 1; skipped < part.number; ++skipped)
                m_out.append(m_delimiters.delimiterOf(part.dots));
        }

        previous = part.number;
        m_numbers[size_t(part.dots) + 1] = 0;
        if (part.dots == 1)
            m_field = name.toByteArray();
    }
    void end(QByteArrayView name)
    {
        const int dots = PartName(name).dots;
        m_isAfterStartTag = false;
        if (headerField(name) == 1)
            return;
        if (dots < std::exchange(m_endedDots, dots))
            takeBack();
        m_out.append(m_delimiters.delimiterOf(dots));
    }
    void text(QByteArrayView text)
    {
        if (m_isAfterStartTag && text != m_delimiters.delimiterOf(1))
            m_out.append(text);
    }
    QByteArray take() { return std::move(m_out); }

private:
    // Returns 1 or 2 for the fields that hold the delimiters, and otherwise 0.
    static int headerField(QByteArrayView name)
    {
        const PartName part(name);
        return part.dots == 1 && part.number <= 2 && isHeaderSegment(name.first(name.indexOf('.')))
            ? part.number
            : 0;
    }
    void takeBack()
    {
        while (!m_out.isEmpty() && (m_out.back() & 0xc0) == 0x80)
            m_out.chop(1);
        m_out.chop(1);
    }

    const Er7Writer &m_delimiters;
    QByteArray m_out;
    QByteArray m_field; // The name of the last field in this segment.
    std::array<int, 5> m_numbers = {}; // The last number that has started, by its dots.
    int m_endedDots = 0;
    bool m_isAfterStartTag = true;
};

void adoptDelimitersOf(const QByteArray &xml, Er7Writer &writer)
{
    if (const QByteArray field = firstTextOf(xml, "MSH.1"); !field.isEmpty())
        writer.setFieldDelimiter(field);
    writer.adoptDelimiters(firstTextOf(xml, "MSH.2"));
}

} // namespace

QByteArray escapedWithinField(QByteArray value, const QByteArray &separator,
                              const QByteArray &escape, LineFeeds lineFeeds)
{
    const QByteArray lineBreak = isWrappedBase64(value) ? QByteArray()
                                                        : QByteArray(escape + ".br" + escape);
    value.replace(separator, QByteArray(escape + 'F' + escape));
    value.replace("\r\n", "\r").replace('\r', lineBreak);
    if (lineFeeds == LineFeeds::EndSegments)
        value.replace('\n', lineBreak);
    return value;
}

Result<QByteArray> xmlToEr7(const QByteArray &xml, const QByteArray &segmentDelimiter,
                            LineFeeds lineFeeds)
{
    Er7Writer writer(segmentDelimiter, xml.size() / 2, lineFeeds);
    adoptDelimitersOf(xml, writer);

    using Token = XmlReader::Token;
    XmlReader reader(xml);
    reader.dropWhiteSpaceAroundElements();
    for (;;) {
        switch (reader.next()) {
        case Token::Start:
            if (!writer.startElement(reader.name(), PartName(reader.name()))) {
                if (PartName(reader.name()).isTooLarge) {
                    return reader.errorHere(
                        u"The message exceeds the limit of %1 fields or components"_s.arg(
                            PartName::maxNumber),
                        u"it has <%1>"_s.arg(QString::fromUtf8(reader.name())));
                }
                return reader.errorHere(u"The XML is not an HL7 message"_s,
                                        u"<%1> has no number from 0 to %2 after its last dot"_s
                                            .arg(QString::fromUtf8(reader.name()))
                                            .arg(PartName::maxNumber));
            }
            break;
        case Token::End: writer.endElement(reader.name()); break;
        case Token::Text: writer.text(reader.text()); break;
        case Token::EndOfDocument: return writer.take();
        case Token::Bad: return reader.error();
        }
    }
}

std::optional<QByteArray> er7AsInOie(const QByteArray &xml, const QByteArray &segmentDelimiter)
{
    using Token = XmlReader::Token;
    constexpr QByteArrayView root = "HL7Message";
    XmlReader reader(xml);
    reader.dropWhiteSpaceAroundElements();
    if (reader.next() != Token::Start || reader.name() != root)
        return std::nullopt;

    Er7Writer delimiters(segmentDelimiter, 0);
    adoptDelimitersOf(xml, delimiters);
    OieEr7Writer writer(delimiters);
    for (Token token; (token = reader.next()) != Token::EndOfDocument;) {
        if (token == Token::Bad)
            return std::nullopt;
        if (token == Token::Text)
            writer.text(reader.text());
        else if (token == Token::Start && reader.name() != root)
            writer.start(reader.name());
        else if (reader.name() != root)
            writer.end(reader.name());
    }
    return writer.take();
}

std::optional<QByteArray> lazyXmlToEr7(const LazyXml &xml, const QByteArray &segmentDelimiter,
                                       LineFeeds lineFeeds)
{
    LazyEr7Writer writer(segmentDelimiter, xml.contentBytes(), lineFeeds);
    xml.visit(writer);
    return writer.take();
}

} // namespace millrace
