// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// ByteSource implementations for testing batch splitters. Not thread-safe.

#include "engine/base/byte_source.h"

#include <QRandomGenerator>

namespace millrace::test {

/// Returns a text in pieces of 1 to `most` bytes. The same seed gives the same pieces.
class PieceSource final : public ByteSource
{
public:
    PieceSource(QByteArray bytes, quint32 seed, int most)
        : m_bytes(std::move(bytes)), m_random(seed), m_most(most)
    {}

    Result<qsizetype> read(char *buffer, qsizetype size) override
    {
        const qsizetype length = std::min(
            {size, m_bytes.size() - m_at, qsizetype(m_random.bounded(1, m_most + 1))});
        std::memcpy(buffer, m_bytes.constData() + m_at, size_t(length));
        m_at += length;
        return length;
    }

private:
    const QByteArray m_bytes;
    QRandomGenerator m_random;
    const int m_most;
    qsizetype m_at = 0;
};

/// Returns a text and then fails.
class FailingSource final : public ByteSource
{
public:
    FailingSource(QByteArray bytes, QString error)
        : m_bytes(std::move(bytes)), m_error(std::move(error))
    {}

    Result<qsizetype> read(char *buffer, qsizetype size) override
    {
        const Result<qsizetype> length = m_bytes.read(buffer, size);
        return *length > 0 ? length : Error{ErrorCode::Io, m_error};
    }

private:
    MemorySource m_bytes;
    const QString m_error;
};

/// Counts the bytes that have been read.
class CountingSource final : public ByteSource
{
public:
    explicit CountingSource(QByteArray bytes) : m_bytes(std::move(bytes)) {}

    Result<qsizetype> read(char *buffer, qsizetype size) override
    {
        const Result<qsizetype> length = m_bytes.read(buffer, size);
        m_bytesRead += *length;
        return length;
    }
    qint64 bytesRead() const { return m_bytesRead; }

private:
    MemorySource m_bytes;
    qint64 m_bytesRead = 0;
};

/// Repeats a text as often as it fits into `bytes`.
class RepeatingSource final : public ByteSource
{
public:
    RepeatingSource(QByteArray text, qint64 bytes)
        : m_text(std::move(text)), m_left(bytes / m_text.size() * m_text.size())
    {}

    Result<qsizetype> read(char *buffer, qsizetype size) override
    {
        const qsizetype length = std::min({size, m_text.size() - m_at, qsizetype(m_left)});
        std::memcpy(buffer, m_text.constData() + m_at, size_t(length));
        m_at = (m_at + length) % m_text.size();
        m_left -= length;
        return length;
    }

private:
    const QByteArray m_text;
    qint64 m_left;
    qsizetype m_at = 0;
};

} // namespace millrace::test
