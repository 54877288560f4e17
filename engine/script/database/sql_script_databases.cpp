// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/database/sql_script_databases.h"

#include "engine/base/jvm/java_installation.h"
#include "engine/base/literals.h"
#include "engine/base/regular_file.h"
#include "engine/db/external/jdbc_driver.h"
#include "engine/model/secrets/jdbc_paths.h"
#include "engine/model/secrets/jdbc_secrets.h"
#include "engine/model/values/decimal_value.h"
#include "engine/model/values/sql_date_value.h"
#include "engine/script/database/cancelable_database.h"

#include <QDateTime>
#include <QDir>
#include <QFile>
#include <QRegularExpression>
#include <QVariant>

#include <sys/mman.h>

#include <list>

namespace millrace {

namespace {

Error fileRefused(const QString &path)
{
    return {ErrorCode::Invalid, u"Scripts with restricted permissions may not use %1"_s.arg(path)};
}

// Keeps a sandboxed script from borrowing the engine's credentials.
Result<void> restrictCredentials(JdbcUrl &url, const ScriptAccess &access)
{
    if (!access.isSandboxed())
        return {};
    if (url.driver == JdbcUrl::Driver::Odbc) // A data source may hold a password or name a file.
        return fileRefused(u"ODBC data sources"_s);
    // Without a password, libpq would offer PGPASSWORD to any server that the script names.
    if (url.password.isEmpty() && url.driver == JdbcUrl::Driver::PostgreSql)
        url.password = u"none"_s;
    const auto key = url.properties.find(u"sslkey"_s);
    if (key != url.properties.end()
        && (key->second.contains(u':') || !access.fileFilter()(key->second.toUtf8())))
        return fileRefused(key->second); // A colon makes libpq load an OpenSSL engine.
    return {};
}

SqlLiteral::Type literalTypeOf(const SqlDateValue &date)
{
    switch (date.kind()) {
    case SqlDateValue::Kind::Date: return SqlLiteral::Type::Date;
    case SqlDateValue::Kind::Time: return SqlLiteral::Type::Time;
    case SqlDateValue::Kind::Timestamp: return SqlLiteral::Type::Timestamp;
    case SqlDateValue::Kind::LocalDateTime: break;
    }
    return SqlLiteral::Type::LocalDateTime;
}

QVariant toVariant(const Value &value)
{
    if (value.isNull())
        return {};
    if (const auto *v = value.get<DateValue>())
        return QDateTime::fromMSecsSinceEpoch(v->time);
    if (const SqlDateValue *v = SqlDateValue::in(value))
        return QVariant::fromValue(SqlLiteral{literalTypeOf(*v), v->literal()});
    if (const DecimalValue *v = DecimalValue::in(value))
        return QVariant::fromValue(SqlLiteral{SqlLiteral::Type::Decimal, v->text()});
    if (const auto *v = value.get<bool>())
        return *v;
    if (const auto *v = value.get<qint32>())
        return *v;
    if (const auto *v = value.get<qint64>())
        return *v;
    if (const auto *v = value.get<double>())
        return *v;

    // Qt SQL would bind a null array or string as NULL.
    if (const auto *v = value.get<QByteArray>())
        return v->isNull() ? QByteArray("") : *v;

    const QString text = value.toText();
    return text.isNull() ? u""_s : text;
}

Value fromVariant(const QVariant &value)
{
    if (value.isNull())
        return {};
    if (const SqlLiteral *literal = SqlLiteral::in(value)) {
        return literal->type == SqlLiteral::Type::Decimal ? DecimalValue::of(literal->text)
                                                          : SqlDateValue::of(literal->text);
    }
    switch (value.typeId()) {
    case QMetaType::Bool: return value.toBool();
    case QMetaType::Double: return value.toDouble();
    case QMetaType::QByteArray: return value.toByteArray();
    case QMetaType::Int: return value.toInt();
    case QMetaType::LongLong: return value.toLongLong();
    default: return value.toString();
    }
}

class SqlScriptDatabase final : public ScriptDatabase
{
public:
    SqlScriptDatabase(std::unique_ptr<ExternalDatabase> database,
                      const ScriptDatabases::Address &address)
        : m_database(std::move(database)), m_maxResultBytes(address.maxResultBytes),
          m_requiresCommit(address.requiresCommit)
    {}

    Result<Rows> query(const QString &statement, const ValueList &parameters) override
    {
        return collect([&](const Receiver &receiver) {
            return run(&ExternalDatabase::execute, statement, parameters, receiver);
        });
    }

    Result<Rows> scan(const QString &statement, const ValueList &parameters,
                      const RowVisitor &visit) override
    {
        Rows rows;
        const Result<int> count = run(&ExternalDatabase::execute, statement, parameters,
                                      receiverFor(rows, visit));
        return count ? Result<Rows>(rows) : Result<Rows>(count.error());
    }

    Result<Rows> listColumns() override
    {
        if (!m_database)
            return closed();
        return collect(
            [this](const Receiver &receiver) { return m_database->listColumns(receiver); });
    }

    Result<int> update(const QString &statement, const ValueList &parameters) override
    {
        return run(&ExternalDatabase::execute, statement, parameters, {});
    }

    Result<Rows> insertedKeys(const QString &statement, const ValueList &parameters) override
    {
        return collect([&](const Receiver &receiver) {
            return run(&ExternalDatabase::insert, statement, parameters, receiver);
        });
    }

    Result<void> setCommit(Commit commit) override
    {
        if (commit == m_commit)
            return {};
        const Result<void> done = take(commit == Commit::Manual ? Step::Begin : Step::Commit);
        if (done)
            m_commit = commit;
        return done;
    }
    Result<void> commit() override { return restart(Step::Commit); }
    Result<void> rollback() override { return restart(Step::Rollback); }
    void close() override { m_database.reset(); }

private:
    using Receiver = ExternalDatabase::Receiver;
    using Step = ExternalDatabase::TransactionStep;

    static Error closed() { return {ErrorCode::Io, u"The connection is closed"_s}; }

    static Receiver receiverFor(Rows &rows, const RowVisitor &visit)
    {
        return {[&rows](const QStringList &labels) {
                    rows.columns.assign(labels.begin(), labels.end());
                },
                [visit](const QVariantList &values) {
                    ValueList row;
                    row.reserve(size_t(values.size()));
                    for (const QVariant &value : values)
                        row.push_back(fromVariant(value));
                    return visit(std::move(row));
                }};
    }

    Result<int> run(decltype(&ExternalDatabase::execute) method, const QString &statement,
                    const ValueList &parameters, const Receiver &receiver)
    {
        if (!m_database)
            return closed();
        // The drivers would cut the text off there, along with any WHERE clause after it.
        if (statement.contains(QChar()))
            return Error{ErrorCode::Invalid, u"The statement contains a NUL character"_s};
        QVariantList values;
        for (const Value &parameter : parameters)
            values << toVariant(parameter);
        const Result<int> count = std::invoke(method, *m_database, statement, values, receiver);
        if (count && m_requiresCommit && m_commit == Commit::Each && m_database->isInTransaction())
            return Error{ErrorCode::Invalid, u"The statement does not commit its transaction"_s};
        return count;
    }

    Result<Rows> collect(const std::function<Result<int>(const Receiver &)> &produce) const
    {
        Rows rows;
        size_t bytes = 0;
        const Result<int> count = produce(receiverFor(rows, [&](ValueList row) -> Result<void> {
            for (const Value &value : row) {
                bytes += sizeof(Value);
                if (const auto *text = value.get<QString>())
                    bytes += size_t(text->size());
                else if (const auto *blob = value.get<QByteArray>())
                    bytes += size_t(blob->size());
                else if (value.get<std::shared_ptr<const ScriptObject>>())
                    bytes += size_t(value.memoryUse());
            }
            if (m_maxResultBytes > 0 && bytes > m_maxResultBytes)
                return Error{ErrorCode::Invalid, u"The result exceeds the script's memory limit"_s};
            rows.values.push_back(std::move(row));
            return {};
        }));
        if (!count)
            return count.error();
        return rows;
    }

    Result<void> take(Step step)
    {
        return m_database ? m_database->transaction(step) : Result<void>(closed());
    }

    // Manual commit mode always has an open transaction, so start the next one.
    Result<void> restart(Step end)
    {
        if (m_commit == Commit::Each)
            return {};
        const Result<void> ended = take(end);
        return ended ? take(Step::Begin) : ended;
    }

    std::unique_ptr<ExternalDatabase> m_database; // Null when closed.
    const size_t m_maxResultBytes;
    const bool m_requiresCommit;
    Commit m_commit = Commit::Each;
};

OpenedDatabase openBuiltIn(JdbcUrl url, const ScriptDatabases::Address &address,
                           const std::stop_token &abandoned)
{
    for (const auto &[name, value] : url.properties)
        RETURN_IF_ERROR(isJdbcFileProperty(name) ? refuseSpecialFile(value) : Result<void>());
    // The drivers read certificates and keys only by path. These files exist only in memory.
    std::list<QFile> files;
    for (const auto &[name, content] : address.files) {
        QFile &file = files.emplace_back();
        const int descriptor = ::memfd_create("certificate", MFD_CLOEXEC);
        if (descriptor < 0 || !file.open(descriptor, QIODevice::WriteOnly, QFile::AutoCloseHandle)
            || !file.setPermissions(QFile::ReadOwner) || file.write(content) != content.size()
            || !file.flush())
            return Error{ErrorCode::Io, u"The certificates could not be passed to the driver"_s};
        RETURN_IF_ERROR(url.apply(name, u"/proc/self/fd/%1"_s.arg(descriptor)));
    }
    return ExternalDatabase::open(
        url, address.fileFilter ? address.fileFilter : address.access.fileFilter(), abandoned);
}

Result<JdbcUrl> builtInUrl(const ScriptDatabases::Address &address)
{
    Result<JdbcUrl> url = JdbcUrl::parse(address.url, address.driver);
    if (!url)
        return url;
    for (const auto &[name, value] : address.properties)
        RETURN_IF_ERROR(url->apply(name, value));
    if (!address.user.isEmpty())
        url->user = address.user;
    if (!address.password.isEmpty())
        url->password = address.password;
    RETURN_IF_ERROR(restrictCredentials(*url, address.access));
    return url;
}

OpenedDatabase openJdbc(const ScriptDatabases::Address &address, const std::stop_token &abandoned)
{
    if (!address.files.empty())
        return Error{ErrorCode::Invalid, u"Certificates cannot be passed to a JDBC driver"_s};
    // OIE's placeholder for no selection is not a class name.
    JdbcTarget target{*address.jvm,
                      address.driver.contains(u' ') ? QString() : address.driver,
                      address.url,
                      address.properties,
                      {}};
    if (!address.user.isEmpty())
        target.properties.emplace_back(u"user"_s, address.user);
    if (!address.user.isEmpty() || !address.password.isEmpty())
        target.properties.emplace_back(u"password"_s, address.password);
    target.secrets = jdbcSecrets(address.url, target.properties);
    return openJdbcDatabase(target, abandoned);
}

// Another vendor's driver may take the URL of a database that also has a built-in one.
bool isOtherDriver(const QString &className)
{
    static const QRegularExpression other(
        uR"(^(?!org\.(sqlite|postgresql|mariadb)\.|com\.(mysql|microsoft\.sqlserver)\.)"
        R"(|net\.sourceforge\.jtds\.|oracle\.jdbc\.|sun\.jdbc\.)\w+\.)"_s);
    return other.match(className).hasMatch();
}

Result<ScriptDatabases::Address> withLocalPaths(ScriptDatabases::Address address)
{
    const PathMap &paths = address.access.pathMap();
    ASSIGN_OR_RETURN(const QString url, withLocalJdbcPaths(address.url, paths));
    address.url = url;
    for (auto &[name, value] : address.properties) {
        const Result<QString> local = isJdbcFileProperty(name) ? paths.unconfined().toLocal(value)
                                                               : value;
        if (!local)
            return local.error();
        value = *local;
    }
    return address;
}

// Returns what stands for `address` in its workspace.
Result<ScriptDatabases::Address> routedAddress(ScriptDatabases::Address address)
{
    const EndpointGate &gate = address.access.gate();
    const Endpoint endpoint = Endpoint::ofDatabase(address.url, gate.role());
    ASSIGN_OR_RETURN(const EndpointRoute route, gate.open(endpoint));
    if (endpoint.kind == Endpoint::Kind::Database
        && route.handling == EndpointHandling::Redirected) {
        address.url = route.rule.target;
        address.user = route.rule.user;
        address.password = route.rule.password.value_or(QString());
        // These are for the site's server, and can name it.
        address.driver.clear();
        address.properties.clear();
        address.files.clear();
        return address;
    }

    const PathMap paths = address.access.pathMap();
    if (endpoint.kind == Endpoint::Kind::Folder && paths.isConfined()) {
        ASSIGN_OR_RETURN(const QString folder, paths.toLocal(endpoint.address));
        QDir().mkpath(folder);
        // A statement such as ATTACH names further files.
        const auto others = address.fileFilter ? address.fileFilter : address.access.fileFilter();
        address.fileFilter = [paths, others](const QByteArray &path) {
            return paths.contains(QFile::decodeName(path)) && (!others || others(path));
        };
        address.jvm.reset();
    }
    return withLocalPaths(std::move(address));
}

bool isDriverMissing(const OpenedDatabase &database)
{
    return !database && database.error().code == ErrorCode::NotFound;
}

Error withDriverAdvice(const Error &error, const QString &advice)
{
    return {error.code, error.message + (error.message.endsWith(u'.') ? u" "_s : u". "_s) + advice};
}

Error withoutJdbc(const Error &ofBuiltIn)
{
    return withDriverAdvice(ofBuiltIn,
                            u"To use a JDBC driver, a JRE must be installed, script permissions "
                            "must not be restricted, and the Java setting must not be Built-in."_s);
}

// Each of the two drivers for SQL Server silently ignores the other's request for encryption.
// Returns the name of such a property in `address`, or an empty string.
QString ignoredTlsProperty(const ScriptDatabases::Address &address)
{
    static const QRegularExpression ofMicrosoft(
        uR"(;\s*(encrypt)\s*=(?!\s*(false|no|optional)\b))"_s,
        QRegularExpression::CaseInsensitiveOption);
    static const QRegularExpression ofJtds(uR"(;\s*(ssl)\s*=(?!\s*(off|false)\b))"_s,
                                           QRegularExpression::CaseInsensitiveOption);
    QString settings = address.url;
    for (const auto &[name, value] : address.properties)
        settings += u";%1=%2"_s.arg(name, value);

    if (address.url.startsWith(u"jdbc:jtds:"))
        return ofMicrosoft.match(settings).captured(1);
    if (address.url.startsWith(u"jdbc:sqlserver:"))
        return ofJtds.match(settings).captured(1);
    return {};
}

// SQL Server and Oracle use the JDBC driver for their URL if they can, and otherwise ODBC.
OpenedDatabase openVendorDatabase(ScriptDatabases::Address address,
                                  const std::stop_token &abandoned)
{
    address.driver = JdbcUrl::vendorDriver(address.url);
    const QString ignored = ignoredTlsProperty(address);
    const bool isPermitted = address.jvm
        && (address.access.isTrusted() || address.access.allowsDrivers());
    if (isPermitted && ignored.isEmpty() && mayHaveClass(*address.jvm, address.driver)) {
        if (OpenedDatabase database = openJdbc(address, abandoned); !isDriverMissing(database))
            return database;
    }

    const Result<JdbcUrl> url = builtInUrl(address);
    OpenedDatabase odbc = url ? openBuiltIn(*url, address, abandoned) : OpenedDatabase(url.error());
    if (url && !isDriverMissing(odbc))
        return odbc;
    if (!isPermitted)
        return withoutJdbc(odbc.error());

    const Error ofJdbc = ignored.isEmpty()
        ? Error{ErrorCode::NotFound,
                u"The JDBC driver %1 was not found. Put its JAR file into the "
                "workspace's folder \"drivers\", and deploy again"_s.arg(address.driver)}
        : Error{ErrorCode::Invalid,
                u"The JDBC driver %1 would ignore the property \"%2\", and "
                "connect without TLS"_s.arg(address.driver, ignored)};
    return withDriverAdvice(ofJdbc, u"ODBC cannot be used instead. "_s + odbc.error().message);
}

// Chooses between the built-in and the JDBC drivers. See docs/reference/connectors/database.md.
OpenedDatabase openDatabase(const ScriptDatabases::Address &address,
                            const std::stop_token &abandoned)
{
    const bool needsJdbc = JdbcUrl::needsJdbcDriver(address.url);
    const bool namesOtherDriver = isOtherDriver(address.driver) && address.jvm
        && mayHaveClass(*address.jvm, address.driver);
    const bool isVendors = !JdbcUrl::vendorDriver(address.url).isEmpty();

    const bool hasNoOtherWay = needsJdbc && !isVendors;
    const bool mayUseJdbc = address.jvm && address.access.allowsDrivers();
    if (mayUseJdbc && (namesOtherDriver || hasNoOtherWay)) {
        OpenedDatabase database = openJdbc(address, abandoned);
        if (hasNoOtherWay || !isDriverMissing(database))
            return database;
    }
    if (address.jvm && hasNoOtherWay) {
        if (address.access.isRestricted())
            return fileRefused(u"JDBC drivers"_s);
        return Error{ErrorCode::Invalid,
                     u"A preview uses this JDBC driver only if you allow the JVM"_s};
    }

    if (isVendors)
        return openVendorDatabase(address, abandoned);

    const Result<JdbcUrl> url = builtInUrl(address);
    if (!url)
        return needsJdbc ? withoutJdbc(url.error()) : url.error();
    return openBuiltIn(*url, address, abandoned);
}

} // namespace

bool SqlScriptDatabases::hasOdbcDriver(const QString &url) const
{
    const Result<JdbcUrl> parsed = JdbcUrl::parse(url, {});
    return parsed && hasOdbcDriverFor(*parsed);
}

Result<std::unique_ptr<ScriptDatabase>> SqlScriptDatabases::connect(
    const Address &address, std::function<bool()> isCanceled)
{
    ASSIGN_OR_RETURN(const Address local, routedAddress(address));
    const auto openReal =
        [local](const std::stop_token &abandoned) -> Result<std::unique_ptr<ScriptDatabase>> {
        OpenedDatabase opened = openDatabase(local, abandoned);
        if (!opened)
            return opened.error();
        return std::unique_ptr<ScriptDatabase>(
            std::make_unique<SqlScriptDatabase>(std::move(*opened), local));
    };
    auto database = std::make_unique<CancelableDatabase>(std::move(isCanceled));
    RETURN_IF_ERROR(database->open(openReal));
    return std::unique_ptr<ScriptDatabase>(std::move(database));
}

} // namespace millrace
