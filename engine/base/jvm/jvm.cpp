// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/base/jvm/jvm.h"

#include "engine/base/jvm/java_classes.h"
#include "engine/base/jvm/java_installation.h"
#include "engine/base/literals.h"
#include "engine/base/log.h"
#include "engine/base/thread_name.h"

#include <QFile>

#include <atomic>
#include <future>
#include <mutex>
#include <thread>
#include <vector>

#include <dlfcn.h>
#include <unistd.h>

namespace millrace {

namespace {

constexpr std::chrono::milliseconds interruptInterval{50};

Error javaError(JNIEnv *env, const QString &what)
{
    return {ErrorCode::Io, what + u": "_s + jni::takeException(env)};
}

void JNICALL refuseExit(JNIEnv *env, jclass)
{
    if (const jclass exception = env->FindClass("java/lang/SecurityException"))
        env->ThrowNew(exception, "A script may not end the program");
}

// System.exit(), Runtime.exit() and Runtime.halt() all call Shutdown.beforeHalt() before they have
// any effect. Replacing that also covers libraries, and needs no security manager, which Java 24
// has removed.
void preventExit(JNIEnv *env)
{
    const jni::Frame frame(env);
    char name[] = "beforeHalt";
    char signature[] = "()V";
    const JNINativeMethod method{name, signature, reinterpret_cast<void *>(&refuseExit)};
    const jclass shutdown = env->FindClass("java/lang/Shutdown");
    if (!shutdown || env->RegisterNatives(shutdown, &method, 1) != JNI_OK)
        Log::warning("java", javaError(env, u"System.exit() cannot be prevented"_s).message);
}

// The JVM calls this if it ends nevertheless. A service is restarted only after a failure.
[[noreturn]] void JNICALL exitAsFailure(jint status)
{
    Log::error("java", u"Java has ended the program"_s, {{"status", QString::number(status)}});
    ::_exit(EXIT_FAILURE);
}

Result<JavaVM *> createJvm(const QString &library)
{
    void *const handle = dlopen(QFile::encodeName(library).constData(), RTLD_NOW | RTLD_GLOBAL);
    void *const create = handle ? dlsym(handle, "JNI_CreateJavaVM") : nullptr;
    if (!create)
        return Error{ErrorCode::Io, u"Cannot load Java: "_s + QString::fromLocal8Bit(dlerror())};

    QByteArrayList texts{"-Djava.class.path=" + QFile::encodeName(installedJars().join(u':')),
                         "-Djava.awt.headless=true",
                         "-Dfile.encoding=UTF-8",
                         "-Xrs", // SIGINT, SIGTERM and SIGHUP stay ours.
                         "-Xss4m", // Java's threads may run scripts.
                         "-XX:-UsePerfData", // No file in /tmp, which nothing would remove.
                         "-XX:+DisableAttachMechanism", // Nor a socket there.
                         "-Xlog:jni*=off", // It would warn of preventExit() on standard output.
                         "-XX:+DisplayVMOutputToStderr"};

    // These are the limits of Java 17. Later ones refuse XML that OIE reads, such as 101 levels.
    for (const QByteArray limit :
         {"elementAttributeLimit=10000", "entityExpansionLimit=64000",
          "entityReplacementLimit=3000000", "maxElementDepth=0", "maxGeneralEntitySizeLimit=0",
          "maxParameterEntitySizeLimit=1000000", "totalEntitySizeLimit=50000000"}) {
        const bool isChosen = qgetenv("JAVA_TOOL_OPTIONS").contains(limit.split('=').front());
        if (!isChosen)
            texts << "-Djdk.xml." + limit;
    }

    // OIE opens these packages, so channels may use their hidden classes.
    for (const char *package : {"java.lang", "java.lang.reflect", "java.math", "java.net",
                                "java.security", "java.security.cert", "java.text", "java.util",
                                "sun.security.pkcs", "sun.security.rsa", "sun.security.x509"})
        texts << "--add-opens=java.base/" + QByteArray(package) + "=ALL-UNNAMED";
    std::vector<JavaVMOption> options;
    for (QByteArray &text : texts)
        options.push_back({text.data(), nullptr});
    char exitHook[] = "exit";
    options.push_back({exitHook, reinterpret_cast<void *>(&exitAsFailure)});
    JavaVMInitArgs arguments{JNI_VERSION_10, jint(options.size()), options.data(), JNI_FALSE};
    JavaVM *vm = nullptr;
    void *env = nullptr;
    const jint status = reinterpret_cast<decltype(&JNI_CreateJavaVM)>(create)(&vm, &env,
                                                                              &arguments);
    if (status != JNI_OK)
        return Error{ErrorCode::Io, u"Cannot start %1 (JNI error %2)"_s.arg(library).arg(status)};
    return vm;
}

} // namespace

// Lives until the process ends, as do the JVM and the thread that started it.
class RunningJvm
{
public:
    static Result<RunningJvm *> instance();

    Result<JNIEnv *> attach();
    void add(InterruptibleCall &call);
    void remove(InterruptibleCall &call);

    jclass classLoaders = nullptr;

private:
    Result<void> start(const QString &library);
    [[noreturn]] void interruptCalls();

    JavaVM *m_vm = nullptr;
    jclass m_threadClass = nullptr;
    std::mutex m_mutex;
    std::vector<InterruptibleCall *> m_calls; // guarded by m_mutex
};

namespace {

// What the calling thread holds in the JVM.
struct ThreadAttachment
{
    ~ThreadAttachment()
    {
        void *env = nullptr;
        if (!vm || vm->GetEnv(&env, JNI_VERSION_10) != JNI_OK)
            return;
        static_cast<JNIEnv *>(env)->DeleteGlobalRef(thread);
        vm->DetachCurrentThread();
    }

    JavaVM *vm = nullptr; ///< Null for the threads that Java started.
    jobject thread = nullptr;
};
thread_local ThreadAttachment threadAttachment;

} // namespace

Result<RunningJvm *> RunningJvm::instance()
{
    static std::atomic<RunningJvm *> running = nullptr;
    if (RunningJvm *jvm = running)
        return jvm;

    // A JRE may be installed later, but JNI allows only one attempt to start it.
    ASSIGN_OR_RETURN(const QString library, findJvm());
    static const Result<void> started = [&] {
        auto *jvm = new RunningJvm;
        std::promise<Result<void>> promise;
        std::future<Result<void>> outcome = promise.get_future();
        std::thread([jvm, path = library, promise = std::move(promise)]() mutable {
            const ThreadName name(u"JVM Interrupt Thread"_s);
            const Result<void> result = jvm->start(path);
            promise.set_value(result);
            if (result)
                jvm->interruptCalls();
        }).detach();
        const Result<void> result = outcome.get();
        if (result)
            running = jvm;
        return result;
    }();
    if (!started)
        return started.error();
    return running.load();
}

Result<void> RunningJvm::start(const QString &library)
{
    ASSIGN_OR_RETURN(JavaVM *const vm, createJvm(library));
    m_vm = vm;
    JNIEnv *env = *attach();
    preventExit(env);
    m_threadClass = jclass(env->NewGlobalRef(env->FindClass("java/lang/Thread")));
    ASSIGN_OR_RETURN(const jclass defined,
                     Jvm::define(env, jvmJavaClasses, "millrace/ResourceLoader"));
    classLoaders = defined;
    return {};
}

Result<JNIEnv *> RunningJvm::attach()
{
    void *env = nullptr;
    if (m_vm->GetEnv(&env, JNI_VERSION_10) == JNI_OK)
        return static_cast<JNIEnv *>(env);
    if (m_vm->AttachCurrentThreadAsDaemon(&env, nullptr) != JNI_OK)
        return Error{ErrorCode::Io, u"Cannot attach a thread to the JVM"_s};
    threadAttachment.vm = m_vm;
    return static_cast<JNIEnv *>(env);
}

void RunningJvm::add(InterruptibleCall &call)
{
    JNIEnv *env = call.m_env;
    call.m_thread = threadAttachment.thread;
    if (!call.m_thread) {
        const jni::Frame frame(env);
        const jobject thread = env->CallStaticObjectMethod(
            m_threadClass,
            env->GetStaticMethodID(m_threadClass, "currentThread", "()Ljava/lang/Thread;"));
        if (env->ExceptionCheck())
            return env->ExceptionClear();
        call.m_thread = env->NewGlobalRef(thread);
        if (threadAttachment.vm)
            threadAttachment.thread = call.m_thread;
    }
    const std::lock_guard lock(m_mutex);
    m_calls.push_back(&call);
}

void RunningJvm::remove(InterruptibleCall &call)
{
    {
        const std::lock_guard lock(m_mutex);
        std::erase(m_calls, &call);
    }
    JNIEnv *env = call.m_env;
    if (!threadAttachment.vm)
        env->DeleteGlobalRef(call.m_thread);
    if (!call.m_wasInterrupted)
        return;
    const jthrowable pending = env->ExceptionOccurred();
    env->ExceptionClear();
    env->CallStaticBooleanMethod(m_threadClass,
                                 env->GetStaticMethodID(m_threadClass, "interrupted", "()Z"));
    if (!env->ExceptionCheck() && pending)
        env->Throw(pending);
}

void RunningJvm::interruptCalls()
{
    JNIEnv *env = *attach();
    const jmethodID interrupt = env->GetMethodID(m_threadClass, "interrupt", "()V");
    for (;;) {
        std::this_thread::sleep_for(interruptInterval);
        const std::lock_guard lock(m_mutex);
        for (InterruptibleCall *call : m_calls) {
            if (!call->m_shouldStop())
                continue;
            call->m_wasInterrupted = true;
            env->CallVoidMethod(call->m_thread, interrupt);
            env->ExceptionClear();
        }
    }
}

Result<JNIEnv *> Jvm::attach()
{
    ASSIGN_OR_RETURN(RunningJvm *const jvm, RunningJvm::instance());
    return jvm->attach();
}

Result<jclass> Jvm::define(JNIEnv *env, std::span<const JavaClassFile> files, const char *name)
{
    const jni::Frame frame(env);
    const jclass loaderClass = env->FindClass("java/lang/ClassLoader");
    const jobject loader = env->CallStaticObjectMethod(
        loaderClass,
        env->GetStaticMethodID(loaderClass, "getSystemClassLoader", "()Ljava/lang/ClassLoader;"));
    QString failure = jni::takeException(env);

    // A class can be defined only after its superclass and interfaces.
    std::vector<JavaClassFile> pending(files.begin(), files.end());
    const auto tryToDefine = [&](JavaClassFile file) {
        const jclass defined = env->DefineClass(
            nullptr, loader, reinterpret_cast<const jbyte *>(file.data()), jsize(file.size()));
        if (!defined)
            failure = jni::takeException(env);
        env->DeleteLocalRef(defined);
        return defined != nullptr;
    };

    while (!pending.empty()) {
        if (std::erase_if(pending, tryToDefine) == 0)
            return Error{ErrorCode::Io, u"Cannot load Millrace's Java classes: "_s + failure};
    }

    const jclass found = env->FindClass(name);
    if (!found)
        return javaError(env, u"Cannot load Millrace's Java classes"_s);
    return jclass(env->NewGlobalRef(found));
}

Result<jni::Global> Jvm::classLoader(JNIEnv *env, const ClassPath &path)
{
    const jni::Frame frame(env);
    const jclass loaders = (*RunningJvm::instance())->classLoaders;
    const jmethodID method = env->GetStaticMethodID(loaders, "of",
                                                    "(Ljava/lang/String;Z)Ljava/lang/ClassLoader;");
    const jstring files = jni::newString(env, path.files.join(QChar(0)));
    const jobject loader = !files
        ? nullptr
        : env->CallStaticObjectMethod(loaders, method, files,
                                      jboolean(path.order == ClassPath::Order::ParentFirst));
    if (env->ExceptionCheck())
        return javaError(env, u"Cannot load the channel's resources"_s);
    return jni::Global(env, loader);
}

InterruptibleCall::InterruptibleCall(JNIEnv *env, std::function<bool()> shouldStop)
    : m_env(env), m_shouldStop(std::move(shouldStop))
{
    (*RunningJvm::instance())->add(*this);
}

InterruptibleCall::~InterruptibleCall()
{
    (*RunningJvm::instance())->remove(*this);
}

} // namespace millrace
