// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/built_in_classes.h"

#include "engine/base/literals.h"
#include "engine/script/host/runtime_code.h"
#include "engine/script/script_pool.h"

#include <QSet>

namespace millrace {

namespace {

// Some classes are registered under computed names, which only the registry knows.
QSet<QString> registeredClasses()
{
    const QString source = uR"(
        var names = [];
        '%1'.split(' ').forEach(function (path) {
            var classes = new JavaImporter(
                path.split('.').reduce(function (parent, part) { return parent[part]; }, Packages));
            Object.getOwnPropertyNames(classes).forEach(function (name) {
                names.push(path + '.' + name);
                Object.getOwnPropertyNames(classes[name]).forEach(function (member) {
                    names.push(path + '.' + name + '.' + member);
                });
            });
        });
        return names.join(' ');)"_s.arg(javaPackageNames().join(u' '));
    const auto pool = ScriptPool::create(u"Java classes"_s, {});
    const auto script = pool->compileScript(u"Java classes"_s, source);
    if (!script)
        return {};
    ScriptContext context;
    const auto outcome = pool->runReader(*script, context);
    if (outcome.failure)
        return {};
    const QStringList names = QString::fromUtf8(outcome.value->front().content).split(u' ');
    return {names.begin(), names.end()};
}

} // namespace

bool isBuiltInJavaClass(const QString &name)
{
    if (name.endsWith(".new"_L1))
        return name != "java.lang.Thread.new"_L1; // Only its static methods are built in.
    if (std::ranges::binary_search(javaClassNames(), name))
        return true;
    static const QSet<QString> registered = registeredClasses();
    return registered.contains(name);
}

} // namespace millrace
