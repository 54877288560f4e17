// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/budget.h"

#include <QByteArray>

#include <algorithm>
#include <cstring>

namespace millrace {

/// A growing output buffer for many tiny appends, such as delimiters and element names, where the
/// overhead of QByteArray::append() would dominate. The output is charged to the Budget. Not
/// thread-safe.
class ByteBuilder
{
public:
    explicit ByteBuilder(qsizetype expectedSize)
        : m_bytes(std::max<qsizetype>(expectedSize, 64), Qt::Uninitialized), m_start(m_bytes.data())
    {}

    void append(QByteArrayView bytes)
    {
        char *to = reserveTail(bytes.size());
        if (!bytes.isEmpty())
            std::memcpy(to, bytes.data(), size_t(bytes.size()));
        m_used += bytes.size();
    }
    void append(const char *bytes, qsizetype size) { append(QByteArrayView(bytes, size)); }
    void append(char byte)
    {
        *reserveTail(1) = byte;
        ++m_used;
    }

    /// Overwrites the last byte, which must exist.
    void replaceLast(char byte) { m_start[m_used - 1] = byte; }

    /// Appends `bytes` `count` times, or not at all if `count` is negative.
    void repeat(QByteArrayView bytes, qsizetype count)
    {
        if (count <= 0 || bytes.isEmpty())
            return;
        char *to = reserveTail(bytes.size() * count);
        const qsizetype total = bytes.size() * count;
        std::memcpy(to, bytes.data(), size_t(bytes.size()));
        for (qsizetype filled = bytes.size(); filled < total; filled *= 2)
            std::memcpy(to + filled, to, size_t(std::min(filled, total - filled)));
        m_used += total;
    }

    /// Keeps only the first `size` bytes, of which there must be that many.
    void truncate(qsizetype size) { m_used = size; }

    qsizetype size() const { return m_used; }
    /// Returns the bytes written so far. The view is valid until the next append.
    QByteArrayView view() const { return QByteArrayView(m_start, m_used); }

    /// Returns the bytes. The sink must not be used afterward.
    QByteArray take()
    {
        m_bytes.resize(m_used);
        if (m_bytes.capacity() > m_used + m_used / 2)
            // The result lives as long as the message, so release the spare capacity.
            m_bytes.squeeze();
        return std::move(m_bytes);
    }

private:
    char *reserveTail(qsizetype size)
    {
        if (m_used + size > m_charged) [[unlikely]]
            extendTo(m_used + size);
        return m_start + m_used;
    }

    // Charges in slices, because spare capacity occupies no memory until it is written.
    Q_NEVER_INLINE void extendTo(qsizetype size)
    {
        constexpr qsizetype sliceSize = 64 * 1024;
        const qsizetype capacity = size <= m_bytes.size() ? m_bytes.size()
                                                          : std::max(size, m_bytes.size() * 2);
        const qsizetype charged = std::min(capacity, size + sliceSize);
        Budget::charge(charged - m_charged);
        m_bytes.resize(capacity);
        m_start = m_bytes.data();
        m_charged = charged;
    }

    QByteArray m_bytes;
    char *m_start;
    qsizetype m_used = 0;
    qsizetype m_charged = 0;
};

} // namespace millrace
