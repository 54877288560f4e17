// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"

#include <QByteArray>

#include <algorithm>
#include <cstring>

namespace millrace {

/// A sequential, blocking stream of bytes, such as a file or a frame that is still arriving. Not
/// thread-safe.
class ByteSource
{
public:
    virtual ~ByteSource() = default;

    /// Blocks until data is available and copies up to `size` bytes into `buffer`. Returns the
    /// number of bytes, 0 at the end of the stream, or the error of the underlying device. Must not
    /// be called again after the end or an error.
    virtual Result<qsizetype> read(char *buffer, qsizetype size) = 0;
};

/// A ByteSource over bytes in memory. Reading never fails.
class MemorySource final : public ByteSource
{
public:
    explicit MemorySource(QByteArray bytes) : m_bytes(std::move(bytes)) {}

    Result<qsizetype> read(char *buffer, qsizetype size) override
    {
        const qsizetype length = std::min(size, m_bytes.size() - m_at);
        std::memcpy(buffer, m_bytes.constData() + m_at, size_t(length));
        m_at += length;
        return length;
    }

private:
    const QByteArray m_bytes;
    qsizetype m_at = 0;
};

/// Appends up to 64 KiB from `source` to `bytes`. Returns false at the end of the stream, or the
/// source's error.
inline Result<bool> readMore(ByteSource &source, QByteArray &bytes)
{
    constexpr qsizetype pieceSize = 64 * 1024;
    const qsizetype before = bytes.size();
    bytes.resize(before + pieceSize);
    const Result<qsizetype> length = source.read(bytes.data() + before, pieceSize);
    bytes.resize(before + (length ? *length : 0));
    if (!length)
        return length.error();
    return *length > 0;
}

/// Reads `source` to its end. Returns the source's error if a read fails.
inline Result<QByteArray> readAll(ByteSource &source)
{
    QByteArray bytes;
    for (;;) {
        ASSIGN_OR_RETURN(const bool more, readMore(source, bytes));
        if (!more)
            return bytes;
    }
}

} // namespace millrace
