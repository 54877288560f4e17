// SPDX-License-Identifier: GPL-3.0-or-later
// Compression and checksums for java.util.zip.
#include "engine/base/literals.h"
#include "engine/script/host/native_arguments.h"
#include "engine/script/java/java_natives.h"
#include "engine/script/js/native_function.h"
#include "engine/text/deflate.h"

#include <zlib.h>

namespace millrace {

namespace {

DeflateFormat deflateFormatNamed(QByteArrayView name)
{
    return name == "raw" ? DeflateFormat::Raw : DeflateFormat::Gzip;
}

// inflate(bytes, start, format): [decompressed bytes, number of bytes consumed]
JSValue inflateNative(JSContext *context, JSValueConst, int argc, JSValueConst *argv)
{
    const NativeArguments arguments(context, argc, argv);
    const auto bytes = arguments.bytes(0);
    const auto start = bytes ? arguments.number(1) : std::nullopt;
    const auto format = start ? arguments.utf8(2) : std::nullopt;
    if (!format)
        return JS_EXCEPTION;

    Host &host = Host::of(context);
    const qsizetype from = std::clamp<qsizetype>(qsizetype(*start), 0, bytes->size());
    const auto maxSize = qsizetype(std::min<size_t>(host.environment().memoryLeft(), PTRDIFF_MAX));
    const InflateResult result = inflateBytes(
        QByteArrayView(*bytes).sliced(from), deflateFormatNamed(*format), maxSize,
        [&stop = host.environment().shouldStop](qsizetype) { return stop && stop(); });
    switch (result.status) {
    case InflateResult::Status::Truncated:
        return throwJava(context, "java.io.EOFException", u"Unexpected end of ZLIB input stream"_s);
    case InflateResult::Status::Corrupt:
        return throwJava(context, "java.util.zip.ZipException", result.problem);
    case InflateResult::Status::TooLarge:
        return throwJava(context, "java.lang.OutOfMemoryError", u"Java heap space"_s);
    case InflateResult::Status::Stopped: return JS_ThrowInternalError(context, "interrupted");
    case InflateResult::Status::Complete: break;
    }

    return js::newArray(context,
                        {bytesToScript(host, result.data), JS_NewInt64(context, result.consumed)});
}

// deflate(bytes, format)
JSValue deflateNative(JSContext *context, JSValueConst, int argc, JSValueConst *argv)
{
    const NativeArguments arguments(context, argc, argv);
    const auto bytes = arguments.bytes(0);
    const auto format = bytes ? arguments.utf8(1) : std::nullopt;
    if (!format)
        return JS_EXCEPTION;
    Host &host = Host::of(context);
    const QByteArray output = deflateBytes(*bytes, deflateFormatNamed(*format),
                                           host.environment().shouldStop);
    return output.isEmpty() ? JS_ThrowInternalError(context, "interrupted")
                            : bytesToScript(host, output);
}

// crc32(bytes, previous checksum)
template<uLong (*function)(uLong, const Bytef *, z_size_t)>
JSValue checksum(JSContext *context, JSValueConst, int argc, JSValueConst *argv)
{
    const NativeArguments arguments(context, argc, argv);
    const auto bytes = arguments.bytes(0);
    const auto start = bytes ? arguments.number(1) : std::nullopt;
    if (!start)
        return JS_EXCEPTION;
    return JS_NewInt64(
        context,
        qint64(function(uLong(*start), reinterpret_cast<const Bytef *>(bytes->constData()),
                        size_t(bytes->size()))));
}

} // namespace

void addZipNatives(JSContext *context, JSValueConst native)
{
    addNatives(context, native,
               {{"inflate", inflateNative, 3},
                {"deflate", deflateNative, 2},
                {"crc32", checksum<crc32_z>, 2},
                {"adler32", checksum<adler32_z>, 2}});
}

} // namespace millrace
