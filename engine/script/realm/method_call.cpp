// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/realm/method_call.h"

#include "engine/script/realm/map_values.h"
#include "engine/script/realm/realm_visit.h"
#include "engine/script/realm/script_realm.h"

namespace millrace {

namespace {

Error takeCallError(JSContext *context)
{
    const js::Owned error(context, JS_GetException(context));
    if (RunControl::shouldStop())
        return {ErrorCode::Stopped, u"the method did not return within the script limits"_s};
    const js::Owned cause(context, JS_GetPropertyStr(context, error, "javaException"));
    QString text;
    if (cause.isException() || !js::toQString(context, error, text))
        JS_FreeValue(context, JS_GetException(context));
    return {JS_IsObject(cause) ? ErrorCode::Script : ErrorCode::Invalid, text};
}

} // namespace

Result<std::optional<Value>> callInRealm(ScriptRealm &realm, const PortableValue &object,
                                         const QByteArray &method, const ValueList &arguments)
{
    const RealmVisit visit(realm, RealmLock::Purpose::Access);
    if (!visit)
        return Error{RunControl::shouldStop() ? ErrorCode::Stopped : ErrorCode::Invalid,
                     u"the object could not be used within the script limits"_s};

    JSContext *context = realm.context();
    const js::Owned list(context, JS_NewArray(context));
    uint32_t count = 0;
    const auto append = [&](JSValue value) {
        return !JS_IsException(value) && JS_SetPropertyUint32(context, list, count++, value) >= 0;
    };
    if (!append(realm.exchange().unpack(object)) || !append(js::newUtf8(context, method))
        || !std::ranges::all_of(arguments, [&](const Value &argument) {
               return append(mapValueToScript(realm.host(), argument, {}));
           }))
        return takeCallError(context);

    const js::Owned result(context, realm.exchange().callHelper("callMethod", {list}));
    if (JS_IsUndefined(result))
        return std::optional<Value>();

    const std::optional<Value> value = result.isException()
        ? std::nullopt
        : mapValueFromScript(realm.host(), result);
    if (!value)
        return takeCallError(context);
    return value;
}

} // namespace millrace
