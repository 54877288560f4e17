// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/base/literals.h"
#include "engine/script/host/natives.h"
#include "engine/script/host/rtf_text.h"
#include "engine/script/js/native_function.h"
#include "engine/script/realm/host.h"
#include "engine/script/realm/java_errors.h"
#include "engine/script/realm/values.h"
#include "engine/text/base64.h"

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

} // namespace

void addCodecFunctions(JSContext *context, JSValueConst native)
{
    addNatives(context, native, {{"base64Lines", base64Lines, 1}, {"rtfText", rtfText, 1}});
}

} // namespace millrace
