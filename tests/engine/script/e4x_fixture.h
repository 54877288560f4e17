// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/literals.h"
#include "engine/script/e4x/e4x_runtime.h"
#include "tests/support/paths.h"

#include <QFile>
#include <QString>
#include <QTest>

namespace millrace::test {

/// A QuickJS runtime with only E4X installed. Scripts must be in the rewriter's output form, with
/// `E` as an alias for `__e4x`. Not thread-safe.
class E4xRuntime
{
public:
    E4xRuntime()
    {
        m_runtime = JS_NewRuntime();
        m_context = JS_NewContext(m_runtime);
        e4x::installE4x(m_context, limits);
        e4x::resetE4xSettings(m_context);
        evaluate("var E = __e4x;");
    }
    ~E4xRuntime()
    {
        JS_FreeContext(m_context);
        JS_FreeRuntime(m_runtime);
    }
    Q_DISABLE_COPY_MOVE(E4xRuntime)

    JSContext *context() const { return m_context; }

    /// Parses `xml` into `msg` and makes its root namespace the default. Malformed XML fails the
    /// test.
    void setMessage(const QByteArray &xml)
    {
        const JSValue value = e4x::xmlFromText(m_context, xml);
        QVERIFY2(!JS_IsException(value), "the test's own message does not parse");
        e4x::setDefaultNamespaceFrom(m_context, value);
        setGlobal("msg", value);
    }

    /// Sets a global variable, taking ownership of `value`.
    void setGlobal(const char *name, JSValue value)
    {
        const JSValue global = JS_GetGlobalObject(m_context);
        JS_SetPropertyStr(m_context, global, name, value);
        JS_FreeValue(m_context, global);
    }

    /// Returns the script's last value as a string, or "threw Name: message".
    QString evaluate(const QByteArray &script)
    {
        const JSValue value = JS_Eval(m_context, script.constData(), size_t(script.size()), "test",
                                      JS_EVAL_TYPE_GLOBAL);
        const bool threw = JS_IsException(value);
        const JSValue result = threw ? JS_GetException(m_context) : value;
        const char *text = JS_ToCString(m_context, result);
        QString string = QString::fromUtf8(text ? text : "an exception while converting");
        JS_FreeCString(m_context, text);
        JS_FreeValue(m_context, result);
        return threw ? u"threw "_s + string : string;
    }

    e4x::E4xLimits limits;

private:
    JSRuntime *m_runtime = nullptr;
    JSContext *m_context = nullptr;
};

/// Returns the sample "oru" (an ORU^R01 as XML), "order" (plain XML) or "cda" (with namespaces).
/// The result is empty for an unknown name.
inline QByteArray testMessage(const char *name)
{
    QFile file(sourcePath("tests/engine/script/data/%1.xml").arg(QLatin1String(name)));
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

/// Adds a data row with a script and its expected result. "threw" matches any exception.
inline void scriptRow(const char *name, const char *script, const char *expected)
{
    QTest::newRow(name) << QByteArray(script) << QString::fromUtf8(expected);
}

inline void scriptColumns()
{
    QTest::addColumn<QByteArray>("script");
    QTest::addColumn<QString>("expected");
}

/// Checks the current row in a new runtime, with the sample named `message` as `msg`.
inline void checkScriptRow(const char *message)
{
    QFETCH(QByteArray, script);
    QFETCH(QString, expected);
    E4xRuntime runtime;
    runtime.setMessage(testMessage(message));
    const QString actual = runtime.evaluate(script);
    if (expected == QLatin1String("threw"))
        QVERIFY2(actual.startsWith(QLatin1String("threw ")), qPrintable(actual));
    else
        QCOMPARE(actual, expected);
}

} // namespace millrace::test
