// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/realm/runtime_code.h"

#include "engine/base/literals.h"
#include "engine/script/js/bytecode_compiler.h"
#include "engine/script/realm/runtime_js.h"

#include <QRegularExpression>
#include <QSet>

namespace millrace {

std::shared_ptr<RuntimeCode> RuntimeCode::shared()
{
    static const auto code = std::make_shared<RuntimeCode>();
    return code;
}

const QByteArray &RuntimeCode::compiled(const QByteArray &name, const char *source, size_t size)
{
    const std::lock_guard lock(m_mutex);
    const auto found = m_bytecode.find(name);
    if (found != m_bytecode.end())
        return found->second;
    return m_bytecode[name] = BytecodeCompiler().compile(QByteArrayView(source, qsizetype(size)),
                                                         (name + ".js").constData());
}

const QByteArray &RuntimeCode::startup()
{
    return compiled("runtime", runtimeSource, sizeof runtimeSource - 1);
}

const QByteArray &RuntimeCode::part(const QByteArray &name)
{
    static const QByteArray none;
    for (const RuntimePart &part : runtimeParts) {
        if (name == part.name)
            return compiled(name, part.source, part.size);
    }
    return none;
}

bool runtimeMentions(const QString &name)
{
    static const QSet<QString> words = [] {
        static const QRegularExpression separator(u"\\W+"_s);
        QString source = QString::fromUtf8(runtimeSource);
        for (const RuntimePart &part : runtimeParts)
            source += QString::fromUtf8(part.source, qsizetype(part.size));
        const QStringList all = source.split(separator);
        return QSet<QString>(all.begin(), all.end());
    }();
    return words.contains(name);
}

// Returns the packages that have built-in classes.
static QStringList javaPackageNames()
{
    static const QRegularExpression quotedPackage(u"'([a-z]+(?:\\.[a-z0-9]+)+)'"_s);
    QStringList packages;
    for (const RuntimePart &part : runtimeParts) {
        if (QByteArrayView(part.name) != "javaClasses")
            continue;
        const QString source = QString::fromUtf8(part.source, qsizetype(part.size));
        for (auto matches = quotedPackage.globalMatch(source); matches.hasNext();)
            packages << matches.next().captured(1);
    }
    return packages;
}

const QStringList &javaClassNames()
{
    // Each class is the key of a table, or the name of an enumeration, in the file of its package.
    static const QStringList names = [] {
        static const QRegularExpression definition(
            u"(enumeration\\(\\s*)?'((?:java|javax|org|com)(?:\\.[a-z0-9]+)+)\\.([A-"
            "Z]\\w*)'(\\s*:)?"_s);
        QStringList found;
        const QStringList packages = javaPackageNames();
        for (const RuntimePart &part : runtimeParts) {
            const QString source = QString::fromUtf8(part.source, qsizetype(part.size));
            for (auto matches = definition.globalMatch(source); matches.hasNext();) {
                const QRegularExpressionMatch match = matches.next();
                if ((match.hasCaptured(1) || match.hasCaptured(4))
                    && packages.contains(match.captured(2)))
                    found << match.captured(2) + QLatin1Char('.') + match.captured(3);
            }
        }
        found.sort();
        found.removeDuplicates();
        return found;
    }();
    return names;
}

} // namespace millrace
