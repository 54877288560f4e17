// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/jvm/class_path.h"
#include "engine/base/jvm/jni_values.h"
#include "engine/base/result.h"

#include <functional>
#include <span>

namespace millrace {

/// A compiled Java class of our own, from millrace_embed_java() in CMake.
using JavaClassFile = std::span<const unsigned char>;

/// The Java virtual machine, which is loaded on first use. JNI allows one per process and cannot
/// unload it, hence the static methods. Thread-safe. See docs/reference/java.md.
class Jvm
{
public:
    /// Starts the JVM if necessary and attaches the calling thread until it ends. Fails with
    /// NotFound, saying what to install, or with Io.
    static Result<JNIEnv *> attach();

    /// Defines `files` and returns a global reference, which is never freed, to the class `name`
    /// ("millrace/Example"). Call it once per set of files. Fails with Io.
    static Result<jclass> define(JNIEnv *env, std::span<const JavaClassFile> files,
                                 const char *name);

    /// Returns a ClassLoader for `path`. Equal paths share one, and thus their classes, until a
    /// file changes. Fails with Io.
    static Result<jni::Global> classLoader(JNIEnv *env, const ClassPath &path);
};

/// While it exists, calls Thread.interrupt() on the calling thread whenever `shouldStop` returns
/// true, which ends a sleep or a wait in Java. `shouldStop` is polled from another thread.
class InterruptibleCall
{
public:
    InterruptibleCall(JNIEnv *env, std::function<bool()> shouldStop);
    /// Clears the thread's interrupt status if it was interrupted.
    ~InterruptibleCall();
    Q_DISABLE_COPY_MOVE(InterruptibleCall)

private:
    friend class RunningJvm;

    JNIEnv *const m_env;
    const std::function<bool()> m_shouldStop;
    jobject m_thread = nullptr; ///< Not owned.
    bool m_wasInterrupted = false;
};

} // namespace millrace
