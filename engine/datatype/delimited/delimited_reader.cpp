// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/datatype/delimited/delimited_reader.h"

#include "engine/base/budget.h"
#include "engine/datatype/delimiter.h"
#include "engine/datatype/outline_builder.h"
#include "engine/datatype/xml_text_writer.h"
#include "engine/text/byte_order_mark.h"

#include <cstring>

namespace millrace {

namespace {

// As in Java, the file, group, record and unit separators count as white space.
bool isBlank(char c)
{
    return c == ' ' || (c >= '\t' && c <= '\r') || (c >= '\x1c' && c <= '\x1f');
}

} // namespace

bool DelimitedReader::nextColumn(QByteArrayView &value)
{
    if (!m_format.columnWidths.empty())
        return nextFixedColumn(value);
    if (isAt(m_format.quoteToken)) {
        value = quotedValue();
    } else {
        const qsizetype begin = m_at;
        skipToDelimiter();
        value = m_text.sliced(begin, m_at - begin);
    }
    m_columnEnd = m_at;
    return endColumn();
}

// At a delimiter or at the end of the text.
bool DelimitedReader::endColumn()
{
    if (m_at == m_text.size())
        return false;
    const bool recordEnds = isAt(m_format.recordDelimiter);
    m_at += recordEnds ? m_format.recordDelimiter.size() : m_format.columnDelimiter.size();
    return !recordEnds;
}

void DelimitedReader::skipToDelimiter()
{
    const char record = m_format.recordDelimiter.front();
    const char column = m_format.columnDelimiter.front();
    for (; m_at < m_text.size(); ++m_at) {
        const char c = m_text[m_at];
        if ((c == record || c == column) && isAtDelimiter())
            return;
    }
}

// Returns the quoted value and any text between the closing quote and the delimiter.
QByteArrayView DelimitedReader::quotedValue()
{
    m_value.resize(0);
    m_at += m_format.quoteToken.size();
    while (m_at < m_text.size()) {
        if (takeEscaped())
            continue;
        if (isAt(m_format.quoteToken)) {
            m_at += m_format.quoteToken.size();
            const qsizetype begin = m_at;
            skipToDelimiter();
            const QByteArrayView after = m_text.sliced(begin, m_at - begin);
            if (!after.trimmed().isEmpty() && m_value.contains(m_format.recordDelimiter))
                m_hasUnclosedQuote = true;
            m_value += after;
            return m_value;
        }
        m_value += m_text[m_at++];
    }
    m_hasUnclosedQuote = true;
    return m_value;
}

bool DelimitedReader::takeEscaped()
{
    const auto take = [this](QByteArrayView escape, QByteArrayView escaped) {
        if (!isAt(escape) || !m_text.sliced(m_at + escape.size()).startsWith(escaped))
            return false;
        m_value += escaped;
        m_at += escape.size() + escaped.size();
        return true;
    };
    if (m_format.escapesWithDoubleQuote)
        return take(m_format.quoteToken, m_format.quoteToken);
    return take(m_format.quoteEscapeToken, m_format.quoteToken)
        || take(m_format.quoteEscapeToken, m_format.quoteEscapeToken);
}

// A record delimiter ends the record regardless of the widths. Text after the last column is
// skipped.
bool DelimitedReader::nextFixedColumn(QByteArrayView &value)
{
    const qsizetype begin = m_at;
    const int width = m_format.columnWidths[m_column];
    qsizetype taken = 0;
    while (taken < width && m_at < m_text.size() && !isAt(m_format.recordDelimiter)) {
        const QByteArrayView character = characterAt(m_text, m_at);
        taken += utf16Length(character);
        m_at += character.size();
    }
    // If the text ends right after this column, the next column is still read, as empty.
    const bool cut = taken < width && m_at == m_text.size();
    value = m_text.sliced(begin, m_at - begin);
    m_columnEnd = m_at;
    while (!value.isEmpty() && isBlank(value.back()))
        value.chop(1);
    if (!cut && !isAt(m_format.recordDelimiter) && ++m_column < m_format.columnWidths.size())
        return true;
    endFixedRecord();
    return false;
}

void DelimitedReader::endFixedRecord()
{
    const qsizetype length = m_text.sliced(m_at).indexOf(m_format.recordDelimiter);
    m_at = length < 0 ? m_text.size() : m_at + length + m_format.recordDelimiter.size();
    m_column = 0;
}

QByteArray withoutCr(const QByteArray &text)
{
    QByteArray kept = text;
    return kept.contains('\r') ? kept.replace('\r', QByteArrayView()) : kept;
}

bool hasCrRecords(QByteArrayView text, const DelimitedFormat &format)
{
    if (format.recordDelimiter != "\n" || !text.contains('\r'))
        return false;
    if (text.endsWith('\n') || text.contains("\r\n"))
        return false;

    // A quoted value may have either kind of line break.
    DelimitedFormat withCr = format;
    withCr.recordDelimiter = "\r";
    text = trimmed(text);
    qsizetype records = 0;
    for (DelimitedReader reader(text, withCr); !reader.atEnd(); ++records) {
        for (bool continues = true; continues;) {
            const QByteArrayView rest = text.sliced(reader.position());
            QByteArrayView value;
            continues = reader.nextColumn(value);
            if (value.contains('\n') && !rest.startsWith(format.quoteToken))
                return false;
        }
    }
    return records > 1;
}

QByteArray withPlainLineEnds(const QByteArray &text, const DelimitedReadOptions &options)
{
    if (!options.ignoresCr)
        return text;
    return hasCrRecords(text, options.format) ? QByteArray(text).replace('\r', '\n')
                                              : withoutCr(text);
}

QByteArray delimitedToXml(const QByteArray &message, const DelimitedReadOptions &options)
{
    const QByteArray text = withPlainLineEnds(message, options);
    XmlTextWriter xml(text.size() * 4 + 256);
    QByteArrayList names = options.columnNames;
    DelimitedReader reader(text, options.format);
    xml.raw("<?xml version=\"1.0\" encoding=\"UTF-8\"?><delimited>");
    for (qint64 record = 1; !reader.atEnd(); ++record) {
        const QByteArray row = options.numbersRows ? "row" + QByteArray::number(record)
                                                   : QByteArrayLiteral("row");
        xml.open(row);
        bool continues = true;
        for (qsizetype column = 0; continues; ++column) {
            QByteArrayView value;
            continues = reader.nextColumn(value);
            if (column == names.size()) {
                constexpr qsizetype bytesPerName = 64;
                Budget::charge(bytesPerName);
                names += "column" + QByteArray::number(column + 1);
            }
            xml.open(names[column]);
            xml.text(value);
            xml.close(names[column]);
        }
        xml.close(row);
    }

    xml.raw("</delimited>");
    return xml.take();
}

Outline delimitedOutline(const QByteArray &message, const DelimitedReadOptions &options,
                         size_t maxNodes)
{
    const QByteArray text = withoutByteOrderMark(withPlainLineEnds(message, options));
    const bool keepsOffsets = text.size() + byteOrderMarkSize(message) == message.size();
    // Converts ascending offsets of `text` to offsets of `message`.
    auto original = [&, kept = qsizetype(0),
                     at = byteOrderMarkSize(message)](qsizetype offset) mutable {
        for (; kept < offset; ++at) {
            if (keepsOffsets || message[at] == text[kept])
                ++kept;
        }
        return at;
    };

    OutlineBuilder builder(message, maxNodes);
    DelimitedReader reader(text, options.format);
    for (qint64 record = 1; !reader.atEnd() && !builder.isFull(); ++record) {
        const QByteArray row = "row" + (options.numbersRows ? QByteArray::number(record) : "");
        builder.open(row, original(reader.position()));
        bool hasMore = true;
        for (qsizetype column = 0; hasMore && !builder.isFull(); ++column) {
            const QByteArray defaultName = "column" + QByteArray::number(column + 1);
            builder.open(options.columnNames.value(column, defaultName),
                         original(reader.position()));
            QByteArrayView value;
            hasMore = reader.nextColumn(value);
            builder.current().value = QString::fromUtf8(value);
            builder.close(original(reader.columnEnd()));
        }
        builder.close(original(reader.columnEnd()));
    }
    return builder.take();
}

} // namespace millrace
