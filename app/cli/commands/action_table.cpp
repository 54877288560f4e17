// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/commands/action_table.h"

#include <algorithm>

namespace millrace::commands {

ActionArguments::ActionArguments(QStringList arguments, QByteArray content)
    : input(std::move(content)), m_arguments(std::move(arguments))
{}

qint64 ActionArguments::number()
{
    return toNumber(text());
}

qint64 ActionArguments::toNumber(const QString &given)
{
    bool ok = false;
    const qint64 value = given.toLongLong(&ok);
    if (!ok || value < 0)
        refuse(u"a number"_s, given);
    return value;
}

int ActionArguments::choice(const QStringList &names)
{
    const QString given = text();
    if (!names.contains(given))
        refuse(names.join(u" or "_s), given);
    return int(std::max<qsizetype>(0, names.indexOf(given)));
}

QMap<QString, QString> ActionArguments::assignments()
{
    QMap<QString, QString> values;
    while (hasMore()) {
        const QString given = text();
        if (!given.contains(u'='))
            refuse(u"NAME=VALUE"_s, given);
        values.insert(given.section(u'=', 0, 0), given.section(u'=', 1));
    }
    return values;
}

void ActionArguments::refuse(const QString &expected, const QString &given)
{
    fail({ErrorCode::Invalid, u"expected %1, not \"%2\""_s.arg(expected, given)});
}

} // namespace millrace::commands
