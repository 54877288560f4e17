// SPDX-License-Identifier: GPL-3.0-or-later
// JS_NewStringLen() examines its input one byte at a time, which takes twenty times as long as
// copying it. JS_ReadObject() copies a string without looking at it.
#include "engine/script/js/js.h"
#include "engine/text/byte_search.h"

namespace millrace::js {

namespace {

// The detour needs a second copy of the text.
constexpr qsizetype maxSerializedText = 16 << 20;

// The end of a serialized string of one-byte characters: twice its length in LEB128, and the text.
QByteArray withSerializedText(QByteArray start, QByteArrayView text)
{
    start.reserve(start.size() + text.size() + qsizetype(sizeof(quint64)));
    auto length = quint64(2 * text.size());
    for (; length >= 0x80; length >>= 7U)
        start.append(char(length | 0x80U));
    return start.append(char(length)).append(text);
}

// Learns from a sample what comes before that. QuickJS does not document its format, so this
// returns nothing if the sample does not end as expected.
std::optional<QByteArray> startOfSerializedText(JSContext *context)
{
    const QByteArray sample(100, 'x');
    const Owned string(context, JS_NewStringLen(context, sample.data(), size_t(sample.size())));
    size_t size = 0;
    uint8_t *const data = string.isException() ? nullptr
                                               : JS_WriteObject(context, &size, string, 0);
    if (data == nullptr) {
        JS_FreeValue(context, JS_GetException(context));
        return std::nullopt;
    }
    const QByteArray written(reinterpret_cast<const char *>(data), qsizetype(size));
    js_free(context, data);
    const QByteArray end = withSerializedText({}, sample);
    return written.endsWith(end) ? std::optional(written.chopped(end.size())) : std::nullopt;
}

} // namespace

std::optional<JSValue> newLongAscii(JSContext *context, QByteArrayView text)
{
    if (text.size() > maxSerializedText || !hasOnlyAscii(text))
        return std::nullopt;
    const std::optional<QByteArray> start = startOfSerializedText(context);
    if (!start)
        return std::nullopt;
    const QByteArray serialized = withSerializedText(*start, text);
    const JSValue string = JS_ReadObject(context,
                                         reinterpret_cast<const uint8_t *>(serialized.data()),
                                         size_t(serialized.size()), 0);
    if (!JS_IsException(string))
        return string;
    JS_FreeValue(context, JS_GetException(context));
    return std::nullopt;
}

} // namespace millrace::js
