// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/literals.h"
#include "engine/script/host/access.h"
#include "engine/script/realm/host.h"
#include "engine/script/realm/java_errors.h"
#include "engine/script/realm/values.h"

#include <algorithm>
#include <cerrno>
#include <cmath>
#include <optional>

namespace millrace {

/// Returns false with a pending IllegalArgumentException if `text` contains NUL, at which a C
/// function would silently cut it off.
inline bool checkCString(JSContext *context, const QByteArray &text)
{
    if (!text.contains('\0'))
        return true;
    throwJava(context, "java.lang.IllegalArgumentException",
              u"An argument contains a NUL character"_s);
    return false;
}

/// Typed access to the arguments of a native function, valid during that call and on its thread. A
/// missing argument reads as `undefined`. A failed conversion returns nullopt with a pending
/// exception, and the caller must then return JS_EXCEPTION.
class NativeArguments
{
public:
    NativeArguments(JSContext *context, int argc, JSValueConst *argv)
        : m_context(context), m_argc(argc), m_argv(argv)
    {}

    JSValueConst value(int index) const { return index < m_argc ? m_argv[index] : JS_UNDEFINED; }
    bool isAbsent(int index) const
    {
        return JS_IsUndefined(value(index)) || JS_IsNull(value(index));
    }

    std::optional<QString> text(int index) const
    {
        QString result;
        return js::toQString(m_context, value(index), result) ? std::optional(result)
                                                              : std::nullopt;
    }
    std::optional<QByteArray> utf8(int index) const
    {
        QByteArray result;
        return js::toUtf8(m_context, value(index), result) ? std::optional(result) : std::nullopt;
    }
    /// Like utf8(), for text that is passed to a C function. Fails if it contains NUL.
    std::optional<QByteArray> cString(int index) const
    {
        const std::optional<QByteArray> result = utf8(index);
        return result && checkCString(m_context, *result) ? result : std::nullopt;
    }
    std::optional<double> number(int index) const
    {
        double result = 0;
        return JS_ToFloat64(m_context, &result, value(index)) == 0 ? std::optional(result)
                                                                   : std::nullopt;
    }
    /// Returns a number without its fraction, limited to a range. Anything else counts as 0, so
    /// this cannot fail and runs no script.
    qint64 whole(int index, qint64 minimum, qint64 maximum) const
    {
        const JSValueConst given = value(index);
        qint64 result = 0;
        if (JS_VALUE_GET_TAG(given) == JS_TAG_INT)
            result = JS_VALUE_GET_INT(given);
        else if (JS_IsNumber(given) && !std::isnan(JS_VALUE_GET_FLOAT64(given)))
            result = qint64(std::clamp(JS_VALUE_GET_FLOAT64(given), -9e18, 9e18));
        return std::clamp(result, minimum, maximum);
    }
    std::optional<QByteArray> bytes(int index) const
    {
        std::optional<QByteArray> result = bytesFromScript(m_context, value(index));
        if (!result)
            JS_ThrowTypeError(m_context, "a byte array is expected");
        return result;
    }
    /// Returns the argument as a local UTF-8 path. Fails if the script may not access files.
    std::optional<QByteArray> path(int index, FileUse use = FileUse::Change) const
    {
        const std::optional<QByteArray> given = cString(index);
        const std::optional<QByteArray> result = given ? localPath(m_context, *given) : given;
        if (!result || !checkFileAccess(m_context, *result, use))
            return std::nullopt;
        return result;
    }

private:
    JSContext *m_context;
    int m_argc;
    JSValueConst *m_argv;
};

/// Converts the return value of a system call to 0 on success or to the negated errno.
inline JSValue errnoResult(JSContext *context, int result)
{
    return JS_NewInt32(context, result < 0 ? -errno : 0);
}

} // namespace millrace
