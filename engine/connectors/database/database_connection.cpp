// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/connectors/database/database_connection.h"

#include "engine/base/literals.h"
#include "engine/connectors/tls_properties.h"
#include "engine/db/jdbc_url.h"
#include "engine/script/database/sql_script_databases.h"

namespace millrace {

namespace {

// A failed statement cannot be repeated safely, so an idle connection is tested first. After a long
// time it is replaced, because the test would hang if a firewall has dropped it.
constexpr std::chrono::milliseconds idleTimeUntilCheck{500};
constexpr std::chrono::milliseconds idleTimeUntilStale = std::chrono::minutes(5);

Error tlsNotSupported()
{
    return {ErrorCode::Invalid,
            u"The TLS settings apply only to PostgreSQL, MySQL and MariaDB. For other "
            "servers, request encryption in the URL."_s};
}

// The drivers do their own handshake, so the settings become connection properties.
Result<void> addTlsProperties(ScriptDatabases::Address &address, JdbcUrl::Driver driver,
                              const TlsConfig &tls)
{
    const bool isPostgres = driver == JdbcUrl::Driver::PostgreSql;
    if (!isPostgres && driver != JdbcUrl::Driver::MySql)
        return tlsNotSupported();
    if (tls.checksRevocation() || tls.subjectMatch != SubjectMatch::Any
        || !tls.cipherSuites.isEmpty())
        return Error{ErrorCode::Invalid,
                     u"Database drivers cannot check revocation or subjects, or choose ciphers"_s};
    if (tls.verifiesPeer && tls.allowsExpired)
        return Error{ErrorCode::Invalid, u"Database drivers cannot allow expired certificates"_s};
    if (tls.verifiesPeer && !tls.verifiesHostName && !isPostgres)
        return Error{ErrorCode::Invalid, u"The MySQL driver always verifies the host name"_s};

    const auto name = [](TlsVersion version) {
        return version == TlsVersion::V1_2 ? u"TLSv1.2"_s : u"TLSv1.3"_s;
    };
    if (isPostgres) {
        const QString verified = tls.verifiesHostName ? u"verify-full"_s : u"verify-ca"_s;
        address.properties = {{u"sslmode"_s, tls.verifiesPeer ? verified : u"require"_s},
                              {u"gssEncMode"_s, u"disable"_s},
                              {u"ssl_min_protocol_version"_s, name(tls.minimumVersion)},
                              {u"ssl_max_protocol_version"_s, name(tls.maximumVersion)}};
    } else {
        address.properties = {
            {u"sslMode"_s, tls.verifiesPeer ? u"VERIFY_IDENTITY"_s : u"REQUIRED"_s},
            {u"enabledTLSProtocols"_s,
             u"%1,%2"_s.arg(name(tls.minimumVersion), name(tls.maximumVersion))}};
    }
    if (tls.verifiesPeer)
        address.files.emplace_back(isPostgres ? u"sslrootcert"_s : u"serverSslCert"_s,
                                   trustedCertificatesOf(tls));
    if (!tls.identity.privateKey.isEmpty()) {
        address.files.emplace_back(u"sslcert"_s, tls.identity.certificates);
        address.files.emplace_back(u"sslkey"_s, tls.identity.privateKey);
    }
    return {};
}

Result<void> secureAddress(ScriptDatabases::Address &address, const ConnectorContext &context)
{
    address.fileFilter = [check = context.limits().checkPath](const QByteArray &path) {
        return check(path).ok();
    };
    address.access.setPathMap(context.limits().pathMap());
    address.requiresCommit = true;
    address.maxResultBytes = size_t(context.limits().maxFrameBytes);
    address.access.setGate(context.limits().gate);
    if (context.limits().gate.isIsolated()) { // A redirection replaces the URL and its security.
        address.jvm = context.jvm();
        return {};
    }

    ASSIGN_OR_RETURN(const SharedTls tls, loadTls(context, TlsRole::Client));
    if (!tls) // Only the built-in drivers are known to honor the TLS settings.
        address.jvm = context.jvm();
    if (context.jvm() && JdbcUrl::needsJdbcDriver(address.url))
        return tls ? Result<void>(tlsNotSupported()) : Result<void>();

    ASSIGN_OR_RETURN(const JdbcUrl url, JdbcUrl::parse(address.url, address.driver));
    // Without a password, libpq would offer that of the workspace's database from PGPASSWORD.
    if (url.driver == JdbcUrl::Driver::PostgreSql && url.password.isEmpty()
        && address.password.isEmpty())
        address.password = u"none"_s;
    if (url.property("sslkey").contains(u':')) // libpq would load an OpenSSL engine.
        return Error{ErrorCode::Invalid, u"The connection property \"sslkey\" must name a file"_s};
    return tls ? addTlsProperties(address, url.driver, tls->config()) : Result<void>();
}

} // namespace

Result<ScriptDatabase *> DatabaseConnection::open(const PropertyTree &properties,
                                                  const std::stop_token &stop)
{
    if (stop.stop_requested())
        return Error{ErrorCode::Stopped, u"The channel was stopped"_s};

    m_stop = stop;
    ScriptDatabases::Address address{properties.trimmed("driver"),
                                     properties.trimmed("url"),
                                     properties.string("username"),
                                     properties.string("password"),
                                     {}};
    if (address.url.isEmpty())
        return Error{ErrorCode::Invalid, u"The URL is empty"_s};

    if (address.url != m_address.url || address.user != m_address.user
        || address.password != m_address.password || !isAlive()) {
        close();
        m_address = address;
        RETURN_IF_ERROR(secureAddress(address, m_context));
        auto database = SqlScriptDatabases().connect(address,
                                                     [this] { return m_stop.stop_requested(); });
        if (!database)
            return database.error();
        m_database = std::move(*database);
    }

    m_untilCheck.setRemainingTime(idleTimeUntilCheck);
    m_untilStale.setRemainingTime(idleTimeUntilStale);
    return m_database.get();
}

Result<int> DatabaseConnection::update(const PropertyTree &properties, const QByteArray &statement,
                                       const ValueList &parameters, const std::stop_token &stop)
{
    m_updateFailure = SendResult::NotSent;
    if (statement.trimmed().isEmpty()) // PostgreSQL would report success.
        return Error{ErrorCode::Invalid, u"The SQL statement is empty"_s};
    ASSIGN_OR_RETURN(ScriptDatabase *const database, open(properties, stop));
    const Result<int> count = database->update(
        QString::fromUtf8(statement.constData(), statement.size()), parameters);
    if (count)
        return count;
    const bool isRejected = count.error().code == ErrorCode::Invalid
        || count.error().code == ErrorCode::Conflict;
    m_updateFailure = isRejected ? SendResult::Refused : SendResult::MayHaveArrived;
    close(); // It may be broken, or inside a failed transaction.
    return count;
}

bool DatabaseConnection::isAlive()
{
    if (!m_database || m_untilStale.hasExpired())
        return false;
    if (!m_untilCheck.hasExpired())
        return true;
    const bool isOracle = m_address.url.startsWith("jdbc:oracle:"_L1);
    const Result<int> answer = m_database->update(
        isOracle ? u"SELECT 1 FROM DUAL"_s : u"SELECT 1"_s, {});
    // No query suits every database. Through JDBC, only a working connection rejects one.
    return answer
        || (answer.error().code == ErrorCode::Invalid && JdbcUrl::needsJdbcDriver(m_address.url));
}

} // namespace millrace
