// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/db/jdbc_url.h"

#include "engine/base/literals.h"

#include <QRegularExpression>
#include <QStringList>
#include <QUrl>

#include <span>

namespace millrace {

namespace {

struct JdbcProperty
{
    const char *name;
    const char *pattern; // The supported values.
    const char *keyword = nullptr; // The libpq parameter that takes the same value.
};

constexpr char anyJdbcText[] = "[^;\\x00]+"; // Qt splits connect options at semicolons.
constexpr char anyJdbcNumber[] = "\\d{1,6}";

constexpr JdbcProperty postgresProperties[] = {
    {"sslmode", "disable|allow|prefer|require|verify-ca|verify-full", "sslmode"},
    {"sslrootcert", anyJdbcText, "sslrootcert"},
    {"sslcert", anyJdbcText, "sslcert"},
    {"sslkey", anyJdbcText, "sslkey"},
    {"sslpassword", anyJdbcText, "sslpassword"},
    {"channelBinding", "disable|prefer|require", "channel_binding"},
    {"gssEncMode", "disable|prefer|require", "gssencmode"},
    {"targetServerType", "any|primary", "target_session_attrs"},
    {"ApplicationName", anyJdbcText, "application_name"},
    {"connectTimeout", anyJdbcNumber, "connect_timeout"},
    {"loginTimeout", anyJdbcNumber, "connect_timeout"},
    {"options", anyJdbcText, "options"},
    // libpqParameters() translates these.
    {"ssl", "|true|false"},
    {"sslfactory", "org\\.postgresql\\.ssl\\.(NonValidating|LibPQ)Factory"},
    {"tcpKeepAlive", "true|false"},
    {"currentSchema", "[\\w$,\"-]+"},
    {"readOnly", "true|false"},
    {"socketTimeout", anyJdbcNumber},
    // Text parameters are always sent without a type.
    {"stringtype", "unspecified"},
    // These affect only the speed of the Java driver.
    {"prepareThreshold", "-?\\d+"},
    {"defaultRowFetchSize", "\\d+"},
    {"reWriteBatchedInserts", "true|false"},
};

constexpr JdbcProperty sqliteProperties[] = {{"busy_timeout", "\\d{1,9}"}, {"mode", "ro|rwc"}};

const JdbcProperty *findJdbcProperty(std::span<const JdbcProperty> known, const QString &name)
{
    for (const JdbcProperty &property : known) {
        if (name == QLatin1String(property.name))
            return &property;
    }
    return nullptr;
}

std::map<QString, QString> libpqParameters(const std::map<QString, QString> &properties)
{
    std::map<QString, QString> parameters;
    QString serverOptions;
    bool requiresTls = false;
    bool trustsAll = false;
    for (const auto &[name, value] : properties) {
        const JdbcProperty *property = findJdbcProperty(postgresProperties, name);
        if (property && property->keyword)
            parameters[QString::fromLatin1(property->keyword)] = value;
        else if (name == "ssl"_L1)
            requiresTls = value != "false"_L1;
        else if (name == "sslfactory"_L1)
            trustsAll = value.endsWith("NonValidatingFactory"_L1);
        else if (name == "tcpKeepAlive"_L1)
            parameters[u"keepalives"_s] = value == "true"_L1 ? u"1"_s : u"0"_s;
        else if (name == "currentSchema"_L1)
            serverOptions += u" -c search_path="_s + value;
        else if (name == "readOnly"_L1)
            serverOptions += u" -c default_transaction_read_only="_s + value;
        else if (name == "socketTimeout"_L1)
            serverOptions += u" -c statement_timeout=%1s"_s.arg(value);
    }
    if (requiresTls) // As in the Java driver, an explicit sslmode takes precedence.
        parameters.try_emplace(u"sslmode"_s, trustsAll ? u"require"_s : u"verify-full"_s);
    if (!serverOptions.isEmpty())
        parameters[u"options"_s] += serverOptions;
    return parameters;
}

// QUrl is no help here: it would end the query at a '#' in a password and drop what follows.
Result<JdbcUrl> withQuery(JdbcUrl url, const QString &query)
{
    for (const QString &item : query.split(u'&', Qt::SkipEmptyParts)) {
        // This may be the rest of a password, so it is not quoted.
        if (!item.contains(u'=') && item != "ssl"_L1)
            return Error{ErrorCode::Invalid,
                         u"A connection property has no value; write & in a value as %26"_s};
        const QString value = QUrl::fromPercentEncoding(item.section(u'=', 1).toUtf8());
        if (const Result<void> applied = url.apply(item.section(u'=', 0, 0), value); !applied)
            return applied.error();
    }
    return url;
}

Result<JdbcUrl> parsePostgres(const QString &rest, const QString &query)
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
    result.user = url.userName();
    result.password = url.password();
    return withQuery(result, query);
}

} // namespace

Result<JdbcUrl> JdbcUrl::parse(const QString &url, const QString &driverClass)
{
    const QLatin1String sqlite("jdbc:sqlite:");
    const QLatin1String postgres("jdbc:postgresql:");
    const QString query = url.section(u'?', 1);
    if (url.startsWith(postgres))
        return parsePostgres(url.mid(postgres.size()).section(u'?', 0, 0), query);
    if (url.startsWith(sqlite)) {
        JdbcUrl result;
        result.database = url.mid(sqlite.size()).section(QLatin1Char('?'), 0, 0);
        if (result.database.startsWith(QLatin1String("file:")))
            result.database.remove(0, 5);
        if (result.database.isEmpty())
            result.database = u":memory:"_s;
        return withQuery(result, query);
    }
    const QString driver = driverClass.isEmpty() ? QString() : u" (driver %1)"_s.arg(driverClass);
    return Error{ErrorCode::Invalid,
                 u"No suitable driver for %1%2: this version connects to SQLite "
                 "(jdbc:sqlite:) and PostgreSQL (jdbc:postgresql:)"_s.arg(
                     url.section(QLatin1Char(':'), 0, 1), driver)};
}

Result<void> JdbcUrl::apply(const QString &name, const QString &value)
{
    if (name == "user"_L1 || name == "password"_L1) {
        (name == "user"_L1 ? user : password) = value;
        return {};
    }
    // The value may be a secret, so errors do not quote it.
    const auto refuse = [&name](const QString &reason) {
        return Error{ErrorCode::Invalid, u"The connection property \"%1\" %2"_s.arg(name, reason)};
    };
    const JdbcProperty *property = driver == Driver::Sqlite
        ? findJdbcProperty(sqliteProperties, name)
        : findJdbcProperty(postgresProperties, name);
    if (!property)
        return refuse(u"is not supported"_s);
    const QString pattern = QString::fromLatin1(property->pattern);
    if (!QRegularExpression(QRegularExpression::anchoredPattern(pattern)).match(value).hasMatch())
        return refuse(u"has an unsupported value; it must match "_s + pattern);
    if (properties.try_emplace(name, value).first->second != value)
        return refuse(u"is given twice, with different values"_s);
    return {};
}

QString JdbcUrl::connectOptions() const
{
    QStringList options;
    if (driver == Driver::Sqlite) {
        for (const auto &[name, value] : properties) {
            if (name == "busy_timeout"_L1)
                options << u"QSQLITE_BUSY_TIMEOUT="_s + value;
            else if (name == "mode"_L1 && value == "ro"_L1)
                options << u"QSQLITE_OPEN_READONLY"_s;
        }
    } else {
        for (auto [keyword, value] : libpqParameters(properties)) {
            value.replace(u"\\"_s, u"\\\\"_s).replace(u"'"_s, u"\\'"_s);
            options << u"%1='%2'"_s.arg(keyword, value);
        }
    }
    return options.join(u';');
}

} // namespace millrace
