// SPDX-License-Identifier: GPL-3.0-or-later
// The texts of BigDecimal, for math.js.
#include "engine/script/host/native_arguments.h"
#include "engine/script/java/java_natives.h"
#include "engine/script/js/native_function.h"
#include "engine/text/java/java_decimal.h"

namespace millrace {

namespace {

// smallUnscaled(text): the unscaled value as a BigInt, or null; see parseSmallDecimal().
JSValue smallUnscaled(JSContext *context, JSValueConst, int argc, JSValueConst *argv)
{
    const auto text = NativeArguments(context, argc, argv).utf8(0);
    if (!text)
        return JS_EXCEPTION;
    const std::optional<qint64> unscaled = parseSmallDecimal(*text);
    return unscaled ? JS_NewBigInt64(context, *unscaled) : JS_NULL;
}

// decimalText(unscaled value, scale, isPlain)
JSValue decimalText(JSContext *context, JSValueConst, int argc, JSValueConst *argv)
{
    constexpr qint64 largestScale = qint64(1) << 53;
    const NativeArguments arguments(context, argc, argv);
    const auto unscaled = arguments.utf8(0);
    if (!unscaled)
        return JS_EXCEPTION;
    const auto notation = JS_ToBool(context, arguments.value(2)) ? DecimalNotation::Plain
                                                                 : DecimalNotation::Scientific;
    return js::newUtf8(
        context,
        javaDecimalText(*unscaled, arguments.whole(1, -largestScale, largestScale), notation));
}

} // namespace

void addDecimalNatives(JSContext *context, JSValueConst native)
{
    addNatives(context, native,
               {{"smallUnscaled", smallUnscaled, 1}, {"decimalText", decimalText, 3}});
}

} // namespace millrace
