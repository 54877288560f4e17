// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/as4/ebms/content.h"

#include "engine/base/literals.h"
#include "engine/store/spool/spool.h"
#include "engine/text/deflate.h"

#include <QScopeGuard>

#include <zlib.h>

namespace millrace::as4::ebms {

namespace {

constexpr int gzipWindowBits = MAX_WBITS + 16;
constexpr qsizetype zlibBufferBytes = 256 << 10;

Error stoppedError()
{
    return {ErrorCode::Stopped, u"the work was stopped"_s};
}

// Deflating data that is compressed already is ten times slower than all other steps together.
bool looksCompressible(QByteArrayView block)
{
    constexpr qsizetype sampleBytes = 8 << 10;
    if (block.size() <= 2 * sampleBytes)
        return true;
    const QByteArrayView sample = block.sliced(block.size() / 2, sampleBytes);
    return deflateBytes(sample, DeflateFormat::Raw).size() < sampleBytes * 95 / 100;
}

} // namespace

Result<void> stream(const Blob &content, const std::stop_token &stop, const ByteSink &sink)
{
    return content.copyTo(
        [&](QByteArrayView bytes) { return stop.stop_requested() ? stoppedError() : sink(bytes); });
}

Fault faultOf(const Error &error, EbmsCode code)
{
    return error.code == ErrorCode::Invalid ? Fault(code, error.message) : Fault(error);
}

Result<QByteArray> digestOf(const Blob &content, const EVP_MD *algorithm, LineBreaks lineBreaks,
                            const std::stop_token &stop)
{
    EVP_MD_CTX *context = EVP_MD_CTX_new();
    const auto cleanup = qScopeGuard([context] { EVP_MD_CTX_free(context); });
    bool ok = context && EVP_DigestInit(context, algorithm) == 1;
    bool followsCr = false;
    const Result<void> read = stream(content, stop, [&](QByteArrayView bytes) {
        QByteArray text;
        if (lineBreaks == LineBreaks::AsCrLf) {
            text = bytes.sliced(followsCr && bytes.startsWith('\n') ? 1 : 0).toByteArray();
            followsCr = bytes.endsWith('\r');
            bytes = text.replace("\r\n", "\n").replace('\r', '\n').replace("\n", "\r\n");
        }
        ok = ok && EVP_DigestUpdate(context, bytes.data(), size_t(bytes.size())) == 1;
        return Result<void>();
    });
    if (!read)
        return read.error();

    QByteArray digest(EVP_MD_get_size(algorithm), '\0');
    if (!ok || EVP_DigestFinal(context, bufferOf(digest), nullptr) != 1)
        return Error{ErrorCode::Io, u"OpenSSL cannot compute a digest"_s};
    return digest;
}

} // namespace millrace::as4::ebms

namespace millrace::as4 {

Result<QByteArray> sha256(const Blob &content, const std::stop_token &stop)
{
    return ebms::digestOf(content, EVP_sha256(), ebms::LineBreaks::Keep, stop);
}

Result<Blob> gzip(const Blob &content, const Resources &resources)
{
    // The blocks do not depend on the pieces of the blob, and so neither does the output.
    constexpr qint64 blockBytes = 1 << 20;
    constexpr int memoryLevel = 8;
    z_stream zlib = {};
    if (deflateInit2(&zlib, Z_BEST_SPEED, Z_DEFLATED, ebms::gzipWindowBits, memoryLevel,
                     Z_DEFAULT_STRATEGY)
        != Z_OK) {
        qBadAlloc();
    }

    const auto cleanup = qScopeGuard([&zlib] { deflateEnd(&zlib); });
    const std::unique_ptr<Spool::Writer> writer = resources.spool.newWriter(Spool::Use::Keep);
    QByteArray output(qsizetype(2 * blockBytes), Qt::Uninitialized); // Holds any block.
    for (qint64 offset = 0; offset == 0 || offset < content.size(); offset += blockBytes) {
        if (resources.stop.stop_requested())
            return ebms::stoppedError();
        ASSIGN_OR_RETURN(QByteArray block, content.mid(offset, blockBytes).read(blockBytes));
        zlib.next_out = ebms::bufferOf(output);
        zlib.avail_out = uInt(output.size());
        deflateParams(&zlib, ebms::looksCompressible(block) ? Z_BEST_SPEED : Z_NO_COMPRESSION,
                      Z_DEFAULT_STRATEGY);
        zlib.next_in = ebms::bufferOf(block);
        zlib.avail_in = uInt(block.size());
        const bool isLast = offset + blockBytes >= content.size();
        if (deflate(&zlib, isLast ? Z_FINISH : Z_BLOCK) != (isLast ? Z_STREAM_END : Z_OK)
            || zlib.avail_in > 0) {
            return Error{ErrorCode::Io, u"zlib cannot compress the content"_s};
        }
        RETURN_IF_ERROR(writer->write(QByteArrayView(output).chopped(zlib.avail_out)));
    }
    return writer->finish();
}

Result<Blob> gunzip(const Blob &content, qint64 maxBytes, const Resources &resources)
{
    z_stream zlib = {};
    if (inflateInit2(&zlib, ebms::gzipWindowBits) != Z_OK)
        qBadAlloc();
    const auto cleanup = qScopeGuard([&zlib] { inflateEnd(&zlib); });
    const std::unique_ptr<Spool::Writer> writer = resources.spool.newWriter(Spool::Use::Keep);
    const Error malformed{ErrorCode::Invalid, u"the gzip data is malformed"_s};
    QByteArray output(ebms::zlibBufferBytes, Qt::Uninitialized);
    int status = Z_OK;
    qint64 size = 0;
    const Result<void> read = content.copyTo([&](QByteArrayView bytes) -> Result<void> {
        zlib.next_in = const_cast<Bytef *>(ebms::bytesOf(bytes));
        zlib.avail_in = uInt(bytes.size());
        while (zlib.avail_in > 0) { // zlib reads the trailer only after all output is taken.
            if (resources.stop.stop_requested())
                return ebms::stoppedError();
            if (status == Z_STREAM_END)
                inflateReset(&zlib); // Another member follows.
            zlib.next_out = ebms::bufferOf(output);
            zlib.avail_out = uInt(output.size());
            status = inflate(&zlib, Z_NO_FLUSH);
            if (status != Z_OK && status != Z_STREAM_END)
                return malformed;
            const QByteArrayView plain = QByteArrayView(output).chopped(zlib.avail_out);
            if ((size += plain.size()) > maxBytes) {
                return Error{ErrorCode::Invalid,
                             u"the gzip data expands to more than %1 bytes"_s.arg(maxBytes)};
            }
            RETURN_IF_ERROR(writer->write(plain));
        }
        return {};
    });
    if (!read)
        return read.error();
    return status == Z_STREAM_END ? writer->finish() : malformed;
}

} // namespace millrace::as4
