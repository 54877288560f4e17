// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/base/blob.h"

#include "engine/base/literals.h"

namespace millrace {

namespace {

class MemoryData final : public BlobData
{
public:
    explicit MemoryData(QByteArray bytes) : m_bytes(std::move(bytes)) {}

    qint64 size() const override { return m_bytes.size(); }
    Result<std::unique_ptr<ByteSource>> open(qint64 offset) const override
    {
        return std::unique_ptr<ByteSource>(std::make_unique<MemorySource>(
            QByteArray::fromRawData(m_bytes.constData() + offset, m_bytes.size() - offset)));
    }

private:
    const QByteArray m_bytes;
};

class PieceReader final : public ByteSource
{
public:
    explicit PieceReader(std::vector<Blob::Piece> pieces) : m_pieces(std::move(pieces)) {}

    Result<qsizetype> read(char *buffer, qsizetype size) override
    {
        if (m_left == 0) {
            if (m_next == m_pieces.size())
                return 0;
            const Blob::Piece &piece = m_pieces[m_next];
            ASSIGN_OR_RETURN(std::unique_ptr<ByteSource> opened, piece.data->open(piece.offset));
            m_source = std::move(opened);
            m_left = piece.size;
            ++m_next; // Only now, so that reading on after an error skips nothing.
        }
        const Result<qsizetype> length = m_source->read(buffer, std::min<qint64>(size, m_left));
        if (!length)
            return length;
        if (*length == 0)
            return Error{ErrorCode::Corrupt, u"the content ends early"_s};
        m_left -= *length;
        return length;
    }

private:
    const std::vector<Blob::Piece> m_pieces;
    size_t m_next = 0;
    std::unique_ptr<ByteSource> m_source;
    qint64 m_left = 0;
};

} // namespace

Result<void> copyBytes(ByteSource &source, const ByteSink &sink)
{
    QByteArray buffer(256 << 10, Qt::Uninitialized);
    for (;;) {
        ASSIGN_OR_RETURN(const qsizetype length, source.read(buffer.data(), buffer.size()));
        if (length == 0)
            return {};
        RETURN_IF_ERROR(sink(QByteArrayView(buffer).first(length)));
    }
}

Blob::Blob(QByteArray bytes) : Blob(std::make_shared<MemoryData>(std::move(bytes))) {}

Blob::Blob(std::shared_ptr<const BlobData> data)
{
    const qint64 size = data->size();
    append({std::move(data), 0, size});
}

Blob Blob::mid(qint64 offset, qint64 size) const
{
    Blob part;
    for (const Piece &piece : m_pieces) {
        if (part.m_size >= size)
            break;
        const qint64 skipped = std::clamp<qint64>(offset, 0, piece.size);
        offset -= skipped;
        part.append({piece.data, piece.offset + skipped,
                     std::min(piece.size - skipped, size - part.m_size)});
    }
    return part;
}

Blob &Blob::operator+=(const Blob &other)
{
    for (size_t i = 0, count = other.m_pieces.size(); i < count; ++i) // `other` may be this blob.
        append(other.m_pieces[i]);
    return *this;
}

void Blob::append(Piece piece)
{
    if (piece.size <= 0)
        return;
    m_size += piece.size;
    m_pieces.push_back(std::move(piece));
}

std::unique_ptr<ByteSource> Blob::open() const
{
    return std::make_unique<PieceReader>(m_pieces);
}

Result<QByteArray> Blob::read(qint64 maxBytes) const
{
    if (m_size > maxBytes)
        return Error{ErrorCode::Exhausted,
                     u"%1 bytes exceed the limit of %2"_s.arg(m_size).arg(maxBytes)};
    QByteArray bytes(m_size, Qt::Uninitialized);
    PieceReader reader(m_pieces);
    for (qint64 done = 0; done < m_size;) {
        ASSIGN_OR_RETURN(const qsizetype length, reader.read(bytes.data() + done, m_size - done));
        done += length;
    }
    return bytes;
}

} // namespace millrace
