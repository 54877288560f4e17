// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/base/jvm/jni_values.h"

#include "engine/base/jvm/jvm.h"
#include "engine/base/literals.h"

namespace millrace::jni {

Global::~Global()
{
    if (!m_object)
        return;
    if (const Result<JNIEnv *> env = Jvm::attach())
        (*env)->DeleteGlobalRef(m_object);
}

jstring newString(JNIEnv *env, QStringView text)
{
    return env->NewString(reinterpret_cast<const jchar *>(text.isNull() ? u"" : text.utf16()),
                          jsize(text.size()));
}

jbyteArray newBytes(JNIEnv *env, QByteArrayView bytes)
{
    const jbyteArray array = env->NewByteArray(jsize(bytes.size()));
    if (array && !bytes.isEmpty())
        env->SetByteArrayRegion(array, 0, jsize(bytes.size()),
                                reinterpret_cast<const jbyte *>(bytes.data()));
    return array;
}

QString textOf(JNIEnv *env, jobject string)
{
    if (!string)
        return {};
    QString text(env->GetStringLength(jstring(string)), Qt::Uninitialized);
    env->GetStringRegion(jstring(string), 0, jsize(text.size()),
                         reinterpret_cast<jchar *>(text.data()));
    return text;
}

QByteArray bytesOf(JNIEnv *env, jobject array)
{
    QByteArray bytes(env->GetArrayLength(jarray(array)), Qt::Uninitialized);
    env->GetByteArrayRegion(jbyteArray(array), 0, jsize(bytes.size()),
                            reinterpret_cast<jbyte *>(bytes.data()));
    return bytes;
}

QString takeException(JNIEnv *env)
{
    if (!env->ExceptionCheck())
        return {};
    const Frame frame(env);
    const jthrowable thrown = env->ExceptionOccurred();
    env->ExceptionClear();
    const jobject text = env->CallObjectMethod(
        thrown, env->GetMethodID(env->GetObjectClass(thrown), "toString", "()Ljava/lang/String;"));
    if (!env->ExceptionCheck() && text)
        return textOf(env, text);
    env->ExceptionClear();
    return u"Java is out of memory or stack"_s;
}

} // namespace millrace::jni
