// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/response.h"
#include "engine/model/value.h"
#include "engine/script/host/js.h"
#include "engine/script/java/java_box.h"

#include <mutex>
#include <optional>
#include <unordered_map>

namespace millrace {

class ScriptRealm;
struct JvmObject;

/// Keeps an object, and the realm that made it, alive for maps and other realms. Any thread may
/// destroy it, but only the one that holds the realm may use `value`.
struct ExportedObject
{
    ExportedObject(std::shared_ptr<ScriptRealm> realm, JSValue value, int shape,
                   std::shared_ptr<const JvmObject> java)
        : realm(std::move(realm)), value(value), shape(shape), java(std::move(java))
    {}
    ~ExportedObject();
    Q_DISABLE_COPY_MOVE(ExportedObject)

    const std::shared_ptr<ScriptRealm> realm;
    const JSValue value;
    const int shape; ///< Tells sharing.js which kind of proxy to make.
    const std::shared_ptr<const JvmObject> java; ///< If set, other realms use this directly.
};

/// A script value in a form that any realm can unpack. Immutable.
struct PortableValue
{
    using Reference = std::shared_ptr<const ExportedObject>;
    /// The arguments with which sharing.js builds a copy.
    using Recipe = std::vector<PortableValue>;

    /// A JSValue has no reference count, and a QByteArray is a string in UTF-8.
    std::variant<JSValue, QByteArray, MessageStatus, Value, Recipe, Reference> content;
    std::optional<JavaKind> box = {};
};

/// Passes values between one realm and the others, where its objects appear as proxies. See
/// docs/threading.md. Unless noted, use it only on the thread that holds the realm. On failure, an
/// exception is pending.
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
    std::optional<PortableValue> packDescribed(JSValueConst value);
    JSValue unpackReference(const PortableValue::Reference &object);
    JSValue applyHelper(const char *name, const PortableValue::Recipe &arguments);

    static constexpr size_t fewProxies = 64;

    ScriptRealm &m_realm;
    std::unordered_map<const void *, std::weak_ptr<const ExportedObject>> m_exports;
    /// The script objects that hold a Handle. Not owned; they remove themselves.
    std::unordered_map<const ExportedObject *, JSValue> m_handles;
    size_t m_collectAbove = fewProxies;
    mutable std::mutex m_mutex;
    std::vector<JSValue> m_released; // guarded by m_mutex
};

} // namespace millrace
