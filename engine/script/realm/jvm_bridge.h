// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/jvm/class_path.h"
#include "engine/script/js/js.h"

#include <chrono>
#include <memory>
#include <optional>
#include <unordered_map>

namespace millrace {

class RunControl;
class ScriptRealm;
struct JvmObject;

/// Connects one realm to the JVM: it passes the requests of jvm.js to ScriptBridge.java and the
/// other way round. See docs/reference/java.md.
///
/// Use it only on the thread that holds the realm. A returned JSValue is owned by the caller, and
/// is JS_EXCEPTION on failure.
class JvmBridge
{
public:
    /// Without a `classPath`, the realm uses the built-in classes, but can still use the JVM's
    /// objects that it finds in maps.
    JvmBridge(ScriptRealm &realm, std::optional<ClassPath> classPath);
    ~JvmBridge();
    Q_DISABLE_COPY_MOVE(JvmBridge)

    /// Adds the functions that jvm.js calls to `native`.
    static void addFunctions(JSContext *context, JSValueConst native);
    /// Prepares a new realm for JVM mode, without starting the JVM. Returns false on failure.
    bool prepare();

    /// Returns the JVM object that `value` stands for, or null.
    std::shared_ptr<const JvmObject> objectOf(JSValueConst value);
    /// Returns this realm's proxy of `object`. Equal objects have the same proxy.
    JSValue proxyOf(const std::shared_ptr<const JvmObject> &object);
    /// Returns a copy of a JVM collection, array, date or number as a built-in object, and any
    /// other value itself.
    JSValue builtInCopy(JSValueConst value);

private:
    class Conversion;
    class Callback;
    struct Handle;
    struct HeldValue;
    struct JavaNames;
    struct JavaSide;
    /// A run that waits for a call to Java.
    struct Caller
    {
        ScriptRealm *realm = nullptr;
        const RunControl *control = nullptr;
        quint64 runNumber = 0;
        std::chrono::steady_clock::time_point since = {};
    };

    static JSClassID handleClass();
    static void finalizeHandle(JSRuntime *, JSValue value);
    JSValue perform(JSValueConst request);
    JSValue callHelper(const char *name, std::initializer_list<JSValueConst> arguments);
    qint64 takeGrowth();

    static constinit inline thread_local const Caller *s_caller = nullptr;

    ScriptRealm &m_realm;
    const std::optional<ClassPath> m_classPath;
    std::unique_ptr<JavaSide> m_java; ///< Null until the first call.
    /// The script objects that hold a Handle, by hash code. Not owned; they remove themselves.
    std::unordered_multimap<int, JSValue> m_handles;
    const Caller *m_caller = nullptr; ///< Set if the last run to enter is in a call to Java.
    size_t m_leastMemoryLeft = 0;
};

} // namespace millrace
