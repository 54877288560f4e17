// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/text/deflate.h"

#include "engine/base/budget.h"

#include <QScopeGuard>

#include <zlib.h>

#include <algorithm>

namespace millrace {

namespace {

// zlib selects the container through the window size.
int windowBits(DeflateFormat format)
{
    if (format == DeflateFormat::Raw)
        return -MAX_WBITS;
    return format == DeflateFormat::Gzip ? MAX_WBITS + 16 : MAX_WBITS;
}

// Runs `process` on one bounded slice, removes the consumed bytes from `input` and appends to
// `output`. `lastFlush` is the flush mode for the final slice.
int processSlice(int (*process)(z_stream *, int), z_stream &stream, QByteArrayView &input,
                 QByteArray &output, int lastFlush)
{
    constexpr qsizetype sliceSize = 1 << 16;
    const qsizetype offered = std::min(input.size(), sliceSize);
    stream.next_in = reinterpret_cast<Bytef *>(const_cast<char *>(input.data()));
    stream.avail_in = uInt(offered);
    Budget::charge(sliceSize);
    output.resize(output.size() + sliceSize);
    stream.next_out = reinterpret_cast<Bytef *>(output.data() + output.size() - sliceSize);
    stream.avail_out = uInt(sliceSize);
    const int status = process(&stream, offered == input.size() ? lastFlush : Z_NO_FLUSH);
    output.chop(stream.avail_out);
    Budget::refund(stream.avail_out);
    input = input.sliced(offered - stream.avail_in);
    return status;
}

} // namespace

QByteArray deflateBytes(QByteArrayView data, DeflateFormat format,
                        const std::function<bool()> &shouldStop)
{
    constexpr int memoryLevel = 8;
    z_stream stream = {};
    const int status = deflateInit2(&stream, Z_DEFAULT_COMPRESSION, Z_DEFLATED, windowBits(format),
                                    memoryLevel, Z_DEFAULT_STRATEGY);
    if (status != Z_OK)
        qBadAlloc();
    const auto cleanup = qScopeGuard([&stream] { deflateEnd(&stream); });
    QByteArray output;
    while (processSlice(deflate, stream, data, output, Z_FINISH) == Z_OK) {
        if (shouldStop && shouldStop())
            return {};
    }
    return output;
}

InflateResult inflateBytes(QByteArrayView data, DeflateFormat format, qsizetype maxSize,
                           const std::function<bool(qsizetype)> &shouldStop)
{
    using Status = InflateResult::Status;
    z_stream stream = {};
    if (inflateInit2(&stream, windowBits(format)) != Z_OK)
        qBadAlloc();
    const auto cleanup = qScopeGuard([&stream] { inflateEnd(&stream); });
    InflateResult result;
    for (int status = Z_OK; status == Z_OK && result.status == Status::Complete;) {
        status = processSlice(inflate, stream, data, result.data, Z_NO_FLUSH);
        if (result.data.size() > maxSize) {
            result.status = Status::TooLarge;
        } else if (status == Z_BUF_ERROR) {
            result.status = Status::Truncated;
        } else if (status != Z_OK && status != Z_STREAM_END) {
            result.status = Status::Corrupt;
            result.problem = QString::fromLatin1(stream.msg ? stream.msg : zError(status));
        } else if (shouldStop && shouldStop(result.data.size())) {
            result.status = Status::Stopped;
        }
    }

    result.consumed = qsizetype(stream.total_in);
    return result;
}

} // namespace millrace
