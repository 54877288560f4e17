// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/sharing/object_exchange.h"

#include "engine/script/host/response_object.h"
#include "engine/script/host/values.h"
#include "engine/script/native_guard.h"
#include "engine/script/script_realm.h"
#include "engine/script/sharing/realm_visit.h"

namespace millrace {

struct ObjectExchange::Handle
{
    ObjectExchange &exchange;
    PortableValue::Reference object;
};

ExportedObject::~ExportedObject()
{
    realm->exchange().release(value);
    realm->tidyIfRetired();
}

ObjectExchange &ObjectExchange::current()
{
    return RunControl::current()->realm()->exchange();
}

JSClassID ObjectExchange::handleClass()
{
    static const JSClassID id = [] {
        JSClassID made = 0;
        return JS_NewClassID(&made);
    }();
    return id;
}

void ObjectExchange::finalizeHandle(JSRuntime *, JSValue value)
{
    const std::unique_ptr<Handle> handle(static_cast<Handle *>(JS_GetOpaque(value, handleClass())));
    if (handle)
        handle->exchange.m_handles.erase(handle->object.get());
}

JSValue ObjectExchange::callHelper(const char *name, std::vector<JSValue> arguments)
{
    JSContext *context = m_realm.context();
    const js::Owned helpers(
        context,
        JS_Call(context, m_realm.host().helper(HostHelper::Sharing), JS_UNDEFINED, 0, nullptr));
    if (helpers.isException())
        return JS_EXCEPTION;
    return JS_Invoke(context, helpers, js::OwnedAtom(context, name), int(arguments.size()),
                     arguments.data());
}

JSValue ObjectExchange::applyHelper(const char *name, const PortableValue::Recipe &arguments)
{
    std::vector<js::Owned> values;
    for (const PortableValue &argument : arguments) {
        if (values.emplace_back(m_realm.context(), unpack(argument)).isException())
            return JS_EXCEPTION;
    }
    return callHelper(name, {values.begin(), values.end()});
}

std::optional<PortableValue> ObjectExchange::pack(JSValueConst value)
{
    JavaKind kind;
    JSValueConst primitive;
    if (javaBox(value, kind, primitive)) {
        std::optional<PortableValue> packed = pack(primitive);
        if (packed)
            packed->box = kind;
        return packed;
    }
    if (!JS_VALUE_HAS_REF_COUNT(value))
        return PortableValue{value};
    if (JS_IsString(value)) {
        QByteArray text;
        return js::toUtf8(m_realm.context(), value, text) ? std::optional(PortableValue{text})
                                                          : std::nullopt;
    }
    if (const std::optional<MessageStatus> status = statusOf(value))
        return PortableValue{*status};
    if (e4x::isXmlValue(value) || responseOf(value)) {
        const std::optional<Value> copy = valueFromScript(m_realm.host(), value);
        return copy ? std::optional(PortableValue{*copy}) : std::nullopt;
    }
    return packDescribed(value);
}

std::optional<PortableValue> ObjectExchange::packDescribed(JSValueConst value)
{
    JSContext *context = m_realm.context();
    const std::shared_ptr<const JvmObject> java = m_realm.jvm().objectOf(value);
    const js::Owned description(context,
                                java ? JS_NewInt32(context, 0) : callHelper("describe", {value}));
    if (description.isException())
        return std::nullopt;
    if (const auto *handle = static_cast<const Handle *>(JS_GetOpaque(description, handleClass())))
        return PortableValue{handle->object};
    if (JS_IsNull(description))
        return PortableValue{Value(bytesFromScript(context, value).value_or(QByteArray()))};
    if (JS_IsNumber(description)) {
        std::weak_ptr<const ExportedObject> &known = m_exports[JS_VALUE_GET_PTR(value)];
        PortableValue::Reference object = known.lock();
        if (!object) {
            object = std::make_shared<const ExportedObject>(
                m_realm.shared_from_this(), value, JS_VALUE_GET_INT(description.get()), java);
            JS_DupValue(context, value);
            known = object;
        }
        return PortableValue{object};
    }
    const js::Owned length(context, JS_GetPropertyStr(context, description, "length"));
    PortableValue::Recipe recipe;
    for (int i = 0; i < JS_VALUE_GET_INT(length.get()); ++i) {
        std::optional<PortableValue> part = pack(
            js::Owned(context, JS_GetPropertyUint32(context, description, uint32_t(i))));
        if (!part)
            return std::nullopt;
        recipe.push_back(std::move(*part));
    }
    return PortableValue{std::move(recipe)};
}

JSValue ObjectExchange::unpack(const PortableValue &value)
{
    JSContext *context = m_realm.context();
    if (const auto *object = std::get_if<PortableValue::Reference>(&value.content))
        return unpackReference(*object);
    if (const auto *recipe = std::get_if<PortableValue::Recipe>(&value.content))
        return applyHelper("rebuild", *recipe);
    if (const auto *copy = std::get_if<Value>(&value.content))
        return valueToScript(m_realm.host(), *copy);
    if (const auto *status = std::get_if<MessageStatus>(&value.content))
        return JS_DupValue(context, m_realm.host().status(*status));
    const auto *text = std::get_if<QByteArray>(&value.content);
    const JSValue primitive = text ? js::newUtf8(context, *text) : std::get<JSValue>(value.content);
    return value.box && !JS_IsException(primitive) ? newJavaBox(context, *value.box, primitive)
                                                   : primitive;
}

JSValue ObjectExchange::unpackReference(const PortableValue::Reference &object)
{
    JSContext *context = m_realm.context();
    if (object->realm.get() == &m_realm)
        return JS_DupValue(context, object->value);
    if (object->java)
        return m_realm.jvm().proxyOf(object->java);
    if (!JS_IsRegisteredClass(JS_GetRuntime(context), handleClass())) {
        const JSClassDef definition{"Handle", finalizeHandle, nullptr, nullptr, nullptr};
        if (JS_NewClass(JS_GetRuntime(context), handleClass(), &definition) < 0)
            return JS_ThrowOutOfMemory(context);
        const JSValue prototype = JS_NewObjectProto(context, JS_NULL);
        JS_SetPropertyStr(context, prototype, "forward",
                          js::newFunction(context, forward, "forward", 1));
        JS_SetClassProto(context, handleClass(), prototype);
    }
    const auto known = m_handles.find(object.get());
    const bool isNew = known == m_handles.end();
    const js::Owned handle(context,
                           isNew ? JS_NewObjectClass(context, int(handleClass()))
                                 : JS_DupValue(context, known->second));
    if (handle.isException())
        return JS_EXCEPTION;
    if (isNew) {
        JS_SetOpaque(handle, new Handle{*this, object});
        m_handles.emplace(object.get(), handle.get());
    }
    return callHelper("proxyOf", {handle, JS_NewInt32(context, object->shape)});
}

// handle.forward(calls a user's function, operation, arguments...) runs the operation in the realm
// that owns the object.
JSValue ObjectExchange::forward(JSContext *context, JSValueConst self, int argc, JSValueConst *argv)
{
    const auto *handle = static_cast<const Handle *>(JS_GetOpaque2(context, self, handleClass()));
    if (!handle)
        return JS_EXCEPTION;
    ObjectExchange &local = handle->exchange;
    ScriptRealm &owner = *handle->object->realm;
    PortableValue::Recipe arguments{PortableValue{handle->object}};
    for (int i = 1; i < argc; ++i) {
        std::optional<PortableValue> argument = local.pack(argv[i]);
        if (!argument)
            return JS_EXCEPTION;
        arguments.push_back(std::move(*argument));
    }
    std::optional<PortableValue> result;
    QByteArray reason = "out of stack or memory";
    if (const RealmVisit visit(owner,
                               JS_ToBool(context, argv[0]) ? RealmGate::Purpose::UserFunction
                                                           : RealmGate::Purpose::Access);
        visit) {
        const js::Owned value(owner.context(), owner.exchange().applyHelper("perform", arguments));
        if (!value.isException())
            result = owner.exchange().pack(value);
        if (!result) {
            const js::Owned error(owner.context(), JS_GetException(owner.context()));
            if (!js::toUtf8(owner.context(), error, reason))
                JS_FreeValue(owner.context(), JS_GetException(owner.context()));
        }
    }
    // What the operation itself throws is part of the result.
    if (result)
        return local.unpack(*result);
    return RunControl::shouldStop()
        ? throwInterrupted(context)
        : JS_ThrowRangeError(context, "cannot use a shared object: %s", reason.constData());
}

void ObjectExchange::release(JSValue value)
{
    const std::lock_guard lock(m_mutex);
    m_released.push_back(value);
}

bool ObjectExchange::hasReleased() const
{
    const std::lock_guard lock(m_mutex);
    return !m_released.empty();
}

void ObjectExchange::freeReleased()
{
    std::vector<JSValue> released;
    {
        const std::lock_guard lock(m_mutex);
        released.swap(m_released);
    }
    for (const JSValue value : released) {
        const auto known = m_exports.find(JS_VALUE_GET_PTR(value));
        if (known != m_exports.end() && known->second.expired()) // It may be exported again.
            m_exports.erase(known);
        JS_FreeValue(m_realm.context(), value);
    }
}

void ObjectExchange::collectProxies()
{
    if (m_handles.size() <= m_collectAbove)
        return;
    JS_RunGC(JS_GetRuntime(m_realm.context()));
    m_collectAbove = 2 * m_handles.size() + fewProxies;
}

} // namespace millrace
