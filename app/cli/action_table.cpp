// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/action_table.h"

#include <algorithm>

namespace millrace {

ActionArguments::ActionArguments(const QJsonObject &request)
    : input(QByteArray::fromBase64(request.value(u"content"_s).toString().toLatin1())),
      m_arguments(of(request).mid(1))
{}

QStringList ActionArguments::of(const QJsonObject &request)
{
    return request.value(u"arguments"_s).toVariant().toStringList();
}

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

} // namespace millrace
