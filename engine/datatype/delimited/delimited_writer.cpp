// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/base/byte_builder.h"
#include "engine/datatype/delimited/delimited_reader.h"
#include "engine/datatype/delimiter.h"
#include "engine/text/xml/xml_reader.h"

namespace millrace {

namespace {

bool isRow(QByteArrayView name)
{
    return name.size() >= 3 && qstrnicmp(name.data(), "row", 3) == 0;
}

// An element whose name starts with "row" is a record, and its children are columns. Everything
// else is skipped. If a column has child elements, the first end tag ends the column and the second
// ends the record.
class DelimitedWriter
{
public:
    DelimitedWriter(QByteArrayView xml, const DelimitedFormat &format)
        : m_xml(xml), m_format(format), m_out(xml.size() / 2),
          m_escapedQuote(
              (format.escapesWithDoubleQuote ? format.quoteToken : format.quoteEscapeToken)
              + format.quoteToken)
    {}

    Result<QByteArray> write();

private:
    enum class Before { Column, RecordEnd };

    void startElement(QByteArrayView name);
    void endElement();
    bool breaksLine(Before next) const;
    bool needsQuotes() const;
    void writeValue(Before next);
    void writeFixedValue();

    XmlReader m_xml;
    const DelimitedFormat &m_format;
    ByteBuilder m_out;
    const QByteArray m_escapedQuote;
    bool m_inRow = false;
    bool m_inColumn = false;
    size_t m_column = 0; // number of the column in its record
    QByteArray m_value;
};

Result<QByteArray> DelimitedWriter::write()
{
    using Token = XmlReader::Token;
    for (;;) {
        switch (m_xml.next()) {
        case Token::Start: startElement(m_xml.name()); break;
        case Token::End: endElement(); break;
        case Token::Text:
            if (m_inColumn)
                m_value += m_xml.text();
            break;
        case Token::EndOfDocument: return m_out.take();
        case Token::Bad: return m_xml.error();
        }
    }
}

void DelimitedWriter::startElement(QByteArrayView name)
{
    if (!m_inRow) {
        m_inRow = isRow(name);
        m_column = 0;
    } else if (!m_inColumn) {
        m_inColumn = true;
        if (m_format.columnWidths.empty() && m_column > 0) {
            writeValue(Before::Column);
            m_out.append(m_format.columnDelimiter);
        }
        m_value.resize(0);
    }
}

void DelimitedWriter::endElement()
{
    if (m_inColumn) {
        if (!m_format.columnWidths.empty())
            writeFixedValue();
        m_inColumn = false;
        ++m_column;
    } else if (m_inRow) {
        m_inRow = false;
        if (m_format.columnWidths.empty() && m_column > 0)
            writeValue(Before::RecordEnd);
        m_out.append(m_format.recordDelimiter);
    }
}

// Where records are lines, other readers end one at any line break, whichever the delimiter is.
bool DelimitedWriter::breaksLine(Before next) const
{
    const auto hasLineBreak = [](QByteArrayView text) {
        return text.contains('\r') || text.contains('\n');
    };
    const QByteArray &delimiter = m_format.recordDelimiter;

    // If lines with CRLF were split at only one of the two, the other is still part of the line's
    // end.
    QByteArrayView value = m_value;
    if (delimiter == "\n" && next == Before::RecordEnd && value.endsWith('\r'))
        value.chop(1);
    if (delimiter == "\r" && m_column == 1 && value.startsWith('\n'))
        value = value.sliced(1);
    return hasLineBreak(value) && hasLineBreak(delimiter);
}

// Whether the value would be read back differently without quotes.
bool DelimitedWriter::needsQuotes() const
{
    // The end of a value and the start of a long delimiter can form a delimiter too.
    const auto endsEarlyAt = [this](const QByteArray &delimiter) {
        return delimiter.size() == 1
            ? m_value.contains(delimiter)
            : QByteArray(m_value + delimiter).indexOf(delimiter) < m_value.size();
    };
    return m_value.startsWith(m_format.quoteToken) || endsEarlyAt(m_format.columnDelimiter)
        || endsEarlyAt(m_format.recordDelimiter);
}

void DelimitedWriter::writeValue(Before next)
{
    if (!needsQuotes() && !breaksLine(next)) {
        m_out.append(m_value);
        return;
    }
    m_out.append(m_format.quoteToken);
    for (QByteArrayView rest = m_value; !rest.isEmpty();) {
        const bool isQuote = rest.startsWith(m_format.quoteToken);
        const bool isEscape = !isQuote && !m_format.escapesWithDoubleQuote
            && rest.startsWith(m_format.quoteEscapeToken);
        const qsizetype length = isQuote ? m_format.quoteToken.size()
            : isEscape                   ? m_format.quoteEscapeToken.size()
                                         : 1;
        if (isEscape)
            m_out.append(m_format.quoteEscapeToken);
        m_out.append(isQuote ? QByteArrayView(m_escapedQuote) : rest.first(length));
        rest = rest.sliced(length);
    }
    m_out.append(m_format.quoteToken);
}

// Truncates the value or pads it with spaces. Columns without a width are omitted.
void DelimitedWriter::writeFixedValue()
{
    if (m_column >= m_format.columnWidths.size())
        return;
    qsizetype left = m_format.columnWidths[m_column];
    for (qsizetype at = 0; at < m_value.size();) {
        const QByteArrayView character = characterAt(m_value, at);
        const qsizetype length = utf16Length(character);
        if (length > left)
            break;
        m_out.append(character);
        at += character.size();
        left -= length;
    }
    m_out.repeat(" ", left);
}

} // namespace

Result<QByteArray> xmlToDelimited(const QByteArray &xml, const DelimitedFormat &format)
{
    return DelimitedWriter(xml, format).write();
}

} // namespace millrace
