// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/base/literals.h"
#include "engine/script/e4x/e4x_runtime.h"
#include "engine/script/host/native_arguments.h"
#include "engine/script/host/natives.h"
#include "engine/script/host/rtf_text.h"
#include "engine/script/js/native_function.h"
#include "engine/script/realm/host.h"
#include "engine/script/realm/java_errors.h"
#include "engine/script/realm/values.h"
#include "engine/text/base64.h"
#include "engine/text/charset.h"

#include <cstring>
#include <span>

namespace millrace {

namespace {

std::optional<QByteArray> bytesArgument(JSContext *context, int argc, JSValueConst *argv)
{
    std::optional<QByteArray> bytes = argc > 0 ? bytesFromScript(context, argv[0]) : std::nullopt;
    if (!bytes)
        JS_ThrowTypeError(context, "a byte array is expected");
    return bytes;
}

// base64Lines(bytes): lines of 76 characters, each ending in CRLF, including the last.
JSValue base64Lines(JSContext *context, JSValueConst, int argc, JSValueConst *argv)
{
    const std::optional<QByteArray> bytes = bytesArgument(context, argc, argv);
    if (!bytes)
        return JS_EXCEPTION;
    return js::newUtf8(context, mimeBase64(*bytes));
}

// rtfText(text)
JSValue rtfText(JSContext *context, JSValueConst, int argc, JSValueConst *argv)
{
    QByteArray text;
    if (argc < 1 || !js::toUtf8(context, argv[0], text))
        return JS_EXCEPTION;
    return js::newString(context, rtfToPlainText(text));
}

// The memory of a typed array. It is empty for anything else.
std::span<uint8_t> memoryOfArray(JSContext *context, JSValueConst array)
{
    size_t offset = 0, length = 0, bufferSize = 0;
    const js::Owned buffer(context,
                           JS_GetTypedArrayBuffer(context, array, &offset, &length, nullptr));
    uint8_t *const bytes = buffer.isException() ? nullptr
                                                : JS_GetArrayBuffer(context, &bufferSize, buffer);
    return bytes && offset + length <= bufferSize ? std::span(bytes + offset, length)
                                                  : std::span<uint8_t>();
}

// copyBytes(source, from, target, at, count): needs no view of the range, unlike set().
JSValue copyByteRange(JSContext *context, JSValueConst, int argc, JSValueConst *argv)
{
    const NativeArguments arguments(context, argc, argv);
    const auto index = [&](int i) { return size_t(arguments.whole(i, 0, INT32_MAX)); };
    const size_t from = index(1), at = index(3), count = index(4);
    if (count == 0)
        return JS_UNDEFINED;
    const std::span source = memoryOfArray(context, arguments.value(0));
    const std::span target = memoryOfArray(context, arguments.value(2));
    if (from + count > source.size() || at + count > target.size())
        return JS_ThrowRangeError(context, "the range is outside the array");
    std::memmove(target.data() + at, source.data() + from, count);
    return JS_UNDEFINED;
}

} // namespace

QByteArray decodeLenientBase64(JSContext *context, QByteArray text)
{
    const auto has = [&text](char c) {
        return std::memchr(text.constData(), c, size_t(text.size()));
    };
    if (has('-') || has('_')) // Searching is much faster than replacing.
        text.replace('-', '+').replace('_', '/');
    QByteArray bytes;
    qsizetype firstSize = 0;
    for (qsizetype start = 0; start < text.size();) {
        const auto padding = qsizetype(
            std::string_view(text.constData(), size_t(text.size())).find('=', size_t(start)));
        const qsizetype end = padding < 0 ? text.size() : padding;
        if (end > start)
            bytes += decodeBase64(QByteArrayView(text).sliced(start, end - start));
        if (start == 0)
            firstSize = bytes.size();
        start = end + 1;
    }
    if (bytes.size() > firstSize)
        e4x::noteDifference(context, "oie-utility-result/base64"_code);
    return bytes;
}

QByteArray encodeForScript(JSContext *context, const Charset &charset, const QByteArray &utf8)
{
    qsizetype replacedCount = 0;
    QByteArray bytes = charset.fromUtf8(utf8, &replacedCount);
    const HostRun *run = Host::of(context).run();
    if (replacedCount > 0 && run && run->context && run->context->warn) {
        run->context->warn(
            diagnostic("replaced-characters/script"_code, {QString::fromLatin1(charset.name())}));
    }
    return bytes;
}

void addCodecFunctions(JSContext *context, JSValueConst native)
{
    addNatives(context, native,
               {{"base64Lines", base64Lines, 1},
                {"copyBytes", copyByteRange, 5},
                {"rtfText", rtfText, 1}});
}

} // namespace millrace
