// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/datatype/delimited/delimited_properties.h"
#include "engine/model/message/outline.h"

#include <algorithm>

namespace millrace {

/// Reads delimited or fixed-width records column by column. Accepts any text. Not thread-safe.
///
/// A value is quoted only if it starts with the quote token, and text after the closing quote is
/// part of the value. A column delimiter at the end of the text is followed by an empty column, but
/// a record delimiter there does not start a record. To ignore carriage returns, apply
/// withPlainLineEnds() first.
class DelimitedReader
{
public:
    /// Both arguments must outlive the reader.
    DelimitedReader(QByteArrayView text, const DelimitedFormat &format)
        : m_text(text), m_format(format)
    {}

    /// Returns whether all records have been read. Valid only between records.
    bool atEnd() const { return m_at == m_text.size(); }
    /// Returns the number of bytes consumed.
    qsizetype position() const { return m_at; }

    /// Reads the next column into `value`, which is valid until the next call. Returns false if it
    /// was the last column of its record; the record delimiter is then consumed too.
    bool nextColumn(QByteArrayView &value);
    /// Returns the offset just past the last column read, including its quotes or padding.
    qsizetype columnEnd() const { return m_columnEnd; }
    /// Returns whether a quote that was read is not closed, so that its value has swallowed the
    /// rest of the text, or all up to a quote that opens a value of a later record.
    bool hasUnclosedQuote() const { return m_hasUnclosedQuote; }

private:
    bool isAt(QByteArrayView token) const { return m_text.sliced(m_at).startsWith(token); }
    bool isAtDelimiter() const
    {
        return isAt(m_format.recordDelimiter) || isAt(m_format.columnDelimiter);
    }
    bool endColumn();
    void skipToDelimiter();
    bool nextFixedColumn(QByteArrayView &value);
    void endFixedRecord();
    QByteArrayView quotedValue();
    bool takeEscaped();

    const QByteArrayView m_text;
    const DelimitedFormat &m_format;
    qsizetype m_at = 0;
    qsizetype m_columnEnd = 0;
    size_t m_column = 0; ///< The next column of a fixed-width record.
    QByteArray m_value; ///< Storage for a quoted value.
    bool m_hasUnclosedQuote = false;
};

/// Returns how many bytes after a record can affect the way it is parsed.
inline qsizetype delimitedLookahead(const DelimitedFormat &format)
{
    return std::max({format.columnDelimiter.size(), format.recordDelimiter.size(),
                     2 * format.quoteToken.size(), 2 * format.quoteEscapeToken.size(),
                     format.quoteEscapeToken.size() + format.quoteToken.size()});
}

/// Returns `text` with all carriage returns removed.
QByteArray withoutCr(const QByteArray &text);

/// Returns whether `format` expects LF after a record, but those of `text` end in CR alone.
bool hasCrRecords(QByteArrayView text, const DelimitedFormat &format);

/// Returns a whole `text` as DelimitedReader is to read it. If carriage returns are ignored, they
/// are removed, or become LF if they end the records.
QByteArray withPlainLineEnds(const QByteArray &text, const DelimitedReadOptions &options);

/// Converts delimited text to XML. Cannot fail.
QByteArray delimitedToXml(const QByteArray &message, const DelimitedReadOptions &options);
/// Converts XML to delimited text. Fails with Invalid, giving line and column, for malformed XML.
Result<QByteArray> xmlToDelimited(const QByteArray &xml, const DelimitedFormat &format);

/// Returns the rows and columns, named as in delimitedToXml(). Accepts any text. Stops at
/// `maxNodes` nodes and sets Outline::isTruncated.
Outline delimitedOutline(const QByteArray &message, const DelimitedReadOptions &options,
                         size_t maxNodes);

} // namespace millrace
