// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// In-memory DEFLATE compression (RFC 1951) with zlib. Thread-safe.

#include <QByteArray>
#include <QString>

#include <functional>

namespace millrace {

/// The container around the compressed data: none, RFC 1950 or RFC 1952.
enum class DeflateFormat { Raw, Zlib, Gzip };

/// The outcome of inflateBytes().
struct InflateResult
{
    enum class Status { Complete, Truncated, Corrupt, TooLarge, Stopped };
    Status status = Status::Complete;
    QByteArray data; ///< Partial unless the status is Complete.
    qsizetype consumed = 0; ///< The number of input bytes that belong to the stream.
    QString problem; ///< zlib's description of corrupt input.
};

/// Compresses `data`. Returns an empty array only if `shouldStop`, which is polled, returns true.
QByteArray deflateBytes(QByteArrayView data, DeflateFormat format,
                        const std::function<bool()> &shouldStop = {});

/// Decompresses the stream at the start of `data`. Gives up when the output exceeds `maxSize`
/// bytes or `shouldStop`, which is polled with the size of the output, returns true.
[[nodiscard]] InflateResult inflateBytes(QByteArrayView data, DeflateFormat format,
                                         qsizetype maxSize,
                                         const std::function<bool(qsizetype)> &shouldStop = {});

} // namespace millrace
