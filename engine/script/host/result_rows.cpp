// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/host/result_rows.h"

#include "engine/base/budget.h"
#include "engine/script/realm/values.h"

namespace millrace {

namespace {

JSValue callRowHelper(Host &host, HostHelper helper, JSValueConst argument)
{
    return JS_Call(host.context(), host.helper(helper), JS_UNDEFINED, 1, &argument);
}

JSValue resultMapToScript(Host &host, const ValueObject &row)
{
    JSContext *context = host.context();
    const js::Owned flat(context, JS_NewArray(context));
    uint32_t index = 0;
    for (const auto &[name, value] : row) {
        for (const Value &item : {Value(name), value}) {
            const JSValue converted = valueToScript(host, item);
            if (JS_IsException(converted)
                || JS_SetPropertyUint32(context, flat, index++, converted) < 0)
                return JS_EXCEPTION;
        }
    }
    return callRowHelper(host, HostHelper::ResultMap, flat);
}

// Each value is converted on its own, because a nested byte array would become a list.
std::optional<ValueObject> resultMapFromScript(Host &host, JSValueConst flat)
{
    JSContext *context = host.context();
    ValueObject row;
    for (uint32_t i = 0;; i += 2) {
        const js::Owned key(context, JS_GetPropertyUint32(context, flat, i));
        if (JS_IsUndefined(key))
            return row;
        const js::Owned item(context, JS_GetPropertyUint32(context, flat, i + 1));
        QString name;
        const std::optional<Value> value = valueFromScript(host, item);
        if (!value || !js::toQString(context, key, name))
            return std::nullopt;
        Budget::charge(entryMemoryUse(name, *value));
        row.emplace_back(name, *value);
    }
}

} // namespace

std::optional<ScriptRows> scriptRowsFromResult(Host &host, JSValueConst result)
{
    JSContext *context = host.context();
    const js::Owned list(context, callRowHelper(host, HostHelper::FlatRows, result));
    if (list.isException())
        return std::nullopt;
    ScriptRows output;
    output.isList = JS_IsArray(context, result) > 0;
    for (uint32_t i = 0;; ++i) {
        const js::Owned flat(context, JS_GetPropertyUint32(context, list, i));
        if (JS_IsUndefined(flat))
            return output;
        std::optional<ValueObject> row = resultMapFromScript(host, flat);
        if (!row)
            return std::nullopt;
        output.rows.push_back(std::move(*row));
    }
}

bool defineRowVariables(Host &host, const ProcessedRows &rows)
{
    JSContext *context = host.context();
    const auto define = [&host](const char *name, JSValue value) {
        if (JS_IsException(value))
            return false;
        host.setGlobal(name, value);
        return true;
    };
    if (rows.row && !define("resultMap", resultMapToScript(host, *rows.row)))
        return false;
    if (!rows.all)
        return true;
    const js::Owned maps(context, JS_NewArray(context));
    uint32_t index = 0;
    for (const ValueObject &row : *rows.all) {
        const JSValue map = resultMapToScript(host, row);
        if (JS_IsException(map) || JS_SetPropertyUint32(context, maps, index++, map) < 0)
            return false;
    }
    return define("results", callRowHelper(host, HostHelper::JavaList, maps));
}

} // namespace millrace
