// SPDX-License-Identifier: GPL-3.0-or-later
// java_members.txt has two kinds of lines, whose fields are separated by tabs and hold words:
//
//     PACKAGE  CLASS...
//     CLASS    PARENT...  MEMBER...
//
// A member is `[*]NAME[/PARAMETERS[+]][:TYPE]`, where * means static and + variable arguments.
#include "engine/base/jvm/java_members.h"

#include "engine/base/jvm/java_members_text.h"
#include "engine/base/literals.h"

#include <QHash>
#include <QMap>

namespace millrace {

namespace {

using MembersByName = QMultiHash<QString, JavaMember>;

struct DescribedClass
{
    QStringList parents;
    MembersByName members;
    QStringList ancestors = {};
    QStringList subclasses = {};
};

struct MemberTable
{
    QHash<QString, QString> packages; // The classes, each between spaces.
    QMap<QString, DescribedClass> classes;
};

MembersByName parseMembers(QStringView text)
{
    MembersByName members;
    for (QStringView word : text.split(u' ', Qt::SkipEmptyParts)) {
        const auto cutAt = [&word](QChar mark) -> std::optional<QStringView> {
            const qsizetype at = word.indexOf(mark);
            if (at < 0)
                return std::nullopt;
            return std::exchange(word, word.first(at)).sliced(at + 1);
        };
        JavaMember member;
        member.type = cutAt(u':').value_or(QStringView()).toString();
        member.isVariadic = cutAt(u'+').has_value();
        if (const auto count = cutAt(u'/'))
            member.parameters = count->toInt();
        member.isStatic = word.startsWith(u'*');
        members.insert(word.sliced(member.isStatic).toString(), member);
    }
    return members;
}

MemberTable parseMemberTable()
{
    MemberTable table;
    const QString text = QString::fromLatin1(javaMembersText, sizeof javaMembersText - 1);
    for (const QStringView line : QStringView(text).split(u'\n')) {
        const QList<QStringView> fields = line.split(u'\t');
        if (fields.size() == 2) {
            table.packages.insert(fields[0].toString(), u" %1 "_s.arg(fields[1]));
        } else if (fields.size() == 3) {
            table.classes.insert(
                fields[0].toString(),
                {fields[1].toString().split(u' ', Qt::SkipEmptyParts), parseMembers(fields[2])});
        }
    }

    for (const QString &name : table.classes.keys()) {
        QStringList ancestors = table.classes[name].parents;
        for (qsizetype i = 0; i < ancestors.size(); ++i)
            ancestors += table.classes[ancestors[i]].parents;
        ancestors.removeDuplicates();
        for (const QString &ancestor : std::as_const(ancestors))
            table.classes[ancestor].subclasses << name;
        table.classes[name].ancestors = ancestors;
    }
    return table;
}

const MemberTable &memberTable()
{
    static const MemberTable table = parseMemberTable();
    return table;
}

} // namespace

bool isInJava17(const QString &className)
{
    return memberTable()
        .packages.value(className.section(u'.', 0, -2))
        .contains(u" %1 "_s.arg(className.section(u'.', -1)));
}

bool isDescribedJavaClass(const QString &className)
{
    return memberTable().classes.contains(className);
}

std::vector<JavaMember> javaMembers(const QString &className, const QString &name)
{
    const QMap<QString, DescribedClass> &classes = memberTable().classes;
    std::vector<JavaMember> found;
    const auto add = [&](const DescribedClass &each) {
        const auto [first, last] = each.members.equal_range(name);
        found.insert(found.end(), first, last);
    };
    const auto described = classes.find(className);
    if (described == classes.end()) {
        std::for_each(classes.begin(), classes.end(), add);
        std::erase_if(found,
                      [](const JavaMember &each) { return each.isStatic || !each.parameters; });
        return found;
    }
    add(*described);
    if (name != "new"_L1) {
        for (const QString &ancestor : described->ancestors)
            add(*classes.find(ancestor));
    }
    return found;
}

QStringList javaSubclasses(const QString &className)
{
    const auto described = memberTable().classes.find(className);
    return described == memberTable().classes.end() ? QStringList() : described->subclasses;
}

} // namespace millrace
