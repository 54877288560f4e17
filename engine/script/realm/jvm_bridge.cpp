// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/realm/jvm_bridge.h"
#include "engine/script/realm/outside_text.h"
#include "engine/script/realm/script_failure.h"

#include "engine/base/jvm/java_installation.h"
#include "engine/base/jvm/java_members.h"
#include "engine/base/jvm/jvm.h"
#include "engine/script/java_classes.h"
#include "engine/script/js/java_box.h"
#include "engine/script/js/native_function.h"
#include "engine/script/native_guard.h"
#include "engine/script/realm/effects.h"
#include "engine/script/realm/host.h"
#include "engine/script/realm/realm_visit.h"
#include "engine/script/realm/script_realm.h"
#include "engine/script/realm/values.h"

#include <QScopeGuard>
#include <QScopedValueRollback>

#include <cstring>
#include <thread>

namespace millrace {

/// A JavaReference and its fields.
struct JvmObject
{
    jni::Global reference;
    int hash;
    int shape;
    int type;
    bool isOwned;
};

struct JvmBridge::Handle
{
    JvmBridge &bridge;
    std::shared_ptr<const JvmObject> object;
};

struct JvmBridge::JavaSide
{
    jni::Global bridge;
};

// What a ScriptReference owns.
struct JvmBridge::HeldValue
{
    PortableValue value;
    const ScriptRealm *passingRealm;
    quint64 passingRun;
};

// The classes and members that the bridge uses. They are never unloaded.
struct JvmBridge::JavaNames
{
    static jclass find(JNIEnv *env, const char *name)
    {
        return jclass(env->NewGlobalRef(env->FindClass(name)));
    }

    JNIEnv *env;
    jclass bridge;
    jclass object = find(env, "java/lang/Object");
    jclass string = find(env, "java/lang/String");
    jclass number = find(env, "java/lang/Double");
    jclass boolean = find(env, "java/lang/Boolean");
    jclass bytes = find(env, "[B");
    jclass box = find(env, "millrace/Transfer$Box");
    jclass javaReference = find(env, "millrace/JavaReference");
    jclass scriptReference = find(env, "millrace/ScriptReference");
    jmethodID bridgeOf = env->GetStaticMethodID(bridge, "of",
                                                "(Ljava/lang/ClassLoader;)Lmillrace/ScriptBridge;");
    jmethodID perform = env->GetMethodID(bridge, "perform",
                                         "([Ljava/lang/Object;)Ljava/lang/Object;");
    jmethodID equals = env->GetMethodID(object, "equals", "(Ljava/lang/Object;)Z");
    jmethodID dropped = env->GetMethodID(javaReference, "dropped", "()V");
    jmethodID newNumber = env->GetMethodID(number, "<init>", "(D)V");
    jmethodID booleanOf = env->GetStaticMethodID(boolean, "valueOf", "(Z)Ljava/lang/Boolean;");
    jmethodID newScriptReference = env->GetMethodID(scriptReference, "<init>",
                                                    "(JJLjava/lang/String;J)V");
    jmethodID newBox = env->GetMethodID(box, "<init>", "(ILjava/lang/Object;)V");
    jfieldID boxKind = env->GetFieldID(box, "kind", "I");
    jfieldID boxPrimitive = env->GetFieldID(box, "primitive", "Ljava/lang/Object;");
    jfieldID numberValue = env->GetFieldID(number, "value", "D");
    jfieldID booleanValue = env->GetFieldID(boolean, "value", "Z");
    jfieldID address = env->GetFieldID(scriptReference, "address", "J");
    jfieldID hash = env->GetFieldID(javaReference, "hash", "I");
    jfieldID shape = env->GetFieldID(javaReference, "shape", "I");
    jfieldID type = env->GetFieldID(javaReference, "type", "I");
    jfieldID isOwned = env->GetFieldID(javaReference, "isOwned", "Z");
};

namespace {

JSValue throwUnavailable(JSContext *context, const QString &reason)
{
    const JSValue error = JS_NewError(context);
    JS_SetPropertyStr(context, error, "message", js::newString(context, reason));
    return JS_Throw(context, error);
}

// Unlike UTF-8 conversion in Qt, these keep unpaired surrogates, as Java and JavaScript do.
QByteArray withSurrogates(const QString &text)
{
    if (text.isValidUtf16())
        return text.toUtf8();
    QByteArray bytes;
    for (const QChar c : text) {
        if (!c.isSurrogate()) {
            bytes += QString(c).toUtf8();
            continue;
        }
        bytes += char(0xe0 | c.unicode() >> 12);
        bytes += char(0x80 | (c.unicode() >> 6 & 0x3f));
        bytes += char(0x80 | (c.unicode() & 0x3f));
    }
    return bytes;
}

jstring newJavaText(JNIEnv *env, JSContext *context, JSValueConst value)
{
    size_t length = 0;
    const char *chars = JS_ToCStringLen2(context, &length, value, /*cesu8=*/true);
    if (!chars)
        return nullptr;
    const auto freeChars = qScopeGuard([&] { JS_FreeCString(context, chars); });
    // JNI's modified UTF-8 differs from CESU-8 only in the NUL character.
    if (std::strlen(chars) == length)
        return env->NewStringUTF(chars);
    QByteArray text(chars, qsizetype(length));
    return env->NewStringUTF(text.replace('\0', "\xc0\x80").constData());
}

} // namespace

// Converts between the values of jvm.js and those of Transfer.java.
class JvmBridge::Conversion
{
public:
    Conversion(JvmBridge &bridge, JNIEnv *env, const JavaNames &names)
        : m_bridge(bridge), m_context(bridge.m_realm.context()), m_env(env), m_names(names)
    {}

    // Returns a local reference, or nothing with a pending script exception.
    std::optional<jobject> toJava(JSValueConst value)
    {
        const jobject result = convert(value);
        if (m_env->ExceptionCheck())
            throwUnavailable(m_context, jni::takeException(m_env));
        return JS_HasException(m_context) ? std::nullopt : std::optional(result);
    }

    JSValue toScript(jobject value)
    {
        const auto is = [&](jclass type) { return m_env->IsInstanceOf(value, type); };
        if (!value)
            return JS_NULL;
        if (is(m_names.string)) {
            const QByteArray text = withSurrogates(jni::textOf(m_env, value));
            reportOutsideText(m_context, text); // Java can have read it anywhere.
            return js::newUtf8(m_context, text);
        }
        if (is(m_names.number))
            return JS_NewFloat64(m_context, m_env->GetDoubleField(value, m_names.numberValue));
        if (is(m_names.boolean))
            return JS_NewBool(m_context, m_env->GetBooleanField(value, m_names.booleanValue));
        if (is(m_names.javaReference)) {
            return m_bridge.proxyOf(std::make_shared<const JvmObject>(JvmObject{
                jni::Global(m_env, value), m_env->GetIntField(value, m_names.hash),
                m_env->GetIntField(value, m_names.shape), m_env->GetIntField(value, m_names.type),
                bool(m_env->GetBooleanField(value, m_names.isOwned))}));
        }

        if (is(m_names.box)) {
            const jobject primitive = m_env->GetObjectField(value, m_names.boxPrimitive);
            const JSValue content = toScript(primitive);
            m_env->DeleteLocalRef(primitive);
            return JS_IsException(content)
                ? content
                : newJavaBox(m_context, JavaKind(m_env->GetIntField(value, m_names.boxKind)),
                             content);
        }

        if (is(m_names.scriptReference)) {
            const jlong address = m_env->GetLongField(value, m_names.address);
            return m_bridge.m_realm.exchange().unpack(
                reinterpret_cast<HeldValue *>(address)->value);
        }
        if (is(m_names.bytes))
            return bytesToScript(m_bridge.m_realm.host(), jni::bytesOf(m_env, value));
        return arrayToScript(jobjectArray(value));
    }

private:
    jobject convert(JSValueConst value)
    {
        if (JS_IsNull(value))
            return nullptr;
        if (JS_IsBool(value))
            return m_env->CallStaticObjectMethod(m_names.boolean, m_names.booleanOf,
                                                 jboolean(JS_ToBool(m_context, value)));
        if (double number = 0; JS_IsNumber(value) && JS_ToFloat64(m_context, &number, value) == 0)
            return m_env->NewObject(m_names.number, m_names.newNumber, number);
        if (!JS_IsObject(value))
            return newJavaText(m_env, m_context, value);
        if (const auto *handle = static_cast<const Handle *>(JS_GetOpaque(value, handleClass())))
            return m_env->NewLocalRef(handle->object->reference);

        JavaKind kind;
        if (JSValueConst primitive; javaBox(value, kind, primitive)) {
            const jobject content = convert(primitive);
            const jobject box = content
                ? m_env->NewObject(m_names.box, m_names.newBox, jint(kind), content)
                : nullptr;
            m_env->DeleteLocalRef(content);
            return box;
        }

        if (JS_IsArray(m_context, value))
            return arrayToJava(value);
        const js::Owned held(m_context, JS_GetPropertyStr(m_context, value, "value"));
        if (JS_IsObject(held))
            return newScriptReference(held);
        return jni::newBytes(m_env, bytesFromScript(m_context, value).value_or(QByteArray()));
    }

    jobject arrayToJava(JSValueConst array)
    {
        const js::Owned length(m_context, JS_GetPropertyStr(m_context, array, "length"));
        const jsize size = JS_VALUE_GET_INT(length.get());
        const jobjectArray result = m_env->NewObjectArray(size, m_names.object, nullptr);
        for (jsize i = 0; result && i < size; ++i) {
            const std::optional<jobject> item = toJava(
                js::Owned(m_context, JS_GetPropertyUint32(m_context, array, uint32_t(i))));
            if (!item)
                return nullptr;
            m_env->SetObjectArrayElement(result, i, *item);
            m_env->DeleteLocalRef(*item);
        }
        return result;
    }

    JSValue arrayToScript(jobjectArray array)
    {
        js::Owned result(m_context, JS_NewArray(m_context));
        for (jsize i = 0, size = m_env->GetArrayLength(array); i < size; ++i) {
            const jobject element = m_env->GetObjectArrayElement(array, i);
            const JSValue item = toScript(element);
            m_env->DeleteLocalRef(element);
            if (JS_IsException(item)
                || JS_DefinePropertyValueUint32(m_context, result, uint32_t(i), item, JS_PROP_C_W_E)
                    < 0)
                return JS_EXCEPTION;
        }
        return result.release();
    }

    jobject newScriptReference(JSValueConst value)
    {
        ScriptRealm &realm = m_bridge.m_realm;
        std::optional<PortableValue> packed = realm.exchange().pack(value);
        if (!packed)
            return nullptr;

        auto held = std::make_unique<HeldValue>(
            HeldValue{std::move(*packed), &realm, realm.host().runNumber()});
        const auto *object = std::get_if<PortableValue::Reference>(&held->value.content);
        const auto *copy = std::get_if<Value>(&held->value.content);
        const jstring text = object ? nullptr : newJavaText(m_env, m_context, value);
        if (!object && !text)
            return nullptr;

        const jlong address = reinterpret_cast<jlong>(held.get());
        const jobject reference = m_env->NewObject(
            m_names.scriptReference, m_names.newScriptReference, address,
            object ? reinterpret_cast<jlong>(object->get()) : address, text,
            jlong(copy ? copy->memoryUse() : m_bridge.takeGrowth()));
        m_env->DeleteLocalRef(text);
        if (reference)
            std::ignore = held.release(); // Callback::release() deletes it.
        return reference;
    }

    JvmBridge &m_bridge;
    JSContext *const m_context;
    JNIEnv *const m_env;
    const JavaNames &m_names;
};

// The native methods of ScriptReference.java.
class JvmBridge::Callback
{
public:
    // Loads our Java classes on first use.
    static const Result<JavaNames> &names(JNIEnv *env)
    {
        static const Result<JavaNames> loaded = [env]() -> Result<JavaNames> {
            ASSIGN_OR_RETURN(const jclass bridge,
                             Jvm::define(env, scriptJavaClasses, "millrace/ScriptBridge"));
            const JavaNames found{env, bridge};
            const JNINativeMethod methods[] = {
                {const_cast<char *>("answer"),
                 const_cast<char *>("(J[Ljava/lang/Object;)Ljava/lang/Object;"),
                 reinterpret_cast<void *>(answer)},
                {const_cast<char *>("release"), const_cast<char *>("(J)V"),
                 reinterpret_cast<void *>(release)}};
            env->RegisterNatives(found.scriptReference, methods, std::size(methods));
            return found;
        }();
        return loaded;
    }

private:
    // How long a caller has to be waiting before a thread of Java's may enter its realm. The caller
    // cannot continue until that thread leaves, so short calls such as Thread.start() must not let
    // it in.
    static constexpr std::chrono::milliseconds settlingTime{5};
    static constexpr int settlingAttempts = 50;

    static void release(JNIEnv *, jclass, jlong address)
    {
        delete reinterpret_cast<HeldValue *>(address);
    }

    static jobject answer(JNIEnv *env, jclass, jlong address, jobject request)
    {
        const Callback callback{env, *reinterpret_cast<const HeldValue *>(address), request};
        std::optional<jobject> reply;
        try {
            reply = s_caller ? callback.onCallingThread() : callback.onJavaThread();
        } catch (const std::bad_alloc &) { // It must not unwind through Java's frames.
        }
        if (!reply && !env->ExceptionCheck())
            env->ThrowNew(env->FindClass("java/lang/IllegalStateException"),
                          "The script was stopped or is out of memory or stack");
        return reply.value_or(nullptr);
    }

    Callback(JNIEnv *env, const HeldValue &held, jobject request)
        : m_env(env), m_held(held), m_request(request)
    {}

    std::optional<jobject> onCallingThread() const
    {
        const RealmVisit visit(*s_caller->realm, RealmLock::Purpose::Access);
        return visit ? asPartOf(*s_caller) : std::nullopt;
    }

    // While the run that passed the object lasts, the call sees that run's variables and maps.
    std::optional<jobject> onJavaThread() const
    {
        ScriptRealm &realm = *std::get<PortableValue::Reference>(m_held.value.content)->realm;
        RunControl control(nullptr, {});
        for (int attempt = 0;; ++attempt) {
            if (attempt > 0)
                std::this_thread::sleep_for(std::chrono::milliseconds(1));
            ScriptContext noContext;
            HostRun noRun;
            const RealmVisit visit(realm, RealmLock::Purpose::UserFunction);
            if (!visit)
                return std::nullopt;
            // A caller cannot continue before this call returns, so halting it has to end both.
            const Caller *caller = realm.jvm().m_caller;
            if (&realm != m_held.passingRealm || !realm.host().isRunning(m_held.passingRun)) {
                if (caller)
                    control.stopWith(*caller->control);
                noRun.context = &noContext;
                realm.host().beginVisit(noRun, {&control, &noRun});
                return reply(realm);
            }
            if (caller && caller->runNumber == m_held.passingRun
                && (attempt >= settlingAttempts
                    || std::chrono::steady_clock::now() - caller->since >= settlingTime)) {
                control.stopWith(*caller->control);
                return asPartOf(*caller);
            }
        }
    }

    std::optional<jobject> asPartOf(const Caller &caller) const
    {
        const Tether::Hold hold(caller.control->tether());
        Host &host = caller.realm->host();
        host.switchScope(caller.control);
        const auto back = qScopeGuard([&] { host.switchScope(RunControl::current()); });
        const std::optional<jobject> result = reply(*caller.realm);

        // Another thread's call cannot fail the run, and Java may swallow its exception.
        const RunControl *own = RunControl::current();
        const HostRun *run = host.run();
        if (own != caller.control && own->unsupportedCall() && run && run->context->warn)
            run->context->warn(diagnostic("unavailable-in-script/thread"_code));
        return result;
    }

    std::optional<jobject> reply(ScriptRealm &realm) const
    {
        JSContext *context = realm.context();
        JvmBridge &bridge = realm.jvm();
        const QScopedValueRollback noCaller(bridge.m_caller, static_cast<const Caller *>(nullptr));
        Conversion conversion(bridge, m_env, *names(m_env));
        const js::Owned object(context, realm.exchange().unpack(m_held.value));
        const js::Owned request(context, conversion.toScript(m_request));
        std::optional<jobject> result;
        if (!object.isException() && !request.isException()) {
            const js::Owned value(context, bridge.callHelper("answer", {object, request}));
            if (!value.isException())
                result = conversion.toJava(value);
        }
        JS_FreeValue(context, JS_GetException(context));
        return result;
    }

    JNIEnv *const m_env;
    const HeldValue &m_held;
    const jobject m_request;
};

JvmBridge::JvmBridge(ScriptRealm &realm, std::optional<ClassPath> classPath)
    : m_realm(realm), m_classPath(std::move(classPath))
{}

JvmBridge::~JvmBridge() = default;

void JvmBridge::addFunctions(JSContext *context, JSValueConst native)
{
    const auto usesJvm = [](JSContext *ctx, JSValueConst, int, JSValueConst *) {
        return JS_NewBool(ctx, RunControl::current()->realm()->jvm().m_classPath.has_value());
    };

    const auto jvmPerform = [](JSContext *, JSValueConst, int, JSValueConst *argv) {
        return RunControl::current()->realm()->jvm().perform(argv[0]);
    };

    // Returns the Debian package that the named class is missing from, if any.
    const auto missingLibrary = [](JSContext *ctx, JSValueConst, int, JSValueConst *argv) {
        QString name;
        if (!js::toQString(ctx, argv[0], name))
            return JS_EXCEPTION;
        const JavaLibrary *library = libraryOf(name);
        return library && !library->isInstalled() ? js::newString(ctx, library->debianPackage)
                                                  : JS_NULL;
    };

    const auto isStandardClass = [](JSContext *ctx, JSValueConst, int, JSValueConst *argv) {
        QString name;
        if (!js::toQString(ctx, argv[0], name))
            return JS_EXCEPTION;
        // The table does not list the JDK's own packages, such as sun.misc.
        const bool isInJdk = name.startsWith("java"_L1) ? isInJava17(name) : isJdkClass(name);
        return JS_NewBool(ctx, isInJdk || libraryOf(name) != nullptr);
    };

    addNatives(context, native,
               {{"usesJvm", usesJvm, 0},
                {"isStandardClass", isStandardClass, 1},
                {"jvmPerform", jvmPerform, 1},
                {"missingLibrary", missingLibrary, 1}});
}

bool JvmBridge::prepare()
{
    return !m_classPath
        || !js::Owned(m_realm.context(), callHelper("useForBoxes", {})).isException();
}

JSValue JvmBridge::perform(JSValueConst request)
{
    JSContext *context = m_realm.context();
    Host &host = m_realm.host();
    if (host.environment().access.isSandboxed())
        return throwUnavailable(
            context, u"The JVM cannot be used while script permissions are restricted"_s);
    if (!prepareEffect(context))
        return JS_EXCEPTION;
    const Result<JNIEnv *> attached = Jvm::attach();
    if (!attached)
        return throwUnavailable(context, attached.error().message);
    JNIEnv *env = *attached;
    const jni::Frame frame(env);
    const Result<JavaNames> &names = Callback::names(env);
    if (!names)
        return throwUnavailable(context, names.error().message);
    if (!m_java) {
        const Result<jni::Global> loader = Jvm::classLoader(env, m_classPath.value_or(ClassPath()));
        if (!loader)
            return throwUnavailable(context, loader.error().message);
        const jobject bridge = env->CallStaticObjectMethod(names->bridge, names->bridgeOf,
                                                           jobject(*loader));
        if (env->ExceptionCheck())
            return throwUnavailable(context, jni::takeException(env));
        m_java = std::make_unique<JavaSide>(JavaSide{jni::Global(env, bridge)});
    }

    m_realm.exchange().freeReleased();
    Conversion conversion(*this, env, *names);
    const std::optional<jobject> encoded = conversion.toJava(request);
    if (!encoded)
        return JS_EXCEPTION;
    jobject reply = nullptr;
    Tether *const tether = Tether::current();
    const QString outerStack = tether ? tether->exchangeStack(currentStack(context)) : QString();
    const QString failure = Tether::abandonable([&] {
        const Caller caller{&m_realm, host.scope().control, host.runNumber(),
                            std::chrono::steady_clock::now()};
        const QScopedValueRollback ofRealm(m_caller, &caller), ofThread(s_caller, &caller);
        const RealmUnlocker unlocker;
        {
            const InterruptibleCall call(env, RunControl::current()->stopTest());
            reply = env->CallObjectMethod(m_java->bridge, names->perform, *encoded);
        }
        return jni::takeException(env);
    });
    if (tether) // Not in a scope guard, which would also run after a cut.
        tether->exchangeStack(outerStack);
    if (RunControl::shouldStop())
        return throwInterrupted(context);
    return failure.isNull() ? conversion.toScript(reply) : throwUnavailable(context, failure);
}

JSValue JvmBridge::callHelper(const char *name, std::initializer_list<JSValueConst> arguments)
{
    JSContext *context = m_realm.context();
    const js::Owned helpers(
        context,
        JS_Call(context, m_realm.host().helper(HostHelper::Jvm), JS_UNDEFINED, 0, nullptr));
    if (helpers.isException())
        return JS_EXCEPTION;
    return JS_Invoke(context, helpers, js::OwnedAtom(context, name), int(arguments.size()),
                     const_cast<JSValueConst *>(arguments.begin()));
}

// Returns how much more memory the realm uses than when objects were last passed to Java.
qint64 JvmBridge::takeGrowth()
{
    constexpr size_t noise = 4u << 20; // The garbage of a few messages.
    const size_t left = m_realm.memoryLeft();
    const size_t growth = m_leastMemoryLeft - std::min(left, m_leastMemoryLeft);
    if (growth > 0 || left > m_leastMemoryLeft + noise)
        m_leastMemoryLeft = left;
    return qint64(growth) + m_realm.takeRetainedBytes();
}

JSClassID JvmBridge::handleClass()
{
    static const JSClassID id = [] {
        JSClassID made = 0;
        return JS_NewClassID(&made);
    }();
    return id;
}

void JvmBridge::finalizeHandle(JSRuntime *, JSValue value)
{
    const std::unique_ptr<Handle> handle(static_cast<Handle *>(JS_GetOpaque(value, handleClass())));
    if (!handle)
        return;
    const auto [first, last] = handle->bridge.m_handles.equal_range(handle->object->hash);
    handle->bridge.m_handles.erase(std::find_if(first, last, [&](const auto &entry) {
        return JS_VALUE_GET_PTR(entry.second) == JS_VALUE_GET_PTR(value);
    }));
    if (!handle->object->isOwned)
        return;
    if (const Result<JNIEnv *> env = Jvm::attach()) {
        (*env)->CallVoidMethod(handle->object->reference, Callback::names(*env)->dropped);
        (*env)->ExceptionClear();
    }
}

std::shared_ptr<const JvmObject> JvmBridge::objectOf(JSValueConst value)
{
    if (m_handles.empty())
        return nullptr;
    const js::Owned found(m_realm.context(), callHelper("handleOf", {value}));
    const auto *handle = static_cast<const Handle *>(JS_GetOpaque(found, handleClass()));
    return handle ? handle->object : nullptr;
}

JSValue JvmBridge::builtInCopy(JSValueConst value)
{
    return m_handles.empty() ? JS_DupValue(m_realm.context(), value)
                             : callHelper("builtInCopy", {value});
}

JSValue JvmBridge::proxyOf(const std::shared_ptr<const JvmObject> &object)
{
    JSContext *context = m_realm.context();
    const Result<JNIEnv *> env = Jvm::attach();
    if (!env)
        return throwUnavailable(context, env.error().message);

    if (!JS_IsRegisteredClass(JS_GetRuntime(context), handleClass())) {
        const JSClassDef definition{"JvmHandle", finalizeHandle, nullptr, nullptr, nullptr};
        if (JS_NewClass(JS_GetRuntime(context), handleClass(), &definition) < 0)
            return JS_ThrowOutOfMemory(context);
    }

    const auto [first, last] = m_handles.equal_range(object->hash);
    const auto known = std::find_if(first, last, [&](const auto &entry) {
        const auto *other = static_cast<const Handle *>(JS_GetOpaque(entry.second, handleClass()));
        const bool isEqual = (*env)->CallBooleanMethod(
            object->reference, Callback::names(*env)->equals, jobject(other->object->reference));
        return jni::takeException(*env).isNull() && isEqual;
    });

    const bool isNew = known == last;
    const js::Owned handle(context,
                           isNew ? JS_NewObjectClass(context, int(handleClass()))
                                 : JS_DupValue(context, known->second));
    if (handle.isException())
        return JS_EXCEPTION;

    if (isNew) {
        m_handles.emplace(object->hash, handle.get());
        JS_SetOpaque(handle, new Handle{*this, object});
    }

    return callHelper(
        "proxyOf",
        {handle, JS_NewInt32(context, object->shape), JS_NewInt32(context, object->type)});
}

} // namespace millrace
