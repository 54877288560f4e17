// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/template/template_java_members.h"

#include "engine/base/jvm/java_members.h"
#include "engine/base/literals.h"

namespace millrace {

namespace {

// Returns the classes that the value may have had in a script.
QStringList javaClassesOf(const TemplateValue &value)
{
    const QString name = QString::fromUtf8(value.className());
    if (value.get<TemplateDate>())
        return {name, u"java.sql.Timestamp"_s};
    if (value.list())
        return {name, u"java.util.LinkedList"_s};
    if (value.map())
        return {name, u"java.util.TreeMap"_s};
    return name.startsWith("java."_L1) ? QStringList(name) : QStringList();
}

// Of OIE's and Velocity's classes, returns the methods that are incomplete here, between spaces.
QByteArrayView incompleteMethodsOf(const QByteArray &name)
{
    if (name.endsWith(".DateTool"))
        return " get getDateFormat getValue toCalendar toLocalizedPattern ";
    if (name.endsWith(".ImmutableMessageContent"))
        return " isEncrypted ";
    if (name.endsWith(".Response"))
        return " setError setMessage setStatus setStatusMessage ";
    if (name.endsWith(".ForeachScope"))
        return " getInfo getTopmost stop ";
    return {};
}

} // namespace

bool javaHasMethod(const TemplateValue &receiver, const QByteArray &method)
{
    const auto hasMethod = [&](const QString &className) {
        return std::ranges::any_of(javaMembers(className, QString::fromUtf8(method)),
                                   [](const JavaMember &each) { return bool(each.parameters); });
    };
    return method == "hashCode" || std::ranges::any_of(javaClassesOf(receiver), hasMethod)
        || incompleteMethodsOf(receiver.className()).contains(QByteArray(' ' + method + ' '));
}

} // namespace millrace
