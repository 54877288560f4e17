// SPDX-License-Identifier: GPL-3.0-or-later
// The tables are the difference between the properties that both engines enumerate.
#include "engine/base/literals.h"
#include "engine/script/portability/checks.h"
#include "engine/script/portability/value_types.h"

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
    {nullptr, "FinalizationRegistry WeakRef", "Use an ordinary reference"},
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

struct MissingMember
{
    ValueType type; // Unknown matches any object, for names that no common Java class has.
    const char *owner;
    const char *names;
    const char *advice;
};

constexpr MissingMember missingMembers[] = {
    {ValueType::String, "JavaScript strings", "replaceAll", "Use replace() with /…/g"},
    {ValueType::String, "strings", "at", "Use charAt()"},
    {ValueType::Unknown, "strings", "matchAll", "Call exec() in a loop"},
    {ValueType::Unknown, "strings", "isWellFormed toWellFormed", "Use a regular expression"},
    {ValueType::Array, "arrays", "at with", "Use an index"},
    {ValueType::Array, "arrays", "flatMap", "Use map() and [].concat.apply([], array)"},
    {ValueType::Unknown, "arrays", "flat", "Write [].concat.apply([], array)"},
    {ValueType::Unknown, "arrays", "findLast findLastIndex", "Search in a loop"},
    {ValueType::Unknown, "arrays", "toReversed toSorted toSpliced", "Change a copy from slice()"},
    {ValueType::TypedArray, "typed arrays",
     "at copyWithin entries every fill filter find findIndex forEach includes indexOf join keys "
     "lastIndexOf map reduce reduceRight reverse slice some sort values with",
     "Use Array.from() first"},
    {ValueType::RegExp, "regular expressions", "dotAll flags hasIndices sticky unicode",
     "Use global, ignoreCase and multiline"},
    {ValueType::JavaCollection, "Java collections",
     "at concat every fill filter find findIndex flatMap includes join map reduce reduceRight "
     "reverse shift slice some splice unshift",
     "Use Array.from(list.toArray()) first"},
    {ValueType::GlobalMap, "the global maps",
     "containsValue entrySet getOrDefault isEmpty keySet size values",
     "Keep a java.util.HashMap in the map instead"},
    {ValueType::GlobalMap, "the global maps", "putIfAbsent", "Use containsKey() and put()"},
    {ValueType::ConnectorMessage, "connectorMessage",
     "chainId errorCode getChainId getErrorCode getOrderId getSent orderId sent", "Remove it"},
};

class LibraryCheck
{
public:
    LibraryCheck(const ParsedScript &script, Environment &environment, Report &report)
        : m_script(script), m_types(script, environment.variables), m_report(report)
    {}

    void check()
    {
        for (size_t i = 1; i < m_script.end(); ++i) {
            m_types.moveTo(i);
            const ScriptToken &token = m_script[i];
            if (token.isName() || token.isString())
                noteDefinition(i);
            if (token.isName() && token.isPrimary)
                name(i);
            else if (token.is("dynamiclookup") && m_script.isMember(i)) // Its Java package.
                lacks(i, "LookupHelper", lookupAdvice, {});
            else if (token.is("of") && m_script.opensForHead(token.parent))
                forOf(i);
            else if (token.isString() && token.content().startsWith("jdbc:odbc:"))
                m_report.add(i, u"OIE has no ODBC driver. Use the database's JDBC URL."_s);
            if (token.is("new") || (token.isPrimary && !m_script[i - 1].is("new")))
                m_types.visitMembers(i, [this](ValueType type, size_t at) { member(type, at); });
        }
        m_types.moveTo(m_script.end());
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
        const QByteArray name = (token.isString() ? token.content() : token.text).toByteArray();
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
        if (const size_t value = m_types.storedValue(i);
            value != 0 && m_types.variableAt(i).type == ValueType::JsonOutput)
            jsonValue(value);
    }

    void staticCall(size_t i, const std::vector<size_t> &arguments)
    {
        const auto is = [&](const char *object, const char *method) {
            return m_script[i].is(object) && m_script[i + 2].is(method);
        };
        const size_t count = arguments.size();
        if (is("JSON", "stringify") && count > 0
            && (count == 1 || m_script[arguments[1]].isOneOf("null undefined"))) {
            jsonValue(arguments[0]);
        } else if (is("SMTPConnectionFactory", "createSMTPConnection") && count > 0) {
            lacks(i, "createSMTPConnection() with arguments", "Use new SMTPConnection()", {});
        } else if (is("SerializerFactory", "getSerializer") && count == 2) {
            lacks(i, "getSerializer() with two arguments", "Pass null as the third", {});
        } else if (is("replacer", "replaceValues") && count == 2
                   && m_script[arguments[1]].isOneOf("connectorMessage message")
                   && m_script[arguments[1] + 1].is(")")) {
            lacks(i, "replaceValues() for a script's message objects", "Pass a map", {});
        }
    }

    void errorOptions(size_t i)
    {
        const std::vector<size_t> arguments = m_script.items(i + 1);
        if (m_script[i].isOneOf("Error RangeError SyntaxError TypeError") && arguments.size() == 2
            && m_script[arguments[1]].is("{") && m_script[arguments[1] + 1].is("cause"))
            m_report.add(i, u"OIE ignores the cause of an error. Assign it to error.cause."_s);
    }

    void jsonValue(size_t i)
    {
        if (m_types.hasJsonGap(i)) {
            m_report.add(i,
                         u"OIE leaves XML and Java maps out of JSON, or fails. Call toString() on "
                         "XML, and copy a map into an object."_s);
        }
    }

    void forOf(size_t i)
    {
        const ValueType type = m_types.typeOf(i + 1);
        if (type == ValueType::Xml)
            m_report.add(i, u"OIE cannot iterate XML with for…of. Write for each (… in …)."_s);
        else if (type == ValueType::JavaCollection)
            m_report.add(i, u"OIE cannot iterate a Java collection with for…of. Add toArray()."_s);
    }

    // Java's methods of these names take strings, so the argument shows the object's type.
    ValueType typeFromArgument(size_t i) const
    {
        const ScriptToken &argument = m_script[i + (m_script[i + 2].is("-") ? 3 : 2)];
        if (m_script[i].is("replaceAll") && m_types.typeOf(i + 2) == ValueType::RegExp)
            return ValueType::String;
        return m_script[i].is("at") && argument.kind == e4x::TokenKind::Number ? ValueType::Array
                                                                               : ValueType::Unknown;
    }

    void member(ValueType type, size_t i)
    {
        const bool isCall = m_script[i + 1].is("(");
        if (type == ValueType::MapValue && isCall && m_script[i].is("replace")
            && m_types.typeOf(i + 2) == ValueType::RegExp) {
            m_report.add(i,
                         u"In OIE, text from a map is a Java string, whose replace() takes no "
                         "regular expression. Convert it with String() first."_s);
        }
        if ((type == ValueType::Unknown || type == ValueType::MapValue) && isCall)
            type = typeFromArgument(i);
        for (const MissingMember &row : missingMembers) {
            const bool applies = row.type == ValueType::Unknown ? isCall : row.type == type;
            if (!applies || !m_script[i].isOneOf(row.names))
                continue;
            const QByteArray name = m_script[i].text.toByteArray();
            const bool canBeDefined = row.type == ValueType::Unknown || type == ValueType::String
                || type == ValueType::Array;
            lacks(i, name + (isCall ? "()" : "") + " for " + row.owner, row.advice,
                  canBeDefined ? name : QByteArray());
        }
    }

    static constexpr qsizetype maxNameSize = 32;
    const ParsedScript &m_script;
    ValueTypes m_types;
    Report &m_report;
};

} // namespace

void checkLibrary(const ParsedScript &script, Environment &environment, Report &report)
{
    LibraryCheck(script, environment, report).check();
}

} // namespace millrace::portability
