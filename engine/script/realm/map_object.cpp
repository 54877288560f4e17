// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/realm/map_object.h"

#include "engine/base/budget.h"
#include "engine/base/literals.h"
#include "engine/model/message/run_record.h"
#include "engine/model/values/stored_object.h"
#include "engine/script/js/java_box.h"
#include "engine/script/js/native_function.h"
#include "engine/script/native_guard.h"
#include "engine/script/realm/java_errors.h"
#include "engine/script/realm/map_values.h"
#include "engine/script/realm/run_control.h"
#include "engine/script/realm/values.h"
#include "engine/script/undecoded_text.h"
#include "engine/text/java/java_hash_order.h"

#include <algorithm>
#include <bit>
#include <span>

namespace millrace {

namespace {

struct MapObject
{
    MapKind kind = MapKind::Channel;
    bool isView = false; // A read-only copy held in `values`.
    ValueMap values;
    std::vector<JSAtom> methods; // names that are methods, not keys
};

JSClassID mapClass()
{
    static const JSClassID id = [] {
        JSClassID fresh = 0;
        JS_NewClassID(&fresh);
        return fresh;
    }();
    return id;
}

void finalizeMap(JSRuntime *runtime, JSValue value)
{
    auto *object = static_cast<MapObject *>(JS_GetOpaque(value, mapClass()));
    if (!object)
        return;
    for (const JSAtom atom : object->methods)
        JS_FreeAtomRT(runtime, atom);
    delete object;
}

// The storage of a map in the current run. No pointer is set if the map is unavailable.
struct MapStore
{
    const ValueMap *plain = nullptr;
    ValueMap *writable = nullptr;
    SharedMap *shared = nullptr;

    bool exists() const { return plain || shared; }
};

MapStore storeOf(const Host &host, MapKind kind)
{
    if (!host.run())
        return {};
    const ScriptMaps &maps = host.run()->context->maps;
    switch (kind) {
    case MapKind::Source: return {maps.source, nullptr, nullptr};
    case MapKind::Connector: return {maps.connector, maps.connector, nullptr};
    case MapKind::Channel:
        return {maps.channel, maps.channelIsReadOnly ? nullptr : maps.channel, nullptr};
    case MapKind::Response: return {maps.response, maps.response, nullptr};
    case MapKind::GlobalChannel: return {nullptr, nullptr, maps.globalChannel};
    case MapKind::Global: return {nullptr, nullptr, maps.global};
    case MapKind::Configuration: return {maps.configuration.get(), nullptr, nullptr};
    }
    return {};
}

MapObject *mapObject(JSContext *context, JSValueConst self)
{
    return static_cast<MapObject *>(JS_GetOpaque2(context, self, mapClass()));
}

// Returns `value` as a global map holds it. JSON.stringify() writes a kept byte as an escape.
Value withNoteOfLostBytes(const Value &value, const ConnectorMessage *message)
{
    const QString *text = value.get<QString>();
    const bool isSuspect = text && message
        && (text->contains(QChar::ReplacementCharacter) || text->contains(u"\\udc"));
    const bool hasLostBytes = isSuspect
        && (runOf(*message).outsideMarks.contains(keptBytesMark)
            || (message->raw && hasKeptBytes(message->raw->data)));
    if (!hasLostBytes)
        return value;
    return std::shared_ptr<const ScriptObject>(std::make_shared<UndecodedText>(value));
}

// Accesses one map of the current run, including its live values.
class MapAccess
{
public:
    MapAccess(JSContext *context, MapKind kind, MapSection section = MapSection::Plain)
        : m_context(context), m_host(Host::of(context)), m_kind(kind),
          m_store(storeOf(m_host, kind)), m_section(section)
    {}
    MapAccess(JSContext *context, const MapObject &object)
        : m_context(context), m_host(Host::of(context)), m_kind(object.kind),
          m_store(object.isView ? MapStore{&object.values, nullptr, nullptr}
                                : storeOf(m_host, object.kind)),
          m_isView(object.isView)
    {}

    bool exists() const { return m_store.exists(); }

    bool contains(const QString &key) const
    {
        if (!m_store.shared)
            return m_store.plain && m_store.plain->contains(key);
        const Value held = entryOfPreview(key);
        const DeferredObject *deferred = DeferredObject::in(held);
        return deferred ? deferred->isAvailable(m_host) : sharedValues().contains(key);
    }

    // Resolves a destination name to its response map key.
    QString resolved(const QString &key) const
    {
        if (m_kind != MapKind::Response || m_isView || !m_host.run() || contains(key))
            return key;
        for (const DestinationName &destination : m_host.run()->context->destinations) {
            if (destination.name == key)
                return QLatin1Char('d') + QString::number(destination.metaDataId);
        }
        return key;
    }

    // Returns the key that holds the value which a script asks this map for.
    QString storedKey(const QString &key) const
    {
        if (m_kind != MapKind::Connector || m_isView || !m_host.run() || contains(key))
            return resolved(key);
        return m_host.run()->context->maps.fallbackKey(key);
    }

    JSValue get(const QString &key)
    {
        if (LiveValue *live = findLive(key)) {
            if (!isReplaced(*live))
                return JS_DupValue(m_context, live->value);
            dropLive(key);
        }
        if (!contains(key))
            return JS_NULL;
        const Value value = m_store.shared ? sharedValues().entry(key) : m_store.plain->value(key);
        const JSValue result = mapValueToScript(m_host, value, key);
        if (!m_isView)
            track(key, result, value);
        return result;
    }

    // Like get(), but does not warn that an object has become text. A script that replaces, removes
    // or lists variables has not asked for that object.
    JSValue getQuietly(const QString &key)
    {
        const Value value = m_store.plain ? m_store.plain->value(key) : Value();
        const StoredObject *stored = StoredObject::in(value);
        return stored ? mapValueToScript(m_host, stored->data(), key) : get(key);
    }

    // Implements get() for scripts. As in OIE, the channel map falls back on the source map.
    JSValue lookUp(const QString &key)
    {
        if (m_kind == MapKind::Channel && !m_isView && exists() && !contains(key))
            return MapAccess(m_context, MapKind::Source).get(key);
        reportIfMissing(key);
        return get(storedKey(key));
    }

    // Implements containsKey() for scripts.
    bool hasKey(const QString &key) const
    {
        reportIfMissing(key);
        return contains(storedKey(key));
    }

    // Returns the previous value.
    JSValue put(const QString &key, JSValueConst value)
    {
        if (!isWritable())
            return throwJava(m_context, "java.lang.UnsupportedOperationException", {});
        if (m_store.shared && m_section == MapSection::Plain && JS_IsNull(value))
            return throwJava(m_context, "java.lang.NullPointerException", {});
        if (!checkShareable(m_host, key, value))
            return JS_EXCEPTION;
        if (m_store.shared && holdsObject(key, value))
            return JS_UNDEFINED; // Measuring it again would make a growing object quadratic.

        // The new value is converted first: its toString may change the map.
        const std::optional<Value> converted = isLiveInMap(value) && m_store.writable
            ? Value()
            : mapValueFromScript(m_host, value);
        if (!converted)
            return JS_EXCEPTION;

        // As in OIE, the global maps do not return the previous value.
        js::Owned previous(m_context, m_store.shared ? JS_UNDEFINED : getQuietly(key));
        const Value replaced = entryOfPreview(key);
        if (!store(key, *converted))
            return js::throwExhausted(m_context);
        if (const auto *deferred = DeferredObject::in(replaced); deferred && isLiveInMap(value))
            deferred->noteReplaced();

        dropLive(key);
        track(key, value, *converted);
        return previous.release();
    }

    JSValue remove(const QString &key)
    {
        if (!isWritable())
            return throwJava(m_context, "java.lang.UnsupportedOperationException", {});
        js::Owned previous(m_context, m_store.shared ? JS_UNDEFINED : getQuietly(key));
        dropLive(key);
        if (m_store.shared)
            sharedValues().remove(key);
        else if (contains(key))
            retain(-entryMemoryUse(key, m_store.writable->take(key)));
        return previous.release();
    }

    // Stores the present state of a live value. An unchanged copy must not replace what another
    // thread has put into a global map.
    void update(LiveValue &live, const Value &value)
    {
        if (!contains(live.key) || isReplaced(live))
            return;
        if (m_store.shared) {
            if (mapToStored({{live.key, value}}) == mapToStored({{live.key, live.original}}))
                return;
        }
        if (store(live.key, value) && m_store.shared)
            live.original = value;
    }

    SharedMap *shared() const { return m_store.shared; }

    // Forgets the run's copy of `key`, so that the next get() reads the map.
    void dropLive(const QString &key)
    {
        LiveValue *found = findLive(key);
        if (!found)
            return;
        std::vector<LiveValue> &live = m_host.run()->live;
        JS_FreeValue(m_context, found->value);
        live.erase(live.begin() + (found - live.data()));
    }

    QStringList keys() const
    {
        return m_store.shared ? sharedValues().entries().keys()
            : m_store.plain   ? m_store.plain->keys()
                              : QStringList();
    }

    // Sorts the keys by their bucket in a Java HashMap.
    QStringList keysInJavaOrder() const { return inJavaHashOrder(keys(), initialBuckets()); }

    // Returns false, with the reason in the budget, if the value does not fit.
    bool store(const QString &key, const Value &value)
    {
        if (m_store.shared)
            return storeShared(key,
                               withNoteOfLostBytes(value, m_host.run()->context->connectorMessage));
        const auto old = m_store.writable->constFind(key);
        if (!retain(entryMemoryUse(key, value)
                    - (old == m_store.writable->constEnd() ? 0 : entryMemoryUse(key, *old))))
            return false;
        m_store.writable->insert(key, value);
        return true;
    }

    bool isWritable() const { return m_store.writable || m_store.shared; }

private:
    // Tells a preview of a key that a server may have, because no message puts it.
    void reportIfMissing(const QString &key) const
    {
        const auto &onMissingKey = m_host.environment().onMissingKey;
        if (!onMissingKey || contains(key))
            return;
        if (m_store.shared)
            onMissingKey(m_kind == MapKind::Global ? u"$g"_s : u"$gc"_s, key);
        else if (m_kind == MapKind::Configuration)
            onMissingKey(u"$cfg"_s, key);
    }

    // Maps are writable only during a run, and every run has a budget.
    static bool retain(qint64 bytes) { return Budget::current()->tryRetain(bytes); }

    // A destination's channel and response maps are copies in OIE, whose tables fit the entries
    // that were copied, unless there were none. Only its first script knows their number.
    quint32 initialBuckets() const
    {
        const HostRun *run = m_isView ? nullptr : m_host.run();
        const ConnectorMessage *message = run ? run->context->connectorMessage : nullptr;
        const qsizetype copied = !message || message->metaDataId == 0 ? 0
            : m_kind == MapKind::Channel                              ? run->initialChannelKeys
            : m_kind == MapKind::Response                             ? run->initialResponseKeys
                                                                      : 0;
        if (copied == 0)
            return 16;
        return run->stage == ScriptStage::FilterTransformer
            ? std::bit_ceil(quint32(copied * 4 / 3 + 1))
            : 2;
    }

    // Returns whether another script has put a new value into a global map.
    bool isReplaced(const LiveValue &live) const
    {
        return m_store.shared
            && sharedValues().entry(live.key).variant() != live.original.variant();
    }

    ValueStore &sharedValues() const
    {
        return m_section == MapSection::Plain ? *m_store.shared : m_store.shared->synchronized();
    }

    // Only the global maps of a preview can have a DeferredObject.
    Value entryOfPreview(const QString &key) const
    {
        return m_store.shared && m_host.environment().trace ? sharedValues().entry(key) : Value();
    }

    bool holdsObject(const QString &key, JSValueConst value) const
    {
        Value held = JS_IsObject(value) ? sharedValues().entry(key) : Value();
        if (const DeferredObject *deferred = DeferredObject::in(held))
            held = deferred->made();
        if (!isReference(held))
            return false;
        const js::Owned object(m_context, mapValueToScript(m_host, held, key));
        if (object.isException())
            JS_FreeValue(m_context, JS_GetException(m_context));
        return JS_IsObject(object) && JS_VALUE_GET_PTR(object.get()) == JS_VALUE_GET_PTR(value);
    }

    void track(const QString &key, JSValueConst value, const Value &stored)
    {
        if (isLiveInMap(value) && (m_store.writable || isCopied(stored)))
            m_host.run()->live.push_back(
                {m_kind, m_section, key, JS_DupValue(m_context, value), stored});
    }

    // A global map outlives the run, so the limit applies to its total size.
    bool storeShared(const QString &key, const Value &value)
    {
        const auto limit = qint64(m_host.environment().memoryLimit);
        const qint64 otherSection = m_section == MapSection::Plain
            ? m_store.shared->synchronized().bytes()
            : m_store.shared->bytes();
        if (sharedValues().put(key, value, limit - otherSection))
            return true;
        Budget::current()->fail(
            u"The %1 would exceed the Script memory limit (scriptMegabytes) of %2 MB"_s
                .arg(m_kind == MapKind::Global ? u"global map"_s : u"global channel map"_s)
                .arg(limit >> 20));
        return false;
    }

    LiveValue *findLive(const QString &key)
    {
        if (m_isView || !m_host.run())
            return nullptr;
        std::vector<LiveValue> &live = m_host.run()->live;
        const auto found = std::find_if(live.begin(), live.end(), [&](const LiveValue &v) {
            return v.map == m_kind && v.section == m_section && v.key == key;
        });
        return found == live.end() ? nullptr : &*found;
    }

    JSContext *m_context;
    Host &m_host;
    MapKind m_kind;
    MapStore m_store;
    MapSection m_section = MapSection::Plain;
    bool m_isView = false;
};

// As in OIE, a number or object never matches a string key.
bool isTextKey(JSValueConst key)
{
    JavaKind kind;
    JSValueConst primitive;
    return JS_IsString(key) || (javaBox(key, kind, primitive) && kind == JavaKind::String);
}

// OIE's global maps take a String, to which Rhino converts anything but null, such as a field.
bool isKeyOf(MapKind kind, JSValueConst key)
{
    const bool isGlobal = kind == MapKind::Global || kind == MapKind::GlobalChannel;
    return isTextKey(key) || (isGlobal && !JS_IsNull(key));
}

JSValue mapGet(JSContext *context, JSValueConst self, int argc, JSValueConst *argv)
{
    MapObject *object = mapObject(context, self);
    if (!object)
        return JS_EXCEPTION;
    if (argc < 1 || !isKeyOf(object->kind, argv[0]))
        return JS_NULL;
    QString key;
    if (!js::toQString(context, argv[0], key))
        return JS_EXCEPTION;
    return MapAccess(context, *object).lookUp(key);
}

// Numeric keys are converted to strings. Others that the map does not take are rejected.
bool writableKey(JSContext *context, MapKind map, JSValueConst value, QString &key)
{
    JavaKind kind;
    JSValueConst primitive;
    const bool isNumber = JS_IsNumber(value)
        || (javaBox(value, kind, primitive) && kind != JavaKind::Boolean);
    if (!isNumber && !isKeyOf(map, value)) {
        throwJava(context, "java.lang.ClassCastException", u"a map's key must be a string"_s);
        return false;
    }
    return js::toQString(context, value, key);
}

JSValue mapPut(JSContext *context, JSValueConst self, int argc, JSValueConst *argv)
{
    MapObject *object = mapObject(context, self);
    QString key;
    if (!object || !writableKey(context, object->kind, argc > 0 ? argv[0] : JS_UNDEFINED, key))
        return JS_EXCEPTION;
    return MapAccess(context, *object).put(key, argc > 1 ? argv[1] : JS_UNDEFINED);
}

JSValue mapRemove(JSContext *context, JSValueConst self, int argc, JSValueConst *argv)
{
    MapObject *object = mapObject(context, self);
    if (!object)
        return JS_EXCEPTION;
    if (argc < 1 || !isKeyOf(object->kind, argv[0]))
        return JS_NULL;
    QString key;
    if (!js::toQString(context, argv[0], key))
        return JS_EXCEPTION;
    return MapAccess(context, *object).remove(key);
}

JSValue mapContainsKey(JSContext *context, JSValueConst self, int argc, JSValueConst *argv)
{
    MapObject *object = mapObject(context, self);
    if (!object)
        return JS_EXCEPTION;
    if (argc < 1 || !isKeyOf(object->kind, argv[0]))
        return JS_FALSE;
    QString key;
    if (!js::toQString(context, argv[0], key))
        return JS_EXCEPTION;
    const MapAccess map(context, *object);
    return JS_NewBool(context, map.hasKey(key));
}

JSValue mapSize(JSContext *context, JSValueConst self, int, JSValueConst *)
{
    const MapObject *object = mapObject(context, self);
    return object ? JS_NewInt64(context, MapAccess(context, *object).keys().size()) : JS_EXCEPTION;
}

JSValue mapIsEmpty(JSContext *context, JSValueConst self, int, JSValueConst *)
{
    const MapObject *object = mapObject(context, self);
    return object ? JS_NewBool(context, MapAccess(context, *object).keys().isEmpty())
                  : JS_EXCEPTION;
}

JSValue mapClear(JSContext *context, JSValueConst self, int, JSValueConst *)
{
    const MapObject *object = mapObject(context, self);
    if (!object)
        return JS_EXCEPTION;
    MapAccess map(context, *object);
    if (!map.isWritable())
        return throwJava(context, "java.lang.UnsupportedOperationException", {});
    const QStringList keys = map.keys();
    for (const QString &key : keys)
        JS_FreeValue(context, map.remove(key));
    return JS_UNDEFINED;
}

// Returns alternating keys and values, from which keySet(), entrySet() and others are built.
JSValue mapEntries(JSContext *context, JSValueConst self, int, JSValueConst *)
{
    const MapObject *object = mapObject(context, self);
    if (!object)
        return JS_EXCEPTION;
    MapAccess map(context, *object);
    js::Owned array(context, JS_NewArray(context));
    uint32_t index = 0;
    const QStringList keys = map.keysInJavaOrder();
    for (const QString &key : keys) {
        const JSValue name = newJavaBox(context, JavaKind::String, js::newString(context, key));
        JS_DefinePropertyValueUint32(context, array, index++, name, JS_PROP_C_W_E);
        JS_DefinePropertyValueUint32(context, array, index++, map.getQuietly(key), JS_PROP_C_W_E);
    }
    return array.release();
}

// Waits for the lock of a synchronized value. Returns false with a pending exception.
bool lockKey(JSContext *context, MapAccess &map, const QString &key)
{
    switch (RunControl::current()->lock(map.shared()->locks(), key)) {
    case RunControl::Locking::Locked: return true;
    case RunControl::Locking::Stopped: throwInterrupted(context); break;
    case RunControl::Locking::Deadlock:
        throwJava(context, "java.lang.IllegalStateException",
                  u"Waiting for the lock of '%1' inside a shared function would never end. "
                  "Lock it before calling the function"_s.arg(key));
    }
    return false;
}

enum class SyncMethod { Lock, Unlock, ContainsKey, Remove, Get, Put, Clear };

JSValue callSyncMethod(JSContext *context, SyncMethod method, MapAccess &map, const QString &key,
                       JSValueConst value)
{
    const auto unlock = [&] { return RunControl::current()->unlock(map.shared()->locks(), key); };
    const auto withLock = [&](auto work) {
        if (!lockKey(context, map, key))
            return JS_EXCEPTION;
        const JSValue result = work();
        unlock();
        return result;
    };

    const bool needsKey = method == SyncMethod::Lock || method == SyncMethod::Unlock
        || method == SyncMethod::Get;
    if (needsKey && !map.contains(key))
        return throwJava(context, "java.lang.NullPointerException",
                         u"No value has been put with putSync() for the key '%1'"_s.arg(key));

    switch (method) {
    case SyncMethod::Lock:
        storeLiveValues(Host::of(context), LiveValues::Keep);
        map.dropLive(key);
        return lockKey(context, map, key) ? JS_UNDEFINED : JS_EXCEPTION;
    case SyncMethod::Unlock:
        storeLiveValues(Host::of(context), LiveValues::Keep); // For the next holder.
        return unlock() ? JS_UNDEFINED
                        : throwJava(context, "java.lang.IllegalMonitorStateException", {});
    case SyncMethod::ContainsKey: return JS_NewBool(context, map.contains(key));
    case SyncMethod::Get: return withLock([&] { return map.get(key); });
    case SyncMethod::Put: return withLock([&] { return map.put(key, value); });
    case SyncMethod::Remove:
        map.dropLive(key);
        map.shared()->synchronized().remove(key);
        break;
    case SyncMethod::Clear: map.shared()->synchronized().removeAll(); break;
    }
    return JS_UNDEFINED;
}

template<SyncMethod method>
JSValue syncMethod(JSContext *context, JSValueConst self, int argc, JSValueConst *argv)
{
    const MapObject *object = mapObject(context, self);
    if (!object)
        return JS_EXCEPTION;
    MapAccess map(context, object->kind, MapSection::Synchronized);
    if (!map.shared())
        return JS_ThrowTypeError(context, "only the global maps have synchronized methods");
    const int wanted = method == SyncMethod::Clear ? 0 : method == SyncMethod::Put ? 2 : 1;
    if (argc != wanted)
        return JS_ThrowTypeError(context, "this method takes %d argument(s), not %d", wanted, argc);
    if (argc > 0 && JS_IsNull(argv[0]))
        return throwJava(context, "java.lang.NullPointerException", {});
    QString key;
    if (argc > 0 && !js::toQString(context, argv[0], key))
        return JS_EXCEPTION;
    return callSyncMethod(context, method, map, key, argc > 1 ? argv[1] : JS_UNDEFINED);
}

constexpr NativeFunction syncMethods[] = {
    {"lock", syncMethod<SyncMethod::Lock>, 1},
    {"unlock", syncMethod<SyncMethod::Unlock>, 1},
    {"containsKeySync", syncMethod<SyncMethod::ContainsKey>, 1},
    {"removeSync", syncMethod<SyncMethod::Remove>, 1},
    {"getSync", syncMethod<SyncMethod::Get>, 1},
    {"putSync", syncMethod<SyncMethod::Put>, 2},
    {"clearSync", syncMethod<SyncMethod::Clear>, 0},
};

bool isMethod(const MapObject &object, JSAtom name)
{
    return std::find(object.methods.begin(), object.methods.end(), name) != object.methods.end();
}

int getOwnProperty(JSContext *context, JSPropertyDescriptor *descriptor, JSValueConst self,
                   JSAtom name)
{
    const auto *object = static_cast<const MapObject *>(JS_GetOpaque(self, mapClass()));
    if (!object || isMethod(*object, name))
        return 0;
    const QString key = js::atomText(context, name);
    MapAccess map(context, *object);
    if (!map.contains(key))
        return 0;
    if (descriptor) {
        descriptor->flags = JS_PROP_C_W_E;
        descriptor->getter = JS_UNDEFINED;
        descriptor->setter = JS_UNDEFINED;
        descriptor->value = map.get(key);
        if (JS_IsException(descriptor->value))
            return -1;
    }
    return 1;
}

int getOwnPropertyNames(JSContext *context, JSPropertyEnum **names, uint32_t *count,
                        JSValueConst self)
{
    const auto *object = static_cast<const MapObject *>(JS_GetOpaque(self, mapClass()));
    const QStringList keys = object ? MapAccess(context, *object).keysInJavaOrder() : QStringList();
    *count = 0;
    *names = static_cast<JSPropertyEnum *>(
        js_malloc(context, sizeof(JSPropertyEnum) * size_t(std::max<qsizetype>(keys.size(), 1))));
    if (!*names)
        return -1;
    for (const QString &key : keys) {
        const QByteArray text = key.toUtf8();
        (*names)[(*count)++] = {1, JS_NewAtomLen(context, text.data(), size_t(text.size()))};
    }
    return 0;
}

int deleteProperty(JSContext *context, JSValueConst self, JSAtom name)
{
    const auto *object = static_cast<const MapObject *>(JS_GetOpaque(self, mapClass()));
    if (!object)
        return 1;
    const JSValue removed = MapAccess(context, *object).remove(js::atomText(context, name));
    if (JS_IsException(removed))
        return -1;
    JS_FreeValue(context, removed);
    return 1;
}

int setProperty(JSContext *context, JSValueConst self, JSAtom name, JSValueConst value,
                JSValueConst, int)
{
    const auto *object = static_cast<const MapObject *>(JS_GetOpaque(self, mapClass()));
    if (!object)
        return -1;
    const JSValue previous = MapAccess(context, *object).put(js::atomText(context, name), value);
    if (JS_IsException(previous))
        return -1;
    JS_FreeValue(context, previous);
    return 1;
}

int defineOwnProperty(JSContext *context, JSValueConst self, JSAtom name, JSValueConst value,
                      JSValueConst, JSValueConst, int)
{
    return setProperty(context, self, name, value, self, 0);
}

constexpr NativeFunction mapMethods[] = {
    {"get", mapGet, 1},       {"put", mapPut, 2},
    {"remove", mapRemove, 1}, {"containsKey", mapContainsKey, 1},
    {"size", mapSize, 0},     {"isEmpty", mapIsEmpty, 0},
    {"clear", mapClear, 0},   {"entriesFlat", mapEntries, 0},
};

// Methods that runtime.js adds to the prototype, and names that the language itself asks for.
constexpr const char *otherMethods[] = {
    "keySet",      "values",         "entrySet",    "toString",     "valueOf",
    "toJSON",      "putAll",         "putIfAbsent", "getOrDefault", "containsValue",
    "constructor", "hasOwnProperty", "putAllSync",  "forEach",
};

// The short forms: with one argument they read, with two they write.
JSValue shortForm(JSContext *context, JSValueConst, int argc, JSValueConst *argv, int kind)
{
    MapAccess map(context, MapKind(kind));
    if (argc > 1) {
        QString key;
        if (!writableKey(context, MapKind(kind), argv[0], key))
            return JS_EXCEPTION;
        return map.exists()
            ? map.put(key, argv[1])
            : JS_ThrowReferenceError(context, "this map is not available in this context");
    }
    if (argc < 1 || !isKeyOf(MapKind(kind), argv[0]))
        return JS_NULL;
    QString key;
    if (!js::toQString(context, argv[0], key))
        return JS_EXCEPTION;
    return map.exists() ? map.lookUp(key) : JS_NULL;
}

// $('key'): the value from the first map that contains the key, or ''.
JSValue anyMap(JSContext *context, JSValueConst, int argc, JSValueConst *argv)
{
    QString key;
    if (argc > 0 && !JS_IsNull(argv[0]) && !js::toQString(context, argv[0], key))
        return JS_EXCEPTION;

    if (argc > 0 && !JS_IsNull(argv[0])) {
        constexpr MapKind order[] = {
            MapKind::Response,      MapKind::Connector, MapKind::Channel,      MapKind::Source,
            MapKind::GlobalChannel, MapKind::Global,    MapKind::Configuration};
        for (const MapKind kind : order) {
            MapAccess map(context, kind);
            const QString name = map.exists() ? map.resolved(key) : key;
            if (map.exists() && map.contains(name) && isKeyOf(kind, argv[0]))
                return map.get(name);
        }
        Host &host = Host::of(context);
        if (const Value *column = host.run() ? host.run()->context->processedRows.column(key)
                                             : nullptr)
            return valueToScript(host, *column);
        if (MapAccess map(context, MapKind::Connector); map.exists()) {
            if (const QString stored = map.storedKey(key); stored != key && map.contains(stored))
                return map.get(stored);
        }
        if (const auto &onMissingKey = host.environment().onMissingKey)
            onMissingKey(u"$"_s, key);
    }
    return JS_NewStringLen(context, "", 0);
}

} // namespace

void installMapObjects(JSContext *context)
{
    static JSClassExoticMethods exotic = [] {
        JSClassExoticMethods m{};
        m.get_own_property = js::guarded<getOwnProperty>;
        m.get_own_property_names = js::guarded<getOwnPropertyNames>;
        m.delete_property = js::guarded<deleteProperty>;
        m.define_own_property = js::guarded<defineOwnProperty>;
        m.set_property = js::guarded<setProperty>;
        return m;
    }();

    const JSClassDef definition{"Map", finalizeMap, nullptr, nullptr, &exotic};
    if (!JS_IsRegisteredClass(JS_GetRuntime(context), mapClass()))
        JS_NewClass(JS_GetRuntime(context), mapClass(), &definition);
    const JSValue prototype = JS_NewObject(context);
    using Methods = std::span<const NativeFunction>;
    for (const Methods methods : {Methods(mapMethods), Methods(syncMethods)}) {
        for (const NativeFunction &m : methods)
            JS_DefinePropertyValueStr(context, prototype, m.name,
                                      js::newFunction(context, m.function, m.name, m.length),
                                      JS_PROP_CONFIGURABLE | JS_PROP_WRITABLE);
    }
    JS_SetClassProto(context, mapClass(), prototype);
}

namespace {

JSValue wrapMap(JSContext *context, MapObject *object)
{
    const JSValue value = JS_NewObjectClass(context, int(mapClass()));
    if (JS_IsException(value)) {
        delete object;
        return value;
    }
    for (const NativeFunction &m : mapMethods)
        object->methods.push_back(JS_NewAtom(context, m.name));
    for (const char *name : otherMethods)
        object->methods.push_back(JS_NewAtom(context, name));
    JS_SetOpaque(value, object);
    if (isSharedMap(value)) {
        for (const NativeFunction &m : syncMethods)
            object->methods.push_back(JS_NewAtom(context, m.name));
    }
    return value;
}

} // namespace

JSValue newMapObject(JSContext *context, MapKind kind)
{
    auto *object = new MapObject;
    object->kind = kind;
    return wrapMap(context, object);
}

JSValue newMapView(JSContext *context, const ValueMap &values)
{
    auto *object = new MapObject;
    object->isView = true;
    object->values = values;
    return wrapMap(context, object);
}

bool isMapObject(JSValueConst value)
{
    return JS_GetOpaque(value, mapClass());
}

bool isSharedMap(JSValueConst value)
{
    const auto *map = static_cast<const MapObject *>(JS_GetOpaque(value, mapClass()));
    return map && !map->isView
        && (map->kind == MapKind::Global || map->kind == MapKind::GlobalChannel);
}

void installMapShortcuts(JSContext *context, JSValueConst target)
{
    struct Shortcut
    {
        const char *name;
        MapKind kind;
    };
    constexpr Shortcut shortcuts[] = {{"$s", MapKind::Source},         {"$co", MapKind::Connector},
                                      {"$c", MapKind::Channel},        {"$r", MapKind::Response},
                                      {"$gc", MapKind::GlobalChannel}, {"$g", MapKind::Global},
                                      {"$cfg", MapKind::Configuration}};
    constexpr int flags = JS_PROP_WRITABLE | JS_PROP_CONFIGURABLE;
    for (const Shortcut &s : shortcuts)
        JS_DefinePropertyValueStr(context, target, s.name,
                                  JS_NewCFunctionMagic(context, js::guarded<shortForm>, s.name, 2,
                                                       JS_CFUNC_generic_magic, int(s.kind)),
                                  flags);
    JS_DefinePropertyValueStr(context, target, "$", js::newFunction(context, anyMap, "$", 1),
                              flags);
}

void storeLiveValues(Host &host, LiveValues after)
{
    JSContext *context = host.context();
    // Conversion can call a script's toString(), which can add entries, so move the values out
    // first.
    std::vector<LiveValue> live;
    if (Tether::isCurrentCut()) // The maps may be gone, and the error is of no use to anyone.
        JS_FreeValue(context, JS_GetException(context));
    else
        live.swap(host.run()->live);
    for (LiveValue &entry : live) {
        MapAccess map(context, entry.map, entry.section);
        if (!map.isWritable())
            continue;
        // The response of a destination is read often and stays in its chain, so it is not shared.
        const bool staysData = entry.original.get<std::shared_ptr<const Response>>();
        std::optional<Value> value = staysData ? valueFromScript(host, entry.value)
                                               : mapValueFromScript(host, entry.value);
        if (!value) {
            JS_FreeValue(context, JS_GetException(context));
            if (Budget::current()->error())
                continue; // The run fails, and the map keeps its last value.
            value = Value(u"[object Object]"_s);
        }
        map.update(entry, *value);
    }

    std::vector<LiveValue> &now = host.run()->live;
    if (after == LiveValues::Keep) {
        // Values put during the conversion take precedence.
        std::erase_if(live, [&](const LiveValue &old) {
            const bool isReplaced = std::any_of(
                now.begin(), now.end(), [&](const LiveValue &entry) {
                    return entry.map == old.map && entry.section == old.section
                        && entry.key == old.key;
                });
            if (isReplaced)
                JS_FreeValue(context, old.value);
            return isReplaced;
        });
        now.insert(now.end(), live.begin(), live.end());
        return;
    }

    for (std::vector<LiveValue> *list : {&live, &now}) {
        for (const LiveValue &entry : *list)
            JS_FreeValue(context, entry.value);
    }
    now.clear();
}

} // namespace millrace
