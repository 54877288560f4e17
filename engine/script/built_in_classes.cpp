// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/built_in_classes.h"

#include "engine/base/jvm/java_members.h"
#include "engine/base/literals.h"
#include "engine/script/realm/runtime_code.h"
#include "engine/script/script_pool.h"
#include "engine/script/script_reference.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

namespace millrace {

namespace {

std::unique_ptr<ScriptPool> createIsolatedPool()
{
    ScriptLimits limits;
    for (const AccessKind kind : {AccessKind::Files, AccessKind::Network, AccessKind::Processes})
        limits.access.deny(kind);
    return ScriptPool::create(u"Java classes"_s, limits, {});
}

// Returns nullopt if the script fails.
std::optional<QByteArray> resultOf(ScriptPool &pool, const QString &source)
{
    const auto script = pool.compileScript(u"Java classes"_s, source);
    if (!script)
        return std::nullopt;
    ScriptContext context;
    const auto outcome = pool.runReader(*script, context);
    return outcome.failure ? std::nullopt : std::optional(outcome.value->front().content);
}

// What inventory() in classes.js returns.
const QJsonObject &inventory()
{
    static const QJsonObject all =
        QJsonDocument::fromJson(
            resultOf(*createIsolatedPool(), u"return Packages[Symbol.for('inventory')]();"_s)
                .value_or(QByteArray()))
            .object();
    return all;
}

QJsonObject membersOfBuiltIn(const QString &className, QLatin1String kind)
{
    const QJsonValue named = inventory()[className];
    return (named.isObject() ? named : inventory()[u""]["unnamed"_L1][className])[kind].toObject();
}

} // namespace

bool isBuiltInJavaClass(const QString &name)
{
    return std::ranges::binary_search(javaClassNames(), name) || inventory().contains(name)
        || membersOfBuiltIn(name.section(u'.', 0, -2), "statics"_L1)
               .contains(name.section(u'.', -1));
}

bool isBuiltInJavaMethod(const QString &className, const QString &method, int arguments)
{
    const auto isIn = [&](const QJsonObject &members) {
        return (members[method].toInt() >> std::min(arguments, 30) & 1) != 0;
    };
    const QJsonObject statics = membersOfBuiltIn(className, "statics"_L1);
    if (method == "new"_L1) // Only the static methods of a thread are built in.
        return isIn(statics) && className != "java.lang.Thread"_L1;
    if (statics.contains(method) && (isIn(statics) || method != "toString"_L1))
        return isIn(statics) || isIn(membersOfBuiltIn(className, "methods"_L1));
    bool hasPrototype = false;
    for (const QString &each : QStringList(className) + javaSubclasses(className)) {
        const QJsonObject methods = membersOfBuiltIn(each, "methods"_L1);
        if (isIn(methods))
            return true;
        hasPrototype |= !methods.isEmpty();
    }
    // Objects such as iterators are written as literals, which only the source shows.
    return !hasPrototype && runtimeMentions(method);
}

bool isMissingApiMethod(const QString &className, const QString &method)
{
    const QJsonValue methods = inventory()[u""]["partial"_L1][className];
    return methods.isArray() && !methods.toArray().contains(method) && method != u"toString";
}

bool isScriptMethod(const QString &name)
{
    return std::ranges::find(scriptMembers(), name, &ScriptMember::name) != scriptMembers().end()
        || membersOfBuiltIn({}, "methods"_L1).contains(name);
}

BuiltInTrial::BuiltInTrial() = default;
BuiltInTrial::~BuiltInTrial() = default;

BuiltInTrial::Outcome BuiltInTrial::call(const QString &className, const QString &method,
                                         const QString &literals)
{
    if (!m_pool)
        m_pool = createIsolatedPool();
    const QString function = method == "new"_L1 ? className : className + u'.' + method;
    // What is not supported fails the script although it is caught.
    const std::optional<QByteArray> result = resultOf(
        *m_pool,
        u"try { Packages.%1(%2); } catch (e) { return 'threw'; } return 'returned';"_s.arg(
            function, literals));
    return !result ? Outcome::Unsupported : *result == "threw" ? Outcome::Threw : Outcome::Returned;
}

} // namespace millrace
