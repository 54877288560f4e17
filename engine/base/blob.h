// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/byte_source.h"

#include <functional>
#include <memory>
#include <vector>

namespace millrace {

/// Takes the next bytes of a stream. An error ends the stream.
using ByteSink = std::function<Result<void>(QByteArrayView)>;

/// Passes all of `source` to `sink`. Returns the first error of either.
Result<void> copyBytes(ByteSource &source, const ByteSink &sink);

/// Bytes that never change, such as those of a spool file. Thread-safe.
class BlobData
{
public:
    virtual ~BlobData() = default;

    virtual qint64 size() const = 0;
    /// Returns a stream from `offset` to the end. It must not outlive this object.
    virtual Result<std::unique_ptr<ByteSource>> open(qint64 offset) const = 0;
};

/// Content that may be too large for memory: a sequence of ranges of BlobData. Copying, slicing and
/// joining blobs copies no content. A plain value.
class Blob
{
public:
    struct Piece
    {
        std::shared_ptr<const BlobData> data;
        qint64 offset = 0;
        qint64 size = 0;
    };

    Blob() = default;
    explicit Blob(QByteArray bytes);
    explicit Blob(std::shared_ptr<const BlobData> data);

    qint64 size() const { return m_size; }
    /// None is empty.
    const std::vector<Piece> &pieces() const { return m_pieces; }
    /// Returns up to `size` bytes from `offset`.
    Blob mid(qint64 offset, qint64 size) const;
    Blob &operator+=(const Blob &other);
    void append(Piece piece);

    /// Returns a stream that can outlive this object. It fails with the errors of the BlobData, or
    /// with Corrupt if one ends early.
    std::unique_ptr<ByteSource> open() const;
    /// Fails like open(), or with the error of `sink`.
    Result<void> copyTo(const ByteSink &sink) const { return copyBytes(*open(), sink); }
    /// Fails like open(), or with Exhausted if there are more than `maxBytes`.
    Result<QByteArray> read(qint64 maxBytes) const;

private:
    std::vector<Piece> m_pieces;
    qint64 m_size = 0;
};

} // namespace millrace
