// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/workspace_files/type_definitions.h"

#include "engine/base/literals.h"
#include "engine/script/script_reference.h"

#include <QMap>

namespace millrace {

namespace {

// The reference lists the common members and the longest overload, so the types allow more.
const QString otherMembers = u"    [name: string]: any;\n"_s;

QString typedParameters(const QString &signature)
{
    static const QStringList reserved{u"class"_s, u"default"_s, u"function"_s, u"interface"_s,
                                      u"package"_s};
    QStringList parameters;
    for (const QString &each : signature.sliced(1).chopped(1).split(u", "_s, Qt::SkipEmptyParts)) {
        const QString name = each.section(u' ', 0, 0);
        parameters << name + (reserved.contains(name) ? u"_?: any"_s : u"?: any"_s);
    }
    parameters << u"...more: any[]"_s;
    return u'(' + parameters.join(u", "_s) + u')';
}

QString documentationComment(QString text)
{
    return u"/** %1 */\n"_s.arg(text.replace(u"*/"_s, u"* /"_s));
}

QString memberDeclaration(const QString &name, const QString &signature, const QString &text)
{
    return u"    %1    %2%3: any;\n"_s.arg(documentationComment(text), name,
                                           signature.isEmpty() ? QString()
                                                               : typedParameters(signature));
}

} // namespace

QByteArray typeDefinitions()
{
    QMap<QString, QString> types; // The members of each type that a variable has.
    QMap<QString, QString> members; // The members of each global name.
    QMap<QString, std::vector<ScriptName>> globals; // A name can differ between kinds of script.
    for (const ScriptName &name : scriptNames()) {
        if (name.name.contains(u'.')) {
            members[name.name.section(u'.', 0, 0)] += memberDeclaration(name.name.section(u'.', 1),
                                                                        name.signature, name.text);
            continue;
        }
        globals[name.name].push_back(name);
        if (!name.type.isEmpty() && name.type != u"String")
            types.insert(name.type, {});
    }
    for (const ScriptMember &member : scriptMembers()) {
        if (types.contains(member.type))
            types[member.type] += memberDeclaration(member.name, member.signature, member.text);
    }

    QString text = u"// Written by Millrace for completion in other editors. Do not edit.\n"_s;
    for (auto type = types.begin(); type != types.end(); ++type)
        text += u"\ninterface Millrace%1 {\n%2%3}\n"_s.arg(type.key(), type.value(), otherMembers);
    for (const std::vector<ScriptName> &meanings : std::as_const(globals)) {
        const ScriptName &name = meanings.front();
        QStringList known;
        QStringList descriptions;
        for (const ScriptName &meaning : meanings) {
            descriptions << meaning.text;
            if (!meaning.type.isEmpty())
                known << (types.contains(meaning.type) ? u"Millrace"_s + meaning.type
                                                       : u"string"_s);
        }
        known.removeDuplicates();
        descriptions.removeDuplicates();
        QString body = members.value(name.name);
        if (!name.signature.isEmpty()) {
            body.prepend(u"    %1: any;\n"_s.arg(typedParameters(name.signature)));
            if (name.name.front().isUpper())
                body.prepend(u"    new %1: any;\n"_s.arg(typedParameters(name.signature)));
        }
        if (!body.isEmpty())
            known << u"{\n%1%2}"_s.arg(body, otherMembers);
        text += u"\n%1declare var %2: %3;\n"_s.arg(
            documentationComment(descriptions.join(u" Or: "_s)), name.name,
            known.isEmpty() ? u"any"_s : known.join(u" & "_s));
    }
    return text.toUtf8();
}

} // namespace millrace
