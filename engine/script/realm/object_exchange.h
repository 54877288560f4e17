// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/message/response.h"
#include "engine/model/values/value.h"
#include "engine/script/js/java_box.h"
#include "engine/script/js/js.h"

#include <mutex>
#include <optional>
#include <span>
#include <unordered_map>
#include <variant>

namespace millrace {

class MapReadCache;
class ScriptRealm;
class SharedState;
struct JvmObject;

/// Keeps an object, and the realm that made it, alive for maps and other realms. Any thread may
/// destroy it, but only the one that holds the realm may use `value`.
struct ExportedObject
{
    ExportedObject(std::shared_ptr<ScriptRealm> realm, JSValue value, int shape,
                   std::span<uint8_t> memory, std::shared_ptr<const JvmObject> java,
                   std::shared_ptr<MapReadCache> reads)
        : realm(std::move(realm)), value(value), shape(shape), memory(memory),
          java(std::move(java)), reads(std::move(reads))
    {}
    ~ExportedObject();
    Q_DISABLE_COPY_MOVE(ExportedObject)

    const std::shared_ptr<ScriptRealm> realm;
    const JSValue value;
    const int shape; ///< Tells sharing.js which kind of proxy to make.
    const std::span<uint8_t> memory; ///< The elements of a typed array, which any realm may use.
    const std::shared_ptr<const JvmObject> java; ///< If set, other realms use this directly.
    const std::shared_ptr<MapReadCache> reads; ///< Set for most built-in Java maps.
};

/// A script value in a form that any realm can unpack. Immutable.
struct PortableValue
{
    using Reference = std::shared_ptr<const ExportedObject>;
    /// The arguments with which sharing.js builds a copy.
    using Recipe = std::vector<PortableValue>;
    using State = std::shared_ptr<SharedState>;

    /// A JSValue has no reference count, and a QByteArray is a string in UTF-8.
    std::variant<JSValue, QByteArray, MessageStatus, Value, Recipe, State, Reference> content;
    std::optional<JavaKind> box = {};
};

/// The state of a date or Response. Native code needs such an object in its own realm, so each
/// realm has one that follows this state. Thread-safe.
class SharedState
{
public:
    struct Version
    {
        PortableValue::Recipe fields; ///< For sharing.js.
        Value data; ///< For the engine.
    };
    using VersionPointer = std::shared_ptr<const Version>;

    VersionPointer current() const
    {
        const std::lock_guard lock(m_mutex);
        return m_current;
    }
    /// Returns false and changes nothing unless `expected` is the current version.
    bool replace(const VersionPointer &expected, VersionPointer next)
    {
        const std::lock_guard lock(m_mutex);
        if (m_current != expected)
            return false;
        m_current.swap(next);
        return true;
    }

private:
    mutable std::mutex m_mutex;
    VersionPointer m_current; // guarded by m_mutex
};

/// Passes values between one realm and the others, where its objects appear as proxies. See
/// docs/internals/threading.md. Unless noted, use it only on the thread that holds the realm. On
/// failure, an exception is pending.
class ObjectExchange
{
public:
    explicit ObjectExchange(ScriptRealm &realm) : m_realm(realm) {}
    Q_DISABLE_COPY_MOVE(ObjectExchange)

    /// Returns the exchange of the realm that the calling thread holds.
    static ObjectExchange &current();

    std::optional<PortableValue> pack(JSValueConst value);
    /// Returns an owned value. An object of this realm is returned itself.
    JSValue unpack(const PortableValue &value);
    /// Calls the function `name` of sharing.js and returns an owned value.
    JSValue callHelper(const char *name, std::vector<JSValue> arguments);

    JavaBoxTable &boxes() { return m_boxes; }
    /// Converts the script string `text`. Converting it again soon gives a QString that shares its
    /// data, which stands for the identity of a Java string.
    std::optional<QString> sharedText(JSValueConst text);
    /// Frees what has been kept for reuse. Call it before leaving the realm.
    void forgetRecent();

    /// Takes over the reference of an ExportedObject. Thread-safe.
    void release(JSValue value);
    bool hasReleased() const; ///< Thread-safe.
    /// Frees the values given to release().
    void freeReleased();
    /// Collects garbage when many proxies have been made, since it may keep large objects of other
    /// realms alive.
    void collectProxies();
    bool hasExports() const { return !m_exports.empty(); }
    bool hasProxies() const { return !m_handles.empty(); }

private:
    struct Handle;

    static JSClassID handleClass();
    static void finalizeHandle(JSRuntime *, JSValue value);
    static JSValue forward(JSContext *context, JSValueConst, int argc, JSValueConst *argv);
    static JSValue memory(JSContext *context, JSValueConst self, int, JSValueConst *);
    static JSValue refresh(JSContext *context, JSValueConst self, int argc, JSValueConst *argv);
    static JSValue publish(JSContext *context, JSValueConst self, int argc, JSValueConst *argv);
    JSValue handleFor(const PortableValue::Reference &object, const PortableValue::State &state);
    std::shared_ptr<MapReadCache> readCacheOf(JSValueConst map);
    std::optional<PortableValue> packDescribed(JSValueConst value);
    std::optional<PortableValue::Recipe> packAll(JSValueConst array);
    JSValue unpackCopy(const Value &value);
    JSValue unpackReference(const PortableValue::Reference &object);
    std::optional<std::vector<js::Owned>> unpackAll(const PortableValue::Recipe &values);
    JSValue applyHelper(const char *name, const PortableValue::Recipe &arguments);
    js::Owned perform(const PortableValue::Recipe &arguments);

    static constexpr size_t fewProxies = 64;
    static constexpr size_t maxRecent = 32;
    static constexpr qsizetype longestRecentText = 256;

    ScriptRealm &m_realm;
    std::unordered_map<const void *, std::weak_ptr<const ExportedObject>> m_exports;
    /// The script objects that hold a Handle. Not owned; they remove themselves.
    std::unordered_map<const void *, JSValue> m_handles;
    JavaBoxTable m_boxes;
    std::vector<std::pair<js::Owned, QString>> m_recentTexts;
    std::vector<js::Owned> m_recentXml; ///< Spares a script that gets XML in a loop rebuilding it.
    size_t m_collectAbove = fewProxies;
    mutable std::mutex m_mutex;
    std::vector<JSValue> m_released; // guarded by m_mutex
};

} // namespace millrace
