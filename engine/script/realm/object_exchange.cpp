// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/realm/object_exchange.h"

#include "engine/script/native_guard.h"
#include "engine/script/realm/map_read_cache.h"
#include "engine/script/realm/realm_visit.h"
#include "engine/script/realm/response_object.h"
#include "engine/script/realm/script_realm.h"
#include "engine/script/realm/values.h"

#include <QScopedValueRollback>

#include <algorithm>

namespace millrace {

struct ObjectExchange::Handle
{
    ObjectExchange &exchange;
    PortableValue::Reference object; // Either this or `state` is null.
    PortableValue::State state;
    SharedState::VersionPointer version = {}; // What the realm's object for `state` reflects.
    bool isCopying = false; // Between that object and `state`, which uses the object's methods.

    const void *key() const
    {
        return object ? static_cast<const void *>(object.get()) : state.get();
    }
    static Handle *in(JSContext *context, JSValueConst value)
    {
        return static_cast<Handle *>(JS_GetOpaque2(context, value, handleClass()));
    }
};

namespace {

// Returns the elements of `value` if it is a typed array.
std::span<uint8_t> elementsOf(JSContext *context, JSValueConst value)
{
    size_t offset = 0, length = 0, size = 0;
    const js::Owned buffer(context,
                           JS_GetTypedArrayBuffer(context, value, &offset, &length, nullptr));
    uint8_t *bytes = buffer.isException() ? nullptr : JS_GetArrayBuffer(context, &size, buffer);
    if (bytes)
        return {bytes + offset, length};
    JS_FreeValue(context, JS_GetException(context));
    return {};
}

// Two of the shapes in sharing.js.
constexpr int javaMapShape = 4;
constexpr int firstTypedArrayShape = 5;

} // namespace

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
        handle->exchange.m_handles.erase(handle->key());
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

std::optional<std::vector<js::Owned>> ObjectExchange::unpackAll(const PortableValue::Recipe &values)
{
    std::vector<js::Owned> unpacked;
    for (const PortableValue &value : values) {
        if (unpacked.emplace_back(m_realm.context(), unpack(value)).isException())
            return std::nullopt;
    }
    return unpacked;
}

JSValue ObjectExchange::applyHelper(const char *name, const PortableValue::Recipe &arguments)
{
    const auto values = unpackAll(arguments);
    return values ? callHelper(name, {values->begin(), values->end()}) : JS_EXCEPTION;
}

// Runs the operation of a visitor, which may be a function of the user's.
js::Owned ObjectExchange::perform(const PortableValue::Recipe &arguments)
{
    const auto values = unpackAll(arguments);
    return Tether::abandonable([&] {
        return js::Owned(m_realm.context(),
                         values ? callHelper("perform", {values->begin(), values->end()})
                                : JS_EXCEPTION);
    });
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
    if (e4x::isXmlValue(value)) {
        const std::optional<Value> copy = valueFromScript(m_realm.host(), value);
        return copy ? std::optional(PortableValue{*copy}) : std::nullopt;
    }
    return packDescribed(value);
}

// Returns null on failure, since the map also works without a cache.
std::shared_ptr<MapReadCache> ObjectExchange::readCacheOf(JSValueConst map)
{
    JSContext *context = m_realm.context();
    const js::Owned fresh(context, MapReadCache::newObject(context));
    const js::Owned used(
        context, fresh.isException() ? JS_EXCEPTION : callHelper("readCacheOf", {map, fresh}));
    if (used.isException())
        JS_FreeValue(context, JS_GetException(context));
    return MapReadCache::of(used);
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
        return handle->object ? PortableValue{handle->object} : PortableValue{handle->state};

    if (JS_IsNull(description)) {
        const auto state = std::make_shared<SharedState>();
        const js::Owned handle(context, handleFor(nullptr, state));
        if (handle.isException()
            || js::Owned(context, callHelper("share", {handle, value})).isException())
            return std::nullopt;
        return PortableValue{state};
    }

    if (JS_IsNumber(description)) {
        std::weak_ptr<const ExportedObject> &known = m_exports[JS_VALUE_GET_PTR(value)];
        PortableValue::Reference object = known.lock();
        if (!object) {
            const int shape = JS_VALUE_GET_INT(description.get());
            object = std::make_shared<const ExportedObject>(
                m_realm.shared_from_this(), value, shape,
                shape >= firstTypedArrayShape ? elementsOf(context, value) : std::span<uint8_t>(),
                java, shape == javaMapShape ? readCacheOf(value) : nullptr);
            JS_DupValue(context, value);
            known = object;
        }
        return PortableValue{object};
    }

    std::optional<PortableValue::Recipe> recipe = packAll(description);
    return recipe ? std::optional(PortableValue{std::move(*recipe)}) : std::nullopt;
}

std::optional<PortableValue::Recipe> ObjectExchange::packAll(JSValueConst array)
{
    JSContext *context = m_realm.context();
    const js::Owned length(context, JS_GetPropertyStr(context, array, "length"));
    PortableValue::Recipe recipe;
    for (int i = 0; i < JS_VALUE_GET_INT(length.get()); ++i) {
        std::optional<PortableValue> part = pack(
            js::Owned(context, JS_GetPropertyUint32(context, array, uint32_t(i))));
        if (!part)
            return std::nullopt;
        recipe.push_back(std::move(*part));
    }
    return recipe;
}

JSValue ObjectExchange::unpack(const PortableValue &value)
{
    JSContext *context = m_realm.context();
    if (const auto *object = std::get_if<PortableValue::Reference>(&value.content))
        return unpackReference(*object);
    if (const auto *recipe = std::get_if<PortableValue::Recipe>(&value.content))
        return applyHelper("rebuild", *recipe);
    if (const auto *copy = std::get_if<Value>(&value.content))
        return unpackCopy(*copy);

    if (const auto *state = std::get_if<PortableValue::State>(&value.content)) {
        const js::Owned handle(context, handleFor(nullptr, *state));
        const js::Owned kind(context, unpack((*state)->current()->fields.front()));
        return handle.isException() || kind.isException()
            ? JS_EXCEPTION
            : callHelper("followerOf", {handle, kind});
    }

    if (const auto *status = std::get_if<MessageStatus>(&value.content))
        return JS_DupValue(context, m_realm.host().status(*status));
    const auto *text = std::get_if<QByteArray>(&value.content);
    const JSValue primitive = text ? js::newUtf8(context, *text) : std::get<JSValue>(value.content);
    return value.box && !JS_IsException(primitive) ? newJavaBox(context, *value.box, primitive)
                                                   : primitive;
}

JSValue ObjectExchange::unpackCopy(const Value &value)
{
    JSContext *context = m_realm.context();
    js::Owned copy(context, valueToScript(m_realm.host(), value));
    const auto isCopy = [&](JSValueConst recent) { return JS_StrictEq(context, recent, copy); };
    if (e4x::isXmlValue(copy) && std::ranges::none_of(m_recentXml, isCopy)) {
        if (m_recentXml.size() == maxRecent)
            m_recentXml.erase(m_recentXml.begin());
        m_recentXml.emplace_back(context, JS_DupValue(context, copy));
    }
    return copy.release();
}

JSValue ObjectExchange::unpackReference(const PortableValue::Reference &object)
{
    JSContext *context = m_realm.context();
    if (object->realm.get() == &m_realm)
        return JS_DupValue(context, object->value);
    if (object->java)
        return m_realm.jvm().proxyOf(object->java);
    const js::Owned handle(context, handleFor(object, nullptr));
    return handle.isException()
        ? JS_EXCEPTION
        : callHelper("proxyOf", {handle, JS_NewInt32(context, object->shape)});
}

JSValue ObjectExchange::handleFor(const PortableValue::Reference &object,
                                  const PortableValue::State &state)
{
    JSContext *context = m_realm.context();
    if (!JS_IsRegisteredClass(JS_GetRuntime(context), handleClass())) {
        const JSClassDef definition{"Handle", finalizeHandle, nullptr, nullptr, nullptr};
        if (JS_NewClass(JS_GetRuntime(context), handleClass(), &definition) < 0)
            return JS_ThrowOutOfMemory(context);
        const JSValue prototype = JS_NewObjectProto(context, JS_NULL);
        const std::pair<const char *, JSCFunction *> methods[] = {
            {"forward", forward}, {"memory", memory}, {"refresh", refresh}, {"publish", publish}};
        for (const auto &[name, method] : methods)
            JS_SetPropertyStr(context, prototype, name, js::newFunction(context, method, name, 1));
        JS_SetClassProto(context, handleClass(), prototype);
    }

    auto made = std::make_unique<Handle>(Handle{*this, object, state});
    const void *const key = made->key();
    if (const auto known = m_handles.find(key); known != m_handles.end())
        return JS_DupValue(context, known->second);

    js::Owned handle(context, JS_NewObjectClass(context, int(handleClass())));
    if (handle.isException())
        return JS_EXCEPTION;

    JS_SetOpaque(handle, made.release());
    m_handles.emplace(key, handle.get());
    return handle.release();
}

// handle.memory() returns an ArrayBuffer for the elements of a typed array of another realm. As in
// Java, nothing synchronizes access to them.
JSValue ObjectExchange::memory(JSContext *context, JSValueConst self, int, JSValueConst *)
{
    const Handle *handle = Handle::in(context, self);
    if (!handle)
        return JS_EXCEPTION;
    auto owner = std::make_unique<PortableValue::Reference>(handle->object);
    const auto releaseOwner = [](JSRuntime *, void *opaque, void *) {
        delete static_cast<PortableValue::Reference *>(opaque);
    };
    const std::span<uint8_t> elements = handle->object->memory;
    const JSValue buffer = JS_NewArrayBuffer(context, elements.data(), elements.size(),
                                             releaseOwner, owner.get(), false);
    if (!JS_IsException(buffer))
        std::ignore = owner.release();
    return buffer;
}

// handle.refresh(object) gives the object the current state.
JSValue ObjectExchange::refresh(JSContext *context, JSValueConst self, int, JSValueConst *argv)
{
    Handle *handle = Handle::in(context, self);
    if (!handle)
        return JS_EXCEPTION;
    const SharedState::VersionPointer current = handle->state->current();
    if (handle->isCopying || current == handle->version)
        return JS_UNDEFINED;
    const QScopedValueRollback copying(handle->isCopying, true);
    const js::Owned fields(context, handle->exchange.applyHelper("items", current->fields));
    if (fields.isException()
        || js::Owned(context, handle->exchange.callHelper("assign", {argv[0], fields}))
               .isException())
        return JS_EXCEPTION;
    handle->version = current;
    return JS_UNDEFINED;
}

// handle.publish(object) makes the object's state the current one. Returns false if another script
// has changed the state since refresh().
JSValue ObjectExchange::publish(JSContext *context, JSValueConst self, int, JSValueConst *argv)
{
    Handle *handle = Handle::in(context, self);
    if (!handle)
        return JS_EXCEPTION;
    if (handle->isCopying)
        return JS_TRUE;
    const QScopedValueRollback copying(handle->isCopying, true);
    ObjectExchange &exchange = handle->exchange;
    const js::Owned array(context, exchange.callHelper("fieldsOf", {argv[0]}));
    const auto fields = array.isException() ? std::nullopt : exchange.packAll(array);
    const auto data = fields ? valueFromScript(exchange.m_realm.host(), argv[0]) : std::nullopt;
    if (!data)
        return JS_EXCEPTION;
    const auto next = std::make_shared<const SharedState::Version>(
        SharedState::Version{*fields, *data});
    if (!handle->state->replace(handle->version, next))
        return JS_FALSE;
    handle->version = next;
    return JS_TRUE;
}

// handle.forward(calls a user's function, operation, arguments...) runs the operation in the realm
// that owns the object.
JSValue ObjectExchange::forward(JSContext *context, JSValueConst self, int argc, JSValueConst *argv)
{
    const auto *handle = Handle::in(context, self);
    if (!handle)
        return JS_EXCEPTION;
    ObjectExchange &local = handle->exchange;
    ScriptRealm &owner = *handle->object->realm;
    PortableValue::Recipe arguments{PortableValue{handle->object}};
    arguments.reserve(size_t(argc));
    for (int i = 1; i < argc; ++i) {
        std::optional<PortableValue> argument = local.pack(argv[i]);
        if (!argument)
            return JS_EXCEPTION;
        arguments.push_back(std::move(*argument));
    }

    const auto *operation = argc > 1 ? std::get_if<QByteArray>(&arguments[1].content) : nullptr;
    MapReadCache *cache = operation && *operation == "readMap" ? handle->object->reads.get()
                                                               : nullptr;
    const auto call = std::span(arguments).subspan(cache ? 2 : 0);
    std::optional<PortableValue> result = cache ? cache->find(call) : std::nullopt;
    if (result)
        return local.unpack(*result);

    QByteArray reason = "out of stack or memory";
    if (const RealmVisit visit(owner,
                               JS_ToBool(context, argv[0]) ? RealmLock::Purpose::UserFunction
                                                           : RealmLock::Purpose::Access);
        visit) {
        const js::Owned value = owner.exchange().perform(arguments);
        if (!value.isException())
            result = owner.exchange().pack(value);
        if (result && cache)
            cache->add(call, *result);
        if (!result) {
            const js::Owned error(owner.context(), JS_GetException(owner.context()));
            if (!js::toUtf8(owner.context(), error, reason))
                JS_FreeValue(owner.context(), JS_GetException(owner.context()));
        }
    } else {
        reason = "an abandoned script is using its runtime; redeploy the channel that made it";
    }
    // What the operation itself throws is part of the result.
    if (result)
        return local.unpack(*result);
    return RunControl::shouldStop()
        ? throwInterrupted(context)
        : JS_ThrowRangeError(context, "cannot use a shared object: %s", reason.constData());
}

std::optional<QString> ObjectExchange::sharedText(JSValueConst text)
{
    for (const auto &[recent, converted] : m_recentTexts) {
        if (JS_VALUE_GET_PTR(recent.get()) == JS_VALUE_GET_PTR(text))
            return converted;
    }
    JSContext *context = m_realm.context();
    const std::optional<Value> value = valueFromScript(m_realm.host(), text);
    if (!value)
        return std::nullopt;
    const QString &converted = *value->get<QString>();
    if (converted.size() <= longestRecentText) {
        if (m_recentTexts.size() == maxRecent)
            m_recentTexts.erase(m_recentTexts.begin(), m_recentTexts.begin() + maxRecent / 2);
        m_recentTexts.emplace_back(js::Owned(context, JS_DupValue(context, text)), converted);
    }
    return converted;
}

void ObjectExchange::forgetRecent()
{
    m_recentTexts.clear();
    m_recentXml.clear();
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
