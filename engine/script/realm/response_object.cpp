// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/realm/response_object.h"

#include "engine/base/literals.h"
#include "engine/script/e4x/e4x_runtime.h"
#include "engine/script/js/java_box.h"
#include "engine/script/native_guard.h"
#include "engine/script/realm/host.h"

#include <array>

namespace millrace {

namespace {

struct ResponseClasses
{
    JSClassID response = 0;
    JSClassID status = 0;
    ResponseClasses()
    {
        JS_NewClassID(&response);
        JS_NewClassID(&status);
    }
};

const ResponseClasses &responseClasses()
{
    static const ResponseClasses ids;
    return ids;
}

struct ResponseObject
{
    Response response;
    FetchResponse fetch = {}; // Set while `response` is a placeholder.
    bool lacksStatus = false; // The script has given it none, so it counts as SENT.
    std::function<void(JSContext *)> onUse = {};

    void noteUse(JSContext *context)
    {
        if (onUse)
            std::exchange(onUse, nullptr)(context);
    }

    bool settle(JSContext *context, ResponseUse use)
    {
        noteUse(context);
        if (!fetch)
            return true;
        const std::optional<Response> real = fetch(context, use);
        if (real) {
            response = *real;
            fetch = nullptr;
        }
        return real.has_value();
    }
};

void finalizeResponse(JSRuntime *, JSValue value)
{
    delete static_cast<ResponseObject *>(JS_GetOpaque(value, responseClasses().response));
}

ResponseObject *objectOf(JSContext *context, JSValueConst self)
{
    return static_cast<ResponseObject *>(JS_GetOpaque2(context, self, responseClasses().response));
}

// OIE's connectors leave an unused text null, and its constructors leave it empty. Scripts can
// tell, because an empty Java string counts as true. A null QString stands for null.
JSValue javaStringOrNull(JSContext *context, const QString &text)
{
    return text.isNull() ? JS_NULL : newJavaString(context, text.toUtf8());
}

void noteMissingStatus(JSContext *context, const ResponseObject &object)
{
    if (object.lacksStatus) {
        e4x::noteDifference(context, "oie-response/no-status"_code);
    }
}

enum ResponseField { FieldStatus, FieldMessage, FieldStatusMessage, FieldError };

JSValue getField(JSContext *context, JSValueConst self, int field)
{
    ResponseObject *object = objectOf(context, self);
    // The placeholder's status will do, so that checking for an error routes nothing.
    if (!object || (field != FieldStatus && !object->settle(context, ResponseUse::Read)))
        return JS_EXCEPTION;
    object->noteUse(context);
    const Response *response = &object->response;
    if (field == FieldStatus)
        noteMissingStatus(context, *object);
    const auto &onEmpty = Host::of(context).environment().onEmptyResponse;
    if (onEmpty && field == FieldMessage && response->message.isEmpty())
        onEmpty();

    switch (field) {
    case FieldStatus: return JS_DupValue(context, Host::of(context).status(response->status));
    case FieldMessage: return newJavaString(context, response->message);
    case FieldStatusMessage: return javaStringOrNull(context, response->statusMessage);
    default: return javaStringOrNull(context, response->error);
    }
}

bool assignStatus(JSContext *context, MessageStatus &status, JSValueConst value)
{
    if (const auto known = statusOf(value)) {
        status = *known;
        return true;
    }
    QString name;
    if (!js::toQString(context, value, name))
        return false;
    const auto known = statusFromName(name);
    if (!known) {
        JS_ThrowTypeError(context, "%s is not a status", qPrintable(name));
        return false;
    }
    status = *known;
    return true;
}

// null and undefined become an empty string.
bool assignText(JSContext *context, QByteArray &text, JSValueConst value)
{
    if (JS_IsNull(value) || JS_IsUndefined(value)) {
        text.clear();
        return true;
    }
    return js::toUtf8(context, value, text);
}

bool assignNullableText(JSContext *context, QString &text, JSValueConst value)
{
    if (!JS_IsNull(value) && !JS_IsUndefined(value))
        return js::toQString(context, value, text);
    text = JS_IsNull(value) ? QString() : u""_s;
    return true;
}

bool assignField(JSContext *context, Response &response, int field, JSValueConst value)
{
    switch (field) {
    case FieldStatus: return assignStatus(context, response.status, value);
    case FieldMessage: return assignText(context, response.message, value);
    case FieldStatusMessage: return assignNullableText(context, response.statusMessage, value);
    default: return assignNullableText(context, response.error, value);
    }
}

JSValue setField(JSContext *context, JSValueConst self, JSValueConst value, int field)
{
    ResponseObject *object = objectOf(context, self);
    if (!object || !object->settle(context, ResponseUse::Read)
        || !assignField(context, object->response, field, value))
        return JS_EXCEPTION;
    if (field == FieldStatus)
        object->lacksStatus = false;
    return JS_UNDEFINED;
}

JSValue callGetter(JSContext *context, JSValueConst self, int, JSValueConst *, int field)
{
    return getField(context, self, field);
}

JSValue callSetter(JSContext *context, JSValueConst self, int argc, JSValueConst *argv, int field)
{
    return setField(context, self, argc > 0 ? argv[0] : JS_UNDEFINED, field);
}

JSValue responseToString(JSContext *context, JSValueConst self, int, JSValueConst *)
{
    ResponseObject *object = objectOf(context, self);
    if (!object)
        return JS_EXCEPTION;
    (void)object->settle(context, ResponseUse::Passed);
    const Response *response = &object->response;
    noteMissingStatus(context, *object);
    QString text = statusName(response->status);
    if (!response->statusMessage.isEmpty())
        text += QLatin1String(": ") + response->statusMessage;
    return js::newString(context, text);
}

// new Response(message) or new Response(status, message, statusMessage, error). Without a status it
// counts as SENT.
JSValue constructResponse(JSContext *context, JSValueConst, int argc, JSValueConst *argv)
{
    Response response{MessageStatus::Sent, {}, u""_s, u""_s};
    int index = 0;
    if (argc > 0 && (argc > 1 || statusOf(argv[0]))) {
        if (!JS_IsNull(argv[0]) && !JS_IsUndefined(argv[0])
            && !assignStatus(context, response.status, argv[0]))
            return JS_EXCEPTION;
        index = 1;
    } else if (argc == 1 && responseOf(argv[0])) {
        return newResponseObject(context, *currentResponseOf(context, argv[0]));
    }
    for (int field = FieldMessage; index < argc && field <= FieldError; ++index, ++field) {
        if (!assignField(context, response, field, argv[index]))
            return JS_EXCEPTION;
    }
    const JSValue object = newResponseObject(context, response);
    if (JS_IsException(object))
        return object;
    objectOf(context, object)->lacksStatus = argc == 0 || (argc == 1 && !statusOf(argv[0]));
    return object;
}

JSValue statusToString(JSContext *context, JSValueConst self, int, JSValueConst *)
{
    const auto status = statusOf(self);
    return status ? js::newString(context, statusName(*status))
                  : JS_ThrowTypeError(context, "not a status");
}

JSValue statusEquals(JSContext *context, JSValueConst self, int argc, JSValueConst *argv)
{
    return JS_NewBool(context,
                      argc > 0 && statusOf(argv[0]) && statusOf(argv[0]) == statusOf(self));
}

JSValue statusOrdinal(JSContext *context, JSValueConst self, int, JSValueConst *)
{
    const auto status = statusOf(self);
    for (size_t i = 0; i < allMessageStatuses.size(); ++i) {
        if (allMessageStatuses[i] == status)
            return JS_NewInt32(context, int(i));
    }
    return JS_ThrowTypeError(context, "not a status");
}

void method(JSContext *context, JSValueConst object, const char *name, JSValue function)
{
    JS_DefinePropertyValueStr(context, object, name, function,
                              JS_PROP_WRITABLE | JS_PROP_CONFIGURABLE);
}

void installStatusClass(JSContext *context)
{
    const JSClassDef definition{"Status", nullptr, nullptr, nullptr, nullptr};
    JS_NewClass(JS_GetRuntime(context), responseClasses().status, &definition);
    const JSValue prototype = JS_NewObject(context);
    method(context, prototype, "toString", js::newFunction(context, statusToString, "toString", 0));
    method(context, prototype, "name", js::newFunction(context, statusToString, "name", 0));
    method(context, prototype, "toJSON", js::newFunction(context, statusToString, "toJSON", 0));
    method(context, prototype, "equals", js::newFunction(context, statusEquals, "equals", 1));
    method(context, prototype, "ordinal", js::newFunction(context, statusOrdinal, "ordinal", 0));
    JS_SetClassProto(context, responseClasses().status, prototype);
}

void installResponseClass(JSContext *context)
{
    const JSClassDef definition{"Response", finalizeResponse, nullptr, nullptr, nullptr};
    JS_NewClass(JS_GetRuntime(context), responseClasses().response, &definition);
    const JSValue prototype = JS_NewObject(context);
    struct Property
    {
        const char *name, *getter, *setter;
    };

    constexpr std::array<Property, 4> properties{
        {{"status", "getStatus", "setStatus"},
         {"message", "getMessage", "setMessage"},
         {"statusMessage", "getStatusMessage", "setStatusMessage"},
         {"error", "getError", "setError"}}};
    for (int field = 0; field < int(properties.size()); ++field) {
        const Property &p = properties[size_t(field)];
        method(context, prototype, p.getter,
               JS_NewCFunctionMagic(context, js::guarded<callGetter>, p.getter, 0,
                                    JS_CFUNC_generic_magic, field));
        method(context, prototype, p.setter,
               JS_NewCFunctionMagic(context, js::guarded<callSetter>, p.setter, 1,
                                    JS_CFUNC_generic_magic, field));
        const js::OwnedAtom atom(context, p.name);
        JS_DefinePropertyGetSet(
            context, prototype, atom, js::newGetter(context, js::guarded<getField>, p.name, field),
            js::newSetter(context, js::guarded<setField>, p.name, field), JS_PROP_CONFIGURABLE);
    }

    method(context, prototype, "toString",
           js::newFunction(context, responseToString, "toString", 0));
    JS_SetClassProto(context, responseClasses().response, prototype);
}

} // namespace

void installResponseObjects(JSContext *context)
{
    installStatusClass(context);
    installResponseClass(context);
}

JSValue newResponseObject(JSContext *context, const Response &response)
{
    const JSValue object = JS_NewObjectClass(context, int(responseClasses().response));
    if (!JS_IsException(object))
        JS_SetOpaque(object, new ResponseObject{response});
    return object;
}

JSValue newWatchedResponse(JSContext *context, const Response &response,
                           std::function<void(JSContext *)> onUse)
{
    const JSValue object = newResponseObject(context, response);
    if (!JS_IsException(object))
        objectOf(context, object)->onUse = std::move(onUse);
    return object;
}

JSValue newDeferredResponse(JSContext *context, const Response &placeholder, FetchResponse fetch)
{
    const JSValue object = newResponseObject(context, placeholder);
    if (!JS_IsException(object))
        objectOf(context, object)->fetch = std::move(fetch);
    return object;
}

bool hasPlaceholderResponse(JSValueConst value)
{
    const auto *object = static_cast<const ResponseObject *>(
        JS_GetOpaque(value, responseClasses().response));
    return object && object->fetch;
}

const Response *responseOf(JSValueConst value)
{
    const auto *object = static_cast<const ResponseObject *>(
        JS_GetOpaque(value, responseClasses().response));
    return object ? &object->response : nullptr;
}

const Response *currentResponseOf(JSContext *context, JSValueConst value)
{
    // The accessors of a shared Response refresh it. They fail only if the run has to stop anyway.
    if (responseOf(value) && objectOf(context, value)->settle(context, ResponseUse::Passed)
        && js::Owned(context, JS_GetPropertyStr(context, value, "status")).isException())
        JS_FreeValue(context, JS_GetException(context));
    return responseOf(value);
}

JSValue newStatusObject(JSContext *context, MessageStatus status)
{
    const JSValue object = JS_NewObjectClass(context, int(responseClasses().status));
    if (!JS_IsException(object))
        JS_SetOpaque(object, reinterpret_cast<void *>(intptr_t(status)));
    return object;
}

std::optional<MessageStatus> statusOf(JSValueConst value)
{
    const auto letter = reinterpret_cast<intptr_t>(JS_GetOpaque(value, responseClasses().status));
    return letter == 0 ? std::nullopt : std::optional(MessageStatus(char(letter)));
}

JSValue newResponseConstructor(JSContext *context)
{
    const JSValue constructor = JS_NewCFunction2(context, js::guarded<constructResponse>,
                                                 "Response", 4, JS_CFUNC_constructor_or_func, 0);
    const js::Owned prototype(context, JS_GetClassProto(context, responseClasses().response));
    JS_SetConstructor(context, constructor, prototype);
    return constructor;
}

} // namespace millrace
