// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/rules/type_rules.h"

#include <QHash>
#include <QRegularExpression>

namespace millrace::rules {

QStringList duplicateTypes(const std::vector<SourceFile> &files)
{
    // Comments, directives and literals are matched so that their contents are skipped.
    static const QRegularExpression tokens(
        R"re(//[^\n]* | /\*.*?\*/ | \#(?:\\\n|[^\n])*+
           | R"(?<delimiter>[^(\s"]*)\(.*?\)\k<delimiter>"
           | "(?:\\.|[^"\\\n])*+" | \b\d[\w']* | '(?:\\.|[^'\\\n])*+'
           | \bnamespace \s+ (?<namespace>[\w:]+) \s* \{
           | \b(?:class|struct|union|enum) \s+ (?:\[\[[^\]]*\]\]\s* | alignas\(\w+\)\s*)*
             (?<type>\w++(?:::\w+)*+) \s* (?:final\s*)? (?::[^;{}]*)? \{
           | [{}])re",
        QRegularExpression::DotMatchesEverythingOption
            | QRegularExpression::ExtendedPatternSyntaxOption);

    QHash<QString, QString> definitions;
    QStringList found;
    for (const SourceFile &file : files) {
        // An empty entry is a scope without external linkage: an unnamed namespace or a function.
        QStringList scopes;
        for (const QRegularExpressionMatch &match : tokens.globalMatch(file.text)) {
            const QString type = match.captured(u"type");
            const QString scope = type + match.captured(u"namespace");
            if (!scope.isEmpty() || match.capturedView() == u'{')
                scopes << scope;
            else if (match.capturedView() == u'}' && !scopes.isEmpty())
                scopes.removeLast();
            if (type.isEmpty() || scopes.contains(QString()))
                continue;
            const QString name = scopes.join("::");
            const qsizetype line = file.text.first(match.capturedStart()).count('\n') + 1;
            const QString location = file.path + ':' + QString::number(line);
            if (definitions.contains(name))
                found << location + ": " + name + " is also defined at " + definitions[name];
            else
                definitions.insert(name, location);
        }
        if (!scopes.isEmpty())
            found << file.path + ": unbalanced braces, so its types cannot be checked";
    }
    return found;
}

} // namespace millrace::rules
