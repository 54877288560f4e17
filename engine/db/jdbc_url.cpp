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
    {"ssl_min_protocol_version", "TLSv1\\.[23]", "ssl_min_protocol_version"},
    {"ssl_max_protocol_version", "TLSv1\\.[23]", "ssl_max_protocol_version"},
    {"channelBinding", "disable|prefer|require", "channel_binding"},
    {"gssEncMode", "disable|prefer|require", "gssencmode"},
    {"targetServerType", "any|primary", "target_session_attrs"},
    {"PGPORT", "\\d{1,5}(,\\d{1,5})*", "port"}, // One for each host.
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
    {"escapeSyntaxCallMode", "select|call|callIfNoReturn"},
    // The Java driver ignores these, which users copy from URLs for MySQL.
    {"characterEncoding", anyJdbcText},
    {"charSet", anyJdbcText},
    {"useUnicode", anyJdbcText},
    {"autoReconnect", anyJdbcText},
    {"serverTimezone", anyJdbcText},
    // Text parameters are always sent without a type.
    {"stringtype", "unspecified|varchar"},
    // These affect only the speed of the Java driver.
    {"prepareThreshold", "-?\\d+"},
    {"defaultRowFetchSize", "\\d+"},
    {"reWriteBatchedInserts", "true|false"},
    {"preparedStatementCacheQueries", "\\d+"},
    {"preparedStatementCacheSizeMiB", "\\d+"},
    {"binaryTransfer", "true|false"},
    {"preferQueryMode", "simple|extended|extendedForPrepared|extendedCacheEverything"},
    {"assumeMinServerVersion", anyJdbcText},
    {"hostRecheckSeconds", "\\d+"},
    {"loadBalanceHosts", "true|false"},
    {"cancelSignalTimeout", "\\d+"},
    {"loggerLevel", anyJdbcText},
    {"logUnclosedConnections", "true|false"},
};

constexpr JdbcProperty sqliteProperties[] = {{"busy_timeout", "\\d{1,9}"}, {"mode", "ro|rwc"}};

constexpr JdbcProperty mySqlProperties[] = {
    {"sslMode", "(?i)disabled?|preferred|required|trust|verify[_-](ca|identity|full)"},
    {"useSSL", "true|false"},
    {"requireSSL", "true|false"},
    {"verifyServerCertificate", "true|false"},
    {"enabledTLSProtocols", "TLSv1\\.[23](,TLSv1\\.[23])?"},
    {"serverSslCert", anyJdbcText},
    {"sslcert", anyJdbcText},
    {"sslkey", anyJdbcText},
    {"connectTimeout", "\\d{1,9}"},
    {"socketTimeout", "\\d{1,9}"},
    {"allowMultiQueries", "true|false"},
    {"serverTimezone", anyJdbcText},
    {"connectionTimeZone", anyJdbcText},
    {"tinyInt1isBit", "true|false"},
    {"yearIsDateType", "true|false"},
    {"treatMysqlDatetimeAsTimestamp", "true|false"},
    {"zeroDateTimeBehavior", "convertToNull|CONVERT_TO_NULL"},
    // These values describe what always happens.
    {"useOldAliasMetadataBehavior", "true|false"}, // Columns are known by their labels.
    // The server converts between its character sets and UTF-8, which has all their characters.
    {"useUnicode", "true|yes|false|no"},
    {"characterEncoding", "[\\w-]+"},
    {"characterSetResults", "[\\w-]+"},
    {"allowPublicKeyRetrieval", "true"},
    {"allowLoadLocalInfile", "false"},
    {"jdbcCompliantTruncation", "true"},
    {"tcpKeepAlive", "true"},
    {"autoReconnect", "true|false"}, // Connectors always reconnect.
    {"autoReconnectForPools", "true|false"},
    {"maxReconnects", "\\d+"},
    {"initialTimeout", "\\d+"},
    {"failOverReadOnly", "true|false"}, // There is only one host.
    // MySQL's driver has ignored these since version 8.
    {"useLegacyDatetimeCode", "true|false"},
    {"useJDBCCompliantTimezoneShift", "true|false"},
    {"useTimezone", "true|false"},
    // These concern metadata, which is not read.
    {"noAccessToProcedureBodies", "true|false"},
    {"useInformationSchema", "true|false"},
    {"nullCatalogMeansCurrent", "true|false"},
    {"nullNamePatternMatchesAll", "true|false"},
    // These affect only the speed of the Java driver.
    {"cachePrepStmts", "true|false"},
    {"prepStmtCacheSize", "\\d+"},
    {"prepStmtCacheSqlLimit", "\\d+"},
    {"cacheCallableStmts", "true|false"},
    {"cacheResultSetMetadata", "true|false"},
    {"cacheServerConfiguration", "true|false"},
    {"useLocalSessionState", "true|false"},
    {"elideSetAutoCommits", "true|false"},
    {"maintainTimeStats", "true|false"},
    {"useCompression", "true|false"},
    {"defaultFetchSize", "\\d+"},
    {"tcpNoDelay", "true|false"},
    {"useServerPrepStmts", "true|false"},
    {"useCursorFetch", "true|false"},
    {"rewriteBatchedStatements", "true|false"},
};

// Those of Microsoft's driver and of jTDS.
constexpr JdbcProperty sqlServerProperties[] = {
    {"databaseName", anyJdbcText},
    {"database", anyJdbcText},
    {"instanceName", "[\\w$#]+"},
    {"instance", "[\\w$#]+"},
    {"portNumber", "\\d{1,5}"},
    {"applicationName", anyJdbcText},
    {"appName", anyJdbcText},
    {"applicationIntent", "ReadOnly|ReadWrite"},
    {"encrypt", "(?i)true|false|strict"},
    {"trustServerCertificate", "(?i)true|false"},
    {"hostNameInCertificate", anyJdbcText},
    {"ssl", "off|request|require|authenticate"},
    {"integratedSecurity", "(?i)false"},
    {"loginTimeout", anyJdbcNumber},
    {"queryTimeout", anyJdbcNumber},
    // These affect only the speed of the Java drivers.
    {"sendStringParametersAsUnicode", "(?i)true|false"},
    {"selectMethod", "(?i)direct|cursor"},
};

std::span<const JdbcProperty> knownJdbcProperties(JdbcUrl::Driver driver)
{
    switch (driver) {
    case JdbcUrl::Driver::Sqlite: return sqliteProperties;
    case JdbcUrl::Driver::PostgreSql: return postgresProperties;
    case JdbcUrl::Driver::MySql: return mySqlProperties;
    case JdbcUrl::Driver::SqlServer: return sqlServerProperties;
    case JdbcUrl::Driver::Oracle:
    case JdbcUrl::Driver::Odbc: break;
    }
    return {};
}

bool isJdbcName(JdbcUrl::Driver driver, const QString &text, const char *name)
{
    const bool ignoresCase = driver == JdbcUrl::Driver::SqlServer;
    return text.compare(QLatin1String(name), ignoresCase ? Qt::CaseInsensitive : Qt::CaseSensitive)
        == 0;
}

const JdbcProperty *findJdbcProperty(JdbcUrl::Driver driver, const QString &name)
{
    for (const JdbcProperty &property : knownJdbcProperties(driver)) {
        if (isJdbcName(driver, name, property.name))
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
        const JdbcProperty *property = findJdbcProperty(JdbcUrl::Driver::PostgreSql, name);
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
        RETURN_IF_ERROR(url.apply(item.section(u'=', 0, 0), value));
    }
    return url;
}

// A malformed URL may have a password anywhere, so it is not quoted.
Error malformedJdbcUrl(const char *form)
{
    return {ErrorCode::Invalid, u"The URL must have the form %1"_s.arg(QLatin1String(form))};
}

// `rest` is "//user:password@host:port/name" or "name", followed by the query.
Result<JdbcUrl> parseServerUrl(JdbcUrl::Driver driver, const QString &rest)
{
    const bool isPostgres = driver == JdbcUrl::Driver::PostgreSql;
    const QString location = rest.section(u'?', 0, 0);
    const bool hasHost = location.startsWith("//"_L1);
    const QUrl url((hasHost ? u"jdbc:%1"_s : u"jdbc://localhost/%1"_s).arg(location));
    if (!url.isValid() || (isPostgres ? url.path().size() < 2 : !hasHost)) {
        return malformedJdbcUrl(isPostgres ? "jdbc:postgresql://host:port/database"
                                           : "jdbc:mysql://host:port/database");
    }
    JdbcUrl result;
    result.driver = driver;
    result.host = url.host().isEmpty() ? u"localhost"_s : url.host();
    result.port = url.port(0);
    result.database = url.path().mid(1);
    result.user = url.userName();
    result.password = url.password();
    return withQuery(result, rest.section(u'?', 1));
}

// libpq tries the hosts of "//a:5432,b:5432/name" in turn, as the Java driver does.
Result<JdbcUrl> parsePostgresUrl(const QString &rest)
{
    static const QRegularExpression several(uR"(^//([^/?@,]+(?:,[^/?@,]+)+)(/.*)$)"_s);
    const QRegularExpressionMatch parts = several.match(rest);
    if (!parts.hasMatch())
        return parseServerUrl(JdbcUrl::Driver::PostgreSql, rest);
    JdbcUrl result;
    QStringList hosts, ports;
    for (const QString &server : parts.captured(1).split(u',')) {
        ASSIGN_OR_RETURN(
            result,
            parseServerUrl(JdbcUrl::Driver::PostgreSql, u"//"_s + server + parts.captured(2)));
        hosts << result.host;
        ports << QString::number(result.port > 0 ? result.port : 5432);
    }
    result.host = hosts.join(u',');
    result.port = 0;
    RETURN_IF_ERROR(result.apply(u"PGPORT"_s, ports.join(u',')));
    return result;
}

Result<JdbcUrl> parseSqlServerUrl(const QString &rest)
{
    static const QRegularExpression server(
        uR"(^//([\w.-]+(?:\\[\w$#]+)?)(?::(\d{1,5}))?(?:/([^;]*))?(?:[;\s]+|$))"_s);
    static const QRegularExpression item(
        uR"(\G(\w+)\s*=\s*(?:\{((?:[^}]|\}\})*)\}|([^;]*?))\s*(?:;[;\s]*|$))"_s);
    const Error malformed = malformedJdbcUrl("jdbc:sqlserver://host:port;databaseName=database");
    QRegularExpressionMatch match = server.match(rest);
    if (!match.hasMatch() || match.captured(2).toInt() > 65535)
        return malformed;

    JdbcUrl result;
    result.driver = JdbcUrl::Driver::SqlServer;
    result.host = match.captured(1);
    result.port = match.captured(2).toInt();
    result.database = match.captured(3);
    while (match.capturedEnd() < rest.size()) {
        match = item.match(rest, match.capturedEnd());
        if (!match.hasMatch())
            return malformed;
        const QString value = match.captured(2).replace(u"}}"_s, u"}"_s) + match.captured(3);
        RETURN_IF_ERROR(result.apply(match.captured(1), value));
    }
    return result;
}

Result<JdbcUrl> parseOracleUrl(const QString &rest)
{
    static const QRegularExpression form(uR"(^(?:thin|oci8?):(?:([^/@]+)/(.*))?@([^@;{}]+)$)"_s);
    static const QRegularExpression server(uR"(^(?://)?([\w.-]+):(\d{1,5})(?:/|:([\w.$#]+)$))"_s);
    const QRegularExpressionMatch parts = form.match(rest);
    if (!parts.hasMatch())
        return malformedJdbcUrl("jdbc:oracle:thin:@//host:port/service");
    JdbcUrl result;
    result.driver = JdbcUrl::Driver::Oracle;
    result.user = parts.captured(1);
    result.password = parts.captured(2);
    result.database = parts.captured(3);
    const QRegularExpressionMatch address = server.match(result.database);
    result.host = address.captured(1);
    result.port = address.captured(2).toInt();
    if (const QString sid = address.captured(3); !sid.isEmpty()) { // Only JDBC has this short form.
        result.database = u"(DESCRIPTION=(ADDRESS=(PROTOCOL=TCP)(HOST=%1)(PORT=%2))"
                          "(CONNECT_DATA=(SID=%3)))"_s.arg(result.host, address.captured(2), sid);
    }
    return result;
}

// A connection string is not accepted, because it could name any library as the driver.
Result<JdbcUrl> parseOdbcUrl(const QString &rest)
{
    static const QRegularExpression name(uR"(^[\w .-]+$)"_s);
    if (!name.match(rest).hasMatch())
        return malformedJdbcUrl("jdbc:odbc:name, with a data source from odbc.ini");
    JdbcUrl result;
    result.driver = JdbcUrl::Driver::Odbc;
    result.database = rest;
    return result;
}

} // namespace

Result<JdbcUrl> JdbcUrl::parse(const QString &url, const QString &driverClass)
{
    const QLatin1String sqlite("jdbc:sqlite:");
    const QString query = url.section(u'?', 1);
    const QString rest = url.section(u':', 2);
    if (url.startsWith("jdbc:postgresql:"_L1))
        return parsePostgresUrl(rest);
    if (url.startsWith("jdbc:mysql:"_L1))
        return parseServerUrl(Driver::MySql, rest);

    if (url.startsWith("jdbc:mariadb:"_L1)) {
        Result<JdbcUrl> result = parseServerUrl(Driver::MySql, rest);
        if (!result)
            return result;
        // MariaDB's driver differs from MySQL's in these.
        if (result->property("useSSL") == "true"_L1)
            result->properties.try_emplace(u"sslMode"_s, u"verify-full"_s);
        result->properties.try_emplace(u"treatMysqlDatetimeAsTimestamp"_s, u"true"_s);
        result->properties.erase(u"serverTimezone"_s); // It converts no value.
        return result;
    }

    if (url.startsWith("jdbc:sqlserver:"_L1))
        return parseSqlServerUrl(rest);
    if (url.startsWith("jdbc:jtds:sqlserver:"_L1))
        return parseSqlServerUrl(rest.section(u':', 1));
    if (url.startsWith("jdbc:oracle:"_L1))
        return parseOracleUrl(rest);
    if (url.startsWith("jdbc:odbc:"_L1))
        return parseOdbcUrl(rest);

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
                 u"No suitable driver for %1%2. The URL must start with jdbc: and one of "
                 "sqlite, postgresql, mysql, mariadb, sqlserver, jtds:sqlserver, oracle or "
                 "odbc. Other databases need a JDBC driver"_s.arg(scheme(url), driver)};
}

bool JdbcUrl::needsJdbcDriver(const QString &url)
{
    // A JDBC driver would ignore a misspelled security property that these refuse.
    static const QRegularExpression complete(u"^jdbc:(sqlite|postgresql|mysql|mariadb|odbc):"_s);
    static const QRegularExpression wellFormed(uR"(^jdbc:[\w.+-]+:)"_s);
    return wellFormed.match(url).hasMatch() && !complete.match(url).hasMatch() && !parse(url, {});
}

QString JdbcUrl::vendorDriver(const QString &url)
{
    if (url.startsWith(u"jdbc:jtds:sqlserver:"))
        return u"net.sourceforge.jtds.jdbc.Driver"_s;
    if (url.startsWith(u"jdbc:sqlserver:"))
        return u"com.microsoft.sqlserver.jdbc.SQLServerDriver"_s;
    if (url.startsWith(u"jdbc:oracle:"))
        return u"oracle.jdbc.driver.OracleDriver"_s;
    return {};
}

QString JdbcUrl::scheme(const QString &url)
{
    static const QRegularExpression start(uR"(^(?:jdbc:)?[\w.+-]*)"_s);
    return start.match(url).captured();
}

Result<void> JdbcUrl::apply(const QString &name, const QString &value)
{
    if (isJdbcName(driver, name, "user") || isJdbcName(driver, name, "password")) {
        (isJdbcName(driver, name, "user") ? user : password) = value;
        return {};
    }
    // The value may be a secret, so errors do not quote it.
    const auto refuse = [&name](const QString &reason) {
        return Error{ErrorCode::Invalid, u"The connection property \"%1\" %2"_s.arg(name, reason)};
    };
    const JdbcProperty *known = findJdbcProperty(driver, name);
    if (!known)
        return refuse(u"is not supported"_s);
    const QString pattern = QString::fromLatin1(known->pattern);
    if (!QRegularExpression(QRegularExpression::anchoredPattern(pattern)).match(value).hasMatch())
        return refuse(u"has an unsupported value; it must match "_s + pattern);
    if (properties.try_emplace(QString::fromLatin1(known->name), value).first->second != value)
        return refuse(u"is given twice, with different values"_s);
    return {};
}

QString JdbcUrl::property(const char *name, const QString &defaultValue) const
{
    const auto found = properties.find(QString::fromLatin1(name));
    return found == properties.end() ? defaultValue : found->second;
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
