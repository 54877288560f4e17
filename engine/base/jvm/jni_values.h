// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Owning handles and conversions for JNI. A JNIEnv is valid only on its own thread. The `new`
/// functions return a local reference, or null with a pending Java exception.

#include <QByteArray>
#include <QString>

#include <utility>

#include <jni.h>

namespace millrace::jni {

/// Owns a global reference. Any thread may use and destroy it.
class Global
{
public:
    Global() = default;
    Global(JNIEnv *env, jobject object) : m_object(env->NewGlobalRef(object)) {}
    Global(Global &&other) noexcept : m_object(std::exchange(other.m_object, nullptr)) {}
    Global &operator=(Global &&other) noexcept
    {
        std::swap(m_object, other.m_object);
        return *this;
    }
    ~Global();

    operator jobject() const { return m_object; }

private:
    jobject m_object = nullptr;
};

/// Frees the local references made during its lifetime. Our threads never return to Java, so
/// nothing else would.
class Frame
{
public:
    explicit Frame(JNIEnv *env) : m_env(env), m_isPushed(env->PushLocalFrame(16) == JNI_OK) {}
    ~Frame()
    {
        if (m_isPushed)
            m_env->PopLocalFrame(nullptr);
    }
    Q_DISABLE_COPY_MOVE(Frame)

private:
    JNIEnv *const m_env;
    const bool m_isPushed;
};

jstring newString(JNIEnv *env, QStringView text);
jbyteArray newBytes(JNIEnv *env, QByteArrayView bytes);
/// Returns the content of a java.lang.String, or a null string for null.
QString textOf(JNIEnv *env, jobject string);
/// Returns the content of a byte[], which must not be null.
QByteArray bytesOf(JNIEnv *env, jobject array);

/// Clears the pending Java exception and returns its toString(), or a null string if there is none.
QString takeException(JNIEnv *env);

} // namespace millrace::jni
