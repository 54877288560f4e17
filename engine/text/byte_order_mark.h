// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Skips the byte order mark that may precede UTF-8 text (RFC 3629, section 6). Stored content
/// keeps the mark; everything that parses content ignores it.

#include "engine/base/byte_source.h"

namespace millrace {

/// U+FEFF in UTF-8.
inline constexpr QByteArrayView byteOrderMark("\xef\xbb\xbf", 3);

/// Returns the size in bytes of the mark at the start of `text`, or 0 if there is none.
inline qsizetype byteOrderMarkSize(QByteArrayView text)
{
    return text.startsWith(byteOrderMark) ? byteOrderMark.size() : 0;
}

/// Returns `text` without a leading mark. Copies the data only if there is one.
inline QByteArray withoutByteOrderMark(const QByteArray &text)
{
    return text.mid(byteOrderMarkSize(text));
}

/// Like QString::fromUtf8(), but keeps a leading mark.
inline QString stringWithByteOrderMark(QByteArrayView utf8)
{
    QString text = QString::fromUtf8(utf8);
    if (utf8.startsWith(byteOrderMark))
        text.prepend(QChar(QChar::ByteOrderMark));
    return text;
}

/// Reads another source without its leading mark. Fails only if that source fails. Not thread-safe.
class ByteOrderMarkFilter final : public ByteSource
{
public:
    /// `text` must outlive this object.
    explicit ByteOrderMarkFilter(ByteSource &text) : m_text(text) {}

    Result<qsizetype> read(char *buffer, qsizetype size) override;

private:
    ByteSource &m_text;
    std::optional<MemorySource> m_head; ///< What was read while looking for the mark.
    bool m_atEnd = false;
};

} // namespace millrace
