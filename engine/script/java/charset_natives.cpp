// SPDX-License-Identifier: GPL-3.0-or-later
// Exposes Charset to java.lang.String, java.io and java.nio.charset.
#include "engine/model/values/script_array.h"
#include "engine/script/host/native_arguments.h"
#include "engine/script/host/natives.h"
#include "engine/script/java/java_natives.h"
#include "engine/script/js/native_function.h"
#include "engine/script/realm/effects.h"
#include "engine/text/charset.h"

#include <QScopeGuard>

namespace millrace {

namespace {

// An absent argument means UTF-8. Returns nullopt with a pending exception for an unknown name.
std::optional<Charset> charsetArgument(JSContext *context, const NativeArguments &arguments,
                                       int index)
{
    if (arguments.isAbsent(index))
        return Charset();
    const auto name = arguments.text(index);
    auto charset = name ? Charset::find(*name) : std::nullopt;
    if (name && !charset)
        throwJava(context, "java.io.UnsupportedEncodingException", *name);
    return charset;
}

// charsetName(name): the canonical name, or null if it is unknown.
JSValue charsetName(JSContext *context, JSValueConst, int argc, JSValueConst *argv)
{
    const auto name = NativeArguments(context, argc, argv).text(0);
    if (!name)
        return JS_EXCEPTION;
    const std::optional<Charset> charset = Charset::find(*name);
    return charset ? js::newUtf8(context, charset->name()) : JS_NULL;
}

// bytes(text, charset, isTrial): a trial does not warn of replaced characters.
JSValue bytesOfText(JSContext *context, JSValueConst, int argc, JSValueConst *argv)
{
    const NativeArguments arguments(context, argc, argv);
    const auto charset = charsetArgument(context, arguments, 1);
    size_t size = 0;
    const char *const chars = charset ? JS_ToCStringLen(context, &size, arguments.value(0))
                                      : nullptr;
    if (!chars)
        return JS_EXCEPTION;
    const auto freeChars = qScopeGuard([&] { JS_FreeCString(context, chars); });
    const QByteArray text = QByteArray::fromRawData(chars, qsizetype(size));
    if (OwnOutputCheck *check = ownOutputCheck(context))
        check->noteEncoded(text);
    return bytesToScript(Host::of(context),
                         arguments.isAbsent(2) ? encodeForScript(context, *charset, text)
                                               : charset->fromUtf8(text));
}

// textOfBytes(bytes, charset): accepts a byte[] or an array of numbers.
JSValue textOfBytes(JSContext *context, JSValueConst, int argc, JSValueConst *argv)
{
    const auto charset = charsetArgument(context, NativeArguments(context, argc, argv), 1);
    if (argc < 1 || !charset)
        return JS_EXCEPTION;
    std::optional<QByteArray> text = bytesFromScript(context, argv[0]);
    if (!text) {
        const std::optional<Value> value = valueFromScript(Host::of(context), argv[0]);
        if (!value)
            return JS_EXCEPTION;
        text.emplace();
        const ValueList *list = value->list();
        if (const auto *object = value->get<std::shared_ptr<const ScriptObject>>();
            object && !list) {
            if (const auto *array = dynamic_cast<const ScriptArray *>(object->get()))
                list = array->items().list();
        }
        for (const Value &item : list ? *list : ValueList())
            *text += char(qint8(integerOfValue(item).value_or(0)));
    }
    if (charset->isUtf8() && !hasKeptBytes(*text))
        return js::newUtf8(context, *text);
    // As in Java, what a script decodes itself has U+FFFD for malformed bytes.
    return js::newUtf8(context,
                       CharsetDecoder(*charset).decode(*text, CharsetDecoder::Chunk::Last));
}

JSClassID decoderClass()
{
    static const JSClassID id = [] {
        JSClassID newId = 0;
        return JS_NewClassID(&newId);
    }();
    return id;
}

void finalizeDecoder(JSRuntime *, JSValue value)
{
    delete static_cast<CharsetDecoder *>(JS_GetOpaque(value, decoderClass()));
}

// newDecoder(charset): an opaque object for decodeChunk().
JSValue newDecoder(JSContext *context, JSValueConst, int argc, JSValueConst *argv)
{
    const auto charset = charsetArgument(context, NativeArguments(context, argc, argv), 0);
    if (!charset)
        return JS_EXCEPTION;
    const JSValue object = JS_NewObjectClass(context, int(decoderClass()));
    if (!JS_IsException(object))
        JS_SetOpaque(object, new CharsetDecoder(*charset));
    return object;
}

// decodeChunk(decoder, bytes): the completed characters. Null bytes mark the end of the stream.
JSValue decodeChunk(JSContext *context, JSValueConst, int argc, JSValueConst *argv)
{
    using Chunk = CharsetDecoder::Chunk;
    const NativeArguments arguments(context, argc, argv);
    auto *decoder = static_cast<CharsetDecoder *>(
        JS_GetOpaque2(context, arguments.value(0), decoderClass()));
    if (!decoder)
        return JS_EXCEPTION;
    if (arguments.isAbsent(1))
        return js::newUtf8(context, decoder->decode({}, Chunk::Last));
    const auto bytes = arguments.bytes(1);
    return bytes ? js::newUtf8(context, decoder->decode(*bytes, Chunk::More)) : JS_EXCEPTION;
}

} // namespace

void addCharsetNatives(JSContext *context, JSValueConst native)
{
    if (!JS_IsRegisteredClass(JS_GetRuntime(context), decoderClass())) {
        const JSClassDef definition{"CharsetDecoder", finalizeDecoder, nullptr, nullptr, nullptr};
        JS_NewClass(JS_GetRuntime(context), decoderClass(), &definition);
    }
    addNatives(context, native,
               {{"charsetName", charsetName, 1},
                {"bytes", bytesOfText, 2},
                {"textOfBytes", textOfBytes, 2},
                {"newDecoder", newDecoder, 1},
                {"decodeChunk", decodeChunk, 2}});
}

} // namespace millrace
