// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/connectors/database/database_settings.h"

#include "engine/base/jvm/java_installation.h"
#include "engine/base/literals.h"
#include "engine/connectors/database/database_connection.h"
#include "engine/connectors/database/fetched_rows.h"
#include "engine/connectors/database/statement_generator.h"
#include "engine/connectors/shared_properties.h"
#include "engine/connectors/tls_properties.h"
#include "engine/db/jdbc_url.h"
#include "engine/model/secrets/credentials.h"
#include "engine/model/secrets/jdbc_paths.h"
#include "engine/script/near_miss.h"

#include <QFileInfo>
#include <QRegularExpression>

namespace millrace {

namespace {

constexpr char noDriver[] = "Please Select One";

struct DriverChoice
{
    const char *className;
    QString label;
    const char *urlTemplate;
};

std::vector<DriverChoice> driverChoices()
{
    return {
        {"com.mysql.cj.jdbc.Driver", SpecText::tr("MySQL"), "jdbc:mysql://host:port/dbname"},
        {"oracle.jdbc.driver.OracleDriver", SpecText::tr("Oracle"),
         "jdbc:oracle:thin:@host:port:dbname"},
        {"org.postgresql.Driver", SpecText::tr("PostgreSQL"), "jdbc:postgresql://host:port/dbname"},
        {"net.sourceforge.jtds.jdbc.Driver", SpecText::tr("SQL Server (jTDS)"),
         "jdbc:jtds:sqlserver://host:port/dbname"},
        {"com.microsoft.sqlserver.jdbc.SQLServerDriver", SpecText::tr("Microsoft SQL Server"),
         "jdbc:sqlserver://host:port;databaseName=dbname"},
        {"org.sqlite.JDBC", SpecText::tr("SQLite"), "jdbc:sqlite:dbfile.db"},
    };
}

// A connector that has no driver yet gets the one that its URL names.
QByteArrayList driverForUrl(const PropertyTree &properties, const ConnectorContent &)
{
    const QByteArrayList url = properties.value("url").trimmed().split(':');
    if (properties.value("driver") != noDriver || url.size() < 3 || url[0] != "jdbc")
        return {};
    for (const DriverChoice &driver : driverChoices()) {
        if (QByteArray(driver.className).split('.').contains(url[1]))
            return {driver.className};
    }
    return {};
}

Result<ActionOutcome> insertUrlTemplate(const ActionRequest &request)
{
    for (const DriverChoice &driver : driverChoices()) {
        if (request.properties.value("driver").trimmed() != driver.className)
            continue;
        if (request.answers.empty() && !request.properties.trimmed("url").isEmpty()) {
            return ActionOutcome{
                .question = ActionQuestion{ActionQuestion::Kind::Confirm,
                                           SpecText::tr("Replace the URL with the template?"),
                                           {{u"replace"_s, SpecText::tr("Replace")}}}};
        }
        return ActionOutcome{.changes = {SettingChange{"url", driver.urlTemplate}}};
    }
    return Error{ErrorCode::Invalid, u"Select one of the listed drivers first."_s};
}

Result<ScriptDatabase::Rows> readCatalog(const ActionRequest &request)
{
    RETURN_IF_ERROR(checkDatabaseExists(request));
    DatabaseConnection connection(request.context);
    ASSIGN_OR_RETURN(ScriptDatabase *const database,
                     connection.open(request.properties, request.stop));
    return database->listColumns();
}

Result<ActionOutcome> testDatabaseConnection(const ActionRequest &request)
{
    RETURN_IF_ERROR(readCatalog(request));
    if (request.context.limits().gate.isIsolated())
        return ActionOutcome{.message = u"Connected to the database that stands for it here."_s};
    return ActionOutcome{.message = u"Connected to %1."_s.arg(QString::fromUtf8(
                             maskedUrl(request.properties.value("url").trimmed())))};
}

ActionHandler generatorOf(StatementKind kind, const QByteArray &key)
{
    return [kind, key](const ActionRequest &request) -> Result<ActionOutcome> {
        ASSIGN_OR_RETURN(const ScriptDatabase::Rows catalog, readCatalog(request));
        return generateStatement(kind, key, request, catalog.values);
    };
}

std::vector<ExternalResource> databaseResources(const PropertyTree &properties)
{
    if (databaseSummary(properties).isEmpty())
        return {};
    ExternalResource resource{.kind = ExternalResource::Kind::Connects, .key = "url"};
    if (properties.trimmed("url").startsWith("jdbc:sqlite:"_L1)) {
        resource.kind = ExternalResource::Kind::WritesFolder;
    } else if (const Result<JdbcUrl> url = JdbcUrl::parse(fixedText(properties, "url"), {})) {
        resource.host = url->host;
        resource.port = quint16(url->port);
    }
    return {resource};
}

std::optional<JdbcSettings> jdbcSettingsOf(const PropertyTree &properties)
{
    if (properties.flag("useScript", false))
        return std::nullopt;
    return JdbcSettings{properties.trimmed("driver"), properties.trimmed("url"), "url"};
}

// Returns whether a URL that no built-in driver accepts is wrong for the vendor's driver too.
bool isMistypedUrl(const QString &url, const QString &driver)
{
    static const QRegularExpression vendor(u"^jdbc:((jtds:)?sqlserver|oracle):"_s);
    static const QRegularExpression vendorForm(
        uR"(^jdbc:((jtds:)?sqlserver://(\[[^\]]+\]|[^:;/\s]*)(:\d+)?([;/]|$)|oracle:(thin|oci8?):.*@.))"_s);
    if (url.contains(vendor))
        return !url.contains(vendorForm);
    // The scheme resembles that of the selected driver, as in jdbc:postgress or jdbc:msql, and is
    // no variant of it, such as jdbc:mysql+srv.
    const QString scheme = url.section(u':', 1, 1);
    return std::ranges::any_of(driverChoices(), [&](const DriverChoice &choice) {
        const QString expected = QString::fromLatin1(choice.urlTemplate).section(u':', 1, 1);
        const bool isSimilar = scheme.startsWith(expected.left(2))
            || !nearMiss(scheme, {expected}).isEmpty();
        return driver == QLatin1String(choice.className) && isSimilar
            && scheme.section(u'+', 0, 0) != expected;
    });
}

} // namespace

std::vector<PropertySpec> databaseConnectionSpecs(PropertyUse use)
{
    std::vector<PropertyChoice> drivers;
    for (const DriverChoice &driver : driverChoices())
        drivers.push_back({driver.className, driver.label});
    return {
        {.key = "driver",
         .defaultValue = noDriver,
         .label = SpecText::tr("Driver"),
         .help = SpecText::tr("The class of the JDBC driver. For most databases, the URL selects a "
                              "built-in driver instead."),
         .choices = drivers},
        {.key = "url",
         .defaultValue = "",
         .label = SpecText::tr("URL"),
         .help = SpecText::tr("The JDBC URL, such as jdbc:postgresql://host:5432/name."),
         .use = use,
         .requiredWhen =
             [](const PropertyTree &properties) { return !properties.flag("useScript", false); },
         .target = TemplateTarget::Url},
        {.key = "username",
         .defaultValue = "",
         .label = SpecText::tr("Username"),
         .help = SpecText::tr("The database user."),
         .use = use,
         .target = TemplateTarget::UserName},
        {.key = "password",
         .kind = PropertyKind::Password,
         .defaultValue = "",
         .label = SpecText::tr("Password"),
         .help = SpecText::tr("The password of the database user."),
         .use = use},
    };
}

PropertySpec useScriptSpec()
{
    return {.key = "useScript",
            .kind = PropertyKind::Flag,
            .defaultValue = "false",
            .label = SpecText::tr("Use JavaScript"),
            .help = SpecText::tr(
                "Runs JavaScript instead of SQL. The script opens its own connection.")};
}

void addDatabaseFeatures(ConnectorType &type)
{
    type.iconName = u"database"_s;
    type.summary = databaseSummary;
    type.externalResources = databaseResources;
    type.jdbcSettings = jdbcSettingsOf;
    type.settingRules = {{.keys = {"driver"}, .values = driverForUrl, .completesKeys = {"url"}}};

    type.addAction(
        {.id = "insert-url-template",
         .label = SpecText::tr("Insert URL template"),
         .help = SpecText::tr("Replaces the URL with the pattern for the selected driver."),
         .afterKey = "url"},
        insertUrlTemplate);
    type.addAction(testConnectionAction("password"), testDatabaseConnection);
    const QString help = SpecText::tr(
        "Replaces the statement with one for a table of the database.");
    if (type.mode == ConnectorMode::Source) {
        type.addAction({"generate-select", SpecText::tr("Generate SELECT"), help, "select"},
                       generatorOf(StatementKind::Select, "select"));
        type.addAction({.id = "fetch-sample-rows",
                        .label = SpecText::tr("Fetch sample rows"),
                        .help = SpecText::tr("Runs the query without changing anything, and adds "
                                             "its first ten rows to the samples."),
                        .afterKey = "select",
                        .shownWhenKey = "useScript",
                        .shownWhenValues = {"false"}},
                       fetchSampleRows);
    } else {
        type.addAction({"generate-insert", SpecText::tr("Generate INSERT"), help, "query"},
                       generatorOf(StatementKind::Insert, "query"));
    }

    addTlsSettings(type, {TlsRole::Client});
    offerTlsWhile(type, [](const PropertyTree &settings) {
        const QByteArray driver = settings.value("url").trimmed().toLower().split(':').value(1);
        return !settings.flag("useScript", false)
            && !QByteArrayList{"sqlite", "oracle", "sqlserver", "jtds"}.contains(driver);
    });
}

Result<void> checkDatabaseSettings(const ConnectorContext &context)
{
    const PropertyTree &properties = context.config().properties;
    const bool usesScript = properties.flag("useScript", false);
    if (usesScript && isTlsEnabled(properties)) {
        return Error{ErrorCode::Invalid,
                     u"useScript: the TLS settings do not apply to a script's connection. Request "
                     "TLS in its URL instead."_s};
    }

    if (context.limits().gate.isIsolated()) // The URL only names an endpoint.
        return {};

    const QString text = fixedText(properties, "url");
    // Without a JAR file there is no other driver, so the URL is more likely misspelled.
    const bool hasJars = context.jvm() && !context.jvm()->files.isEmpty();
    const bool hasInstalledDriver = context.jvm() && mayHaveClass({}, JdbcUrl::vendorDriver(text))
        && !isMistypedUrl(text, properties.trimmed("driver"));
    if (usesScript || text.isEmpty()
        || ((hasJars || hasInstalledDriver) && JdbcUrl::needsJdbcDriver(text)))
        return {};

    const Result<JdbcUrl> url = JdbcUrl::parse(text, properties.trimmed("driver"));
    if (url)
        return {};

    QString message = u"url: %1"_s.arg(url.error().message);
    if (JdbcUrl::needsJdbcDriver(text) && !isMistypedUrl(text, properties.trimmed("driver"))) {
        message += message.endsWith(u'.') ? u" "_s : u". "_s;
        if (!context.jvm()) {
            message += u"A JDBC driver needs a JRE, such as Debian's default-jre-headless, "
                       "unrestricted script permissions, and another Java setting than Built-in."_s;
        } else if (const JavaLibrary *library = libraryOf(JdbcUrl::vendorDriver(text))) {
            message += u"Install the package %1."_s.arg(library->debianPackage);
        } else {
            message +=
                u"Put a JDBC driver for \"%1\" into the workspace's folder \"drivers\"."_s.arg(
                    JdbcUrl::scheme(text));
        }
        return Error{ErrorCode::Unsupported, message};
    }
    return Error{ErrorCode::Invalid, message};
}

Result<void> checkDatabaseExists(const ActionRequest &request)
{
    ASSIGN_OR_RETURN(
        const QString local,
        withLocalJdbcPaths(request.properties.trimmed("url"), request.context.limits().pathMap()));
    const Result<JdbcUrl> url = JdbcUrl::parse(local, {});
    if (url && url->driver == JdbcUrl::Driver::Sqlite && url->database != ":memory:"_L1
        && !QFileInfo::exists(url->database))
        return Error{ErrorCode::NotFound, u"The file %1 does not exist."_s.arg(url->database)};
    return {};
}

QString databaseSummary(const PropertyTree &properties)
{
    return properties.flag("useScript", false)
        ? QString()
        : QString::fromUtf8(maskedUrl(properties.value("url").trimmed()));
}

} // namespace millrace
