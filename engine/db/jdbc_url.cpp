// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/db/jdbc_url.h"

#include "engine/base/literals.h"

#include <QUrl>
#include <QUrlQuery>

namespace millrace {

namespace {

Result<JdbcUrl> parsePostgres(const QString &rest)
{
    JdbcUrl result;
    result.driver = JdbcUrl::Driver::PostgreSql;
    // Without host: jdbc:postgresql:name.
    const QUrl url(rest.startsWith(QLatin1String("//"))
                       ? QLatin1String("postgresql:") + rest
                       : QLatin1String("postgresql://localhost/") + rest);
    if (!url.isValid() || url.path().size() < 2)
        return Error{ErrorCode::Invalid,
                     u"The URL names no database: jdbc:postgresql:%1"_s.arg(rest)};
    result.host = url.host().isEmpty() ? u"localhost"_s : url.host();
    result.port = url.port(0);
    result.database = url.path().mid(1);
    for (const auto &[name, value] : QUrlQuery(url).queryItems(QUrl::FullyDecoded))
        result.apply(name, value);
    return result;
}

} // namespace

Result<JdbcUrl> JdbcUrl::parse(const QString &url, const QString &driverClass)
{
    const QLatin1String sqlite("jdbc:sqlite:");
    const QLatin1String postgres("jdbc:postgresql:");
    if (url.startsWith(postgres))
        return parsePostgres(url.mid(postgres.size()));
    if (url.startsWith(sqlite)) {
        JdbcUrl result;
        result.database = url.mid(sqlite.size()).section(QLatin1Char('?'), 0, 0);
        if (result.database.startsWith(QLatin1String("file:")))
            result.database.remove(0, 5);
        if (result.database.isEmpty())
            result.database = u":memory:"_s;
        return result;
    }
    const QString driver = driverClass.isEmpty() ? QString() : u" (driver %1)"_s.arg(driverClass);
    return Error{ErrorCode::Invalid,
                 u"No suitable driver for %1%2: this version connects to SQLite "
                 "(jdbc:sqlite:) and PostgreSQL (jdbc:postgresql:)"_s.arg(
                     url.section(QLatin1Char(':'), 0, 1), driver)};
}

void JdbcUrl::apply(const QString &name, const QString &value)
{
    if (name == QLatin1String("user"))
        user = value;
    else if (name == QLatin1String("password"))
        password = value;
}

} // namespace millrace
