// SPDX-License-Identifier: GPL-3.0-or-later
// The table is the difference between the properties that both engines enumerate.
#include "engine/base/literals.h"
#include "engine/script/portability/checks.h"

namespace millrace::portability {

namespace {

// Global names, and the members of global objects.
struct MissingGlobal
{
    const char *object; // Null for a global name.
    const char *names;
    const char *advice;
};

constexpr char lookupAdvice[] = "Use BridgeLink, or a table of codes in the step";

constexpr MissingGlobal missingGlobals[] = {
    {nullptr, "Promise", "Call the functions directly"},
    {nullptr, "globalThis", "Use a variable or the global map"},
    {nullptr, "BigInt BigInt64Array BigUint64Array", "Use java.math.BigInteger"},
    {nullptr, "Proxy Reflect", "Use the functions of Object"},
    {nullptr, "AggregateError", "Use Error"},
    {nullptr, "Atomics SharedArrayBuffer", "Use java.util.concurrent.atomic"},
    {nullptr, "WeakRef", "Use an ordinary reference"},
    {nullptr, "publisher", "Send the message with a JMS Sender"},
    {nullptr, "LookupHelper", lookupAdvice},
    {"Object", "entries values", "Use Object.keys() with map()"},
    {"Object", "fromEntries getOwnPropertyDescriptors groupBy", "Fill an object in a loop"},
    {"Object", "hasOwn", "Use hasOwnProperty()"},
    {"Map", "groupBy", "Fill a map in a loop"},
    {"Number", "EPSILON", "Write Math.pow(2, -52)"},
    {"String", "raw", "Write an ordinary string"},
    {"Symbol", "asyncIterator matchAll", "Remove it"},
};

class LibraryCheck
{
public:
    LibraryCheck(const ScriptTokens &script, Report &report) : m_script(script), m_report(report) {}

    void check()
    {
        for (size_t i = 1; i < m_script.size(); ++i) {
            const ScriptToken &token = m_script[i];
            if (token.isName() || token.isQuoted())
                noteDefinition(i);
            if (token.isName() && token.isPrimary)
                name(i);
            else if (token.is("dynamiclookup") && m_script.isMember(i)) // Its Java package.
                lacks(i, "LookupHelper", lookupAdvice, {});
            else if (token.isQuoted() && token.content().startsWith("jdbc:odbc:"))
                m_report.add(i, u"OIE has no ODBC driver. Use the database's JDBC URL."_s);
        }
    }

private:
    bool isGlobalUse(size_t i) const
    {
        const ScriptToken &token = m_script[i];
        const bool isTested = m_script[i - 1].is("typeof") && !m_script[i + 1].isOneOf(". (");
        return token.isPrimary && token.pattern == ScriptToken::Pattern::None && !isTested
            && !m_script[i + 1].isOneOf("= =>");
    }

    // Any mention of a name other than its use may belong to a polyfill or a feature test.
    void noteDefinition(size_t i)
    {
        const ScriptToken &token = m_script[i];
        const bool isMember = m_script.isMember(i);
        if (token.is("importPackage") || token.is("JavaImporter"))
            m_report.provide("Proxy"); // Java has classes of this name.
        if (token.isName() && (isGlobalUse(i) || (isMember && m_script[i + 1].is("("))))
            return;
        const QByteArray name = (token.isQuoted() ? token.content() : token.text).toByteArray();
        if (name.size() > maxNameSize)
            return;
        m_report.provide(name);
        const bool isConstant = name == "EPSILON" || m_script[i - 2].is("Symbol");
        if (m_script[i - 2].isName() && (!isConstant || m_script[i + 1].isOneOf("= || ===")))
            m_report.provide(m_script[i - 2].text.toByteArray() + '.' + name);
    }

    void lacks(size_t i, const QByteArray &what, const char *advice, const QByteArray &name)
    {
        m_report.add(i, QString::fromUtf8("OIE has no " + what + ". " + advice + '.'), name);
    }

    void name(size_t i)
    {
        const ScriptToken &token = m_script[i];
        const bool hasMember = m_script[i + 1].is(".");
        for (const MissingGlobal &row : missingGlobals) {
            QByteArray name;
            if (!row.object && token.isOneOf(row.names) && isGlobalUse(i))
                name = token.text.toByteArray();
            else if (row.object && hasMember && token.is(row.object)
                     && m_script[i + 2].isOneOf(row.names))
                name = token.text.toByteArray() + '.' + m_script[i + 2].text.toByteArray();
            if (!name.isEmpty())
                lacks(i, name, row.advice, name);
        }
        if (hasMember && m_script[i + 3].is("("))
            staticCall(i, m_script.items(i + 3));
        else if (token.text.endsWith("Error") && m_script[i + 1].is("("))
            errorOptions(i);
    }

    void staticCall(size_t i, const std::vector<size_t> &arguments)
    {
        const auto is = [&](const char *object, const char *method) {
            return m_script[i].is(object) && m_script[i + 2].is(method);
        };
        const size_t count = arguments.size();
        if (is("SMTPConnectionFactory", "createSMTPConnection") && count > 0) {
            lacks(i, "createSMTPConnection() with arguments", "Use new SMTPConnection()", {});
        } else if (is("SerializerFactory", "getSerializer") && count == 2) {
            lacks(i, "getSerializer() with two arguments", "Pass null as the third", {});
        }
    }

    void errorOptions(size_t i)
    {
        const std::vector<size_t> arguments = m_script.items(i + 1);
        if (m_script[i].isOneOf("Error RangeError SyntaxError TypeError") && arguments.size() == 2
            && m_script[arguments[1]].is("{") && m_script[arguments[1] + 1].is("cause"))
            m_report.add(i, u"OIE ignores the cause of an error. Assign it to error.cause."_s);
    }

    static constexpr qsizetype maxNameSize = 32;
    const ScriptTokens &m_script;
    Report &m_report;
};

} // namespace

void checkLibrary(const ScriptTokens &script, Report &report)
{
    LibraryCheck(script, report).check();
}

} // namespace millrace::portability
