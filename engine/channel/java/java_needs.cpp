// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/java/java_needs.h"

#include "engine/base/jvm/java_installation.h"
#include "engine/base/jvm/java_members.h"
#include "engine/channel/java/literal_needs.h"
#include "engine/channel/validation/analysis_cache.h"
#include "engine/channel/validation/channel_check.h"
#include "engine/db/jdbc_url.h"
#include "engine/model/scripts/script_text.h"
#include "engine/model/settings/property_values.h"
#include "engine/script/analysis/api_results.h"
#include "engine/script/analysis/element_check.h"
#include "engine/script/analysis/java_uses.h"
#include "engine/script/built_in_classes.h"
#include "engine/script/step_generator.h"

#include <QRegularExpression>

#include <map>

namespace millrace {

namespace {

// Returns the need for a class or for its static member, unless that is built in.
std::optional<JavaNeed> missingClass(const JavaUse &use)
{
    // The built-in classes know few others, and not in every method.
    static const QStringList englishLocales{{}, u"US"_s, u"ENGLISH"_s, u"ROOT"_s, u"getDefault"_s};
    QStringList names;
    for (const auto &[name, member] : use.classes) {
        if (!isBuiltInJavaClass(name)) {
            names << name;
            continue;
        }
        const QString qualified = name + u'.' + member;
        if (name == "java.util.Locale"_L1 && !englishLocales.contains(member))
            return JavaNeed{JavaNeed::Kind::Uncertain, name, {name}, {}, {}};
        if (member == "new"_L1 || !isDescribedJavaClass(name) || javaMembers(name, member).empty()
            || isBuiltInJavaClass(qualified)) {
            if (!libraryOf(name))
                return std::nullopt;
            return JavaNeed{JavaNeed::Kind::LibraryClass, name, {name}, {}, {}};
        }
        if (member.front().isUpper() && member != member.toUpper())
            return JavaNeed{JavaNeed::Kind::Class, qualified, {qualified}, {}, {}};
        return JavaNeed{JavaNeed::Kind::Class, name, {name}, {}, {}, member};
    }

    const QString name = names.size() == 1 ? names.front() : names.front().section(u'.', -1);
    return JavaNeed{JavaNeed::Kind::Class, name, names, {}, {}};
}

// OIE's classes are the built-in ones on the JVM too.
std::optional<JavaNeed> missingApiMethod(const JavaUse &use)
{
    const auto isMissing = [](const auto &each) {
        return isMissingApiMethod(each.first, each.second);
    };
    if (!std::ranges::all_of(use.classes, isMissing))
        return std::nullopt;
    const auto &[name, method] = use.classes.front();
    return JavaNeed::fault(
        name,
        diagnostic(
            "unsupported-java-method"_code,
            {method == u"new" ? u"the constructor"_s : u"the method %1"_s.arg(method), name}));
}

// Returns whether the name of a method shows that the value is one of JDBC.
bool isOnlyInJdbc(const JavaUse &use)
{
    static const QRegularExpression names(
        u"^get(SQLState|ErrorCode|NextException)$|^get(Column|Database|Driver)|Savepoint$"_s);
    return std::ranges::all_of(use.classes, [](const auto &each) {
        return each.first.startsWith(u"java.sql.") && each.second.contains(names);
    });
}

// Returns the need for a call, unless one of the methods that it may be is built in.
std::optional<JavaNeed> missingMethod(const JavaUse &use, BuiltInTrial &trial)
{
    // These have no effects. The last two throw if we lack the algorithm, charset or class.
    static const QStringList factories =
        u"new valueOf of parse compile ofPattern forPattern forID getInstance forName"_s.split(
            u' ');
    const JavaCall &call = *use.call;
    if (std::ranges::any_of(use.classes, [](const auto &each) { return isApiClass(each.first); }))
        return missingApiMethod(use);
    if (call.isGuess && isScriptMethod(use.classes.front().second))
        return std::nullopt;

    const auto builtIn = std::ranges::find_if(use.classes, [&](const auto &each) {
        return isBuiltInJavaMethod(each.first, each.second, call.arguments);
    });

    const auto &[name, method] = builtIn == use.classes.end() ? use.classes.front() : *builtIn;
    JavaNeed need{JavaNeed::Kind::Uncertain, name, {name}, {}, {}, method};
    if (builtIn == use.classes.end()) {
        if (!call.isGuess || isOnlyInJdbc(use))
            need.kind = JavaNeed::Kind::Class;
        for (int count = 0; count < call.arguments; ++count)
            need.isOverload |= isBuiltInJavaMethod(name, method, count);
        return need;
    }

    if (!factories.contains(method))
        return std::nullopt;
    if (call.literals.isEmpty()) // A built-in Long has only 53 bits.
        return name == "java.lang.Long"_L1 ? std::optional(need) : std::nullopt;

    const BuiltInTrial::Outcome outcome = trial.call(name, method, call.literals);
    if (outcome == BuiltInTrial::Outcome::Unsupported) {
        need.kind = JavaNeed::Kind::Class;
        need.isOverload = true;
        return need;
    }

    const bool isLookUp = method == "getInstance"_L1 || method == "forName"_L1;
    return isLookUp && outcome == BuiltInTrial::Outcome::Threw ? std::optional(need) : std::nullopt;
}

// The URL decides, as it does when connecting. The driver class counts if the URL is computed.
std::optional<JavaNeed> missingDriver(const JavaUse &use)
{
    static const QRegularExpression className(uR"(^\w+(\.\w+)+$)"_s);
    static const QRegularExpression scheme(uR"(^jdbc:[\w.+-]+:)"_s);
    if (const QString vendors = JdbcUrl::vendorDriver(use.url); !vendors.isEmpty()) {
        JavaNeed need{JavaNeed::Kind::Driver, vendors, {vendors}, {}, {}};
        if (className.match(use.driver).hasMatch() && use.driver != vendors)
            need.classes << use.driver;
        const QString plainUrl = use.url.startsWith(u"jdbc:oracle:")
            ? u"jdbc:oracle:thin:@host:1521:sid"_s
            : u"jdbc:sqlserver://host"_s;
        need.odbcUrl = use.isUrlComplete ? use.url : plainUrl;
        return need;
    }

    const QStringList classes = className.match(use.driver).hasMatch() ? QStringList(use.driver)
                                                                       : QStringList();
    const bool isMissing = scheme.match(use.url).hasMatch()
        ? JdbcUrl::needsJdbcDriver(use.url)
        : !classes.isEmpty() && !isBuiltInJavaClass(use.driver);
    if (!isMissing)
        return std::nullopt;
    return JavaNeed{
        JavaNeed::Kind::Driver, classes.value(0, JdbcUrl::scheme(use.url)), classes, {}, {}};
}

// The drivers that Debian has for the built-in databases, by the start of their URLs.
const std::map<QString, QString> &packagedDrivers()
{
    static const std::map<QString, QString> drivers{
        {u"jdbc:mariadb:"_s, u"org.mariadb.jdbc.Driver"_s},
        {u"jdbc:postgresql:"_s, u"org.postgresql.Driver"_s},
        {u"jdbc:sqlite:"_s, u"org.sqlite.JDBC"_s}};
    return drivers;
}

// Returns the class of the driver that the JVM would use, or an empty string if that is not known.
QString driverOnJvm(const JavaUse &connection)
{
    for (const auto &[start, driver] : packagedDrivers()) {
        if (connection.driver.isEmpty() && connection.url.startsWith(start))
            return driver;
    }
    return connection.driver;
}

bool reachesOutside(const QString &className)
{
    static const QRegularExpression classes(
        uR"(^java\.io\.(File(?!NotFound)|RandomAccessFile|Print)|^java\.nio\.(file|channels)\.)"
        uR"(|^java\.net\.(URL$|http\.|\w*(Socket|Connection|Address)$)|DataSource$)"
        uR"(|^(javax|jakarta)\.(net|mail|jms|naming|sql|print|ws|xml\.(soap|ws))\.)"
        uR"(|^(com\.(jcraft|amazonaws|azure|mongodb|rabbitmq)|software\.amazon|okhttp3|jcifs)\.)"
        uR"(|^org\.apache\.(kafka|activemq|qpid)\.|^ca\.uhn\.hl7v2\.app\.|\.client\.|Client$)"
        uR"(|^org\.apache\.(http\.|hc\.|commons\.(net\.|httpclient\.|mail\.|io\.FileUtils)))"_s);
    return className.contains(classes) || isJavaProcessClass(className);
}

class JavaNeedFinder
{
public:
    JavaNeedFinder(const std::vector<CodeTemplate> &templates, ScriptAccess access,
                   std::shared_ptr<AnalysisCache> analyses = {})
        : m_templates(templates), m_access(std::move(access)),
          m_analyses(analyses ? std::move(analyses) : std::make_shared<AnalysisCache>())
    {}

    void addScript(const ProblemLocation &location, const QString &where, const QString &text,
                   CodeContext context)
    {
        if (!isEmptyScript(text))
            addProgram({{location, where, text.toUtf8()}}, context);
    }

    void addConnector(const ConnectorConfig &connector, const ConnectorType *type)
    {
        using enum CodeContext;
        const MetaDataId id = connector.metaDataId;
        const QString where = describeConnector(connector);
        std::vector<Code> program;
        collect(connector.filter.rules, {id, ProblemPart::Filter}, where, program);
        collect(connector.transformer.steps, {id, ProblemPart::Transformer}, where, program);
        addProgram(program,
                   connector.isSource() ? SourceFilterTransformer : DestinationFilterTransformer);
        if (connector.responseTransformer) {
            program.clear();
            collect(connector.responseTransformer->steps, {id, ProblemPart::ResponseTransformer},
                    u"Response of "_s + where, program);
            addProgram(program, ResponseTransformer);
        }

        if (!type)
            return;
        const PropertyTree &properties = connector.properties;
        for (const PropertySpec &spec : effectiveSpecs(type->properties, properties)) {
            if (spec.kind == PropertyKind::Script && isInUse(spec, *type, properties)) {
                addScript({id, ProblemPart::Properties, QString::fromUtf8(spec.key)}, where,
                          properties.string(spec.key),
                          connector.isSource() ? SourceReceiver : DestinationDispatcher);
            }
        }

        if (const auto jdbc = type->jdbcSettings ? type->jdbcSettings(properties) : std::nullopt) {
            add(neededDriver({.driver = jdbc->driver,
                              .url = jdbc->url,
                              .isUrlComplete = !jdbc->url.contains(u'$')}),
                {id, ProblemPart::Properties, QString::fromUtf8(jdbc->key)},
                u"%1 (%2)"_s.arg(where, connector.transportName));
        }
    }

    QStringList directUses() const { return {m_directUses.begin(), m_directUses.end()}; }

    std::vector<JavaNeed> take()
    {
        if (m_drivers.isEmpty()) {
            for (const auto &[start, driver] : packagedDrivers())
                m_drivers << driver;
        }
        m_drivers.removeDuplicates();
        if (m_outParameter && m_scriptsUseJdbcDriver)
            m_needs.push_back(*m_outParameter);
        for (JavaNeed &need : m_needs) {
            if (need.isJdbcMethod())
                need.classes = m_lackingDriver.value_or(m_drivers);
        }
        return std::move(m_needs);
    }

private:
    struct Code
    {
        ProblemLocation location;
        QString where;
        QByteArray text;
        bool isGenerated = false;
    };

    void collect(const std::vector<ScriptElement> &elements, ProblemLocation location,
                 const QString &owner, std::vector<Code> &program)
    {
        const ElementList list = location.part == ProblemPart::Filter ? ElementList::Rules
                                                                      : ElementList::Steps;
        for (size_t i = 0; i < elements.size(); ++i) {
            if (!elements[i].enabled)
                continue;
            location.item = elements[i].sequenceNumber;
            const QString where = owner + u", "_s + elementName(list, i, elements);
            // An Iterator's script includes its children, which come first to get their own lines.
            collect(childElements(elements[i]), location, where, program);
            if (elements[i].properties.flag("useCustomFactory", false)) { // Of an XSLT step.
                const QString factory = u"javax.xml.transform.TransformerFactory"_s;
                add(JavaNeed{JavaNeed::Kind::Uncertain, factory, {factory}, {}, {}}, location,
                    where);
            }
            if (const Result<QByteArray> text = elementScript(elements[i], m_access))
                program.push_back({location, where, *text, !hasOwnScript(elements[i])});
        }
    }

    // `program` is code that runs together, after the code templates of `context`.
    void addProgram(const std::vector<Code> &program, CodeContext context)
    {
        if (program.empty())
            return;

        std::vector<JavaSource> own;
        own.reserve(program.size());
        std::vector<const JavaSource *> sources;
        for (const Code &code : program)
            sources.push_back(&own.emplace_back(code.text, JavaSource::Role::Script));
        std::vector<const CodeTemplate *> templates;
        std::vector<std::shared_ptr<const JavaSource>> analyzed;
        for (const CodeTemplate &each : m_templates) {
            if (!each.contexts.contains(context))
                continue;
            templates.push_back(&each);
            analyzed.push_back(
                AnalysisCache::get(m_analyses, each.code, [](const QByteArray &text) {
                    return JavaSource(text, JavaSource::Role::CodeTemplate);
                }));
            sources.push_back(analyzed.back().get());
        }

        for (const JavaUse &use : findJavaUses(sources)) {
            if (use.source >= program.size()) {
                const CodeTemplate &shared = *templates[use.source - program.size()];
                addUse(
                    use, {{}, ProblemPart::CodeTemplate, shared.id, use.line},
                    u"Code template \"%1\", line %2"_s.arg(shared.name, QString::number(use.line)));
                continue;
            }
            const Code &code = program[use.source];
            ProblemLocation location = code.location;
            QString where = code.where;
            if (!code.isGenerated) {
                where += u", line %1"_s.arg(use.line);
                location.line = use.line;
            }
            addUse(use, location, where);
        }
    }

    // In an isolated workspace, only the target of a redirection needs a driver.
    std::optional<JavaNeed> neededDriver(const JavaUse &use) const
    {
        if (!m_access.gate().isIsolated())
            return missingDriver(use);

        for (const EndpointRule &rule : m_access.gate().directory().table()->rules()) {
            const bool mayApply = !use.isUrlComplete
                || rule.endpoint == Endpoint::ofDatabase(use.url, rule.endpoint.role);
            if (auto need = missingDriver({.url = rule.target, .isUrlComplete = true});
                need && mayApply)
                return need;
        }
        return std::nullopt;
    }

    void addUse(const JavaUse &use, const ProblemLocation &location, const QString &where)
    {
        for (const auto &[name, member] : use.classes) {
            if (!use.call && reachesOutside(name))
                m_directUses.insert(name);
        }

        if (use.literal) {
            for (const JavaNeed &need : needsOfLiteral(*use.literal))
                add(need, location, where);
        } else if (!use.classes.empty()) {
            add(use.call ? missingMethod(use, m_trial) : missingClass(use), location, where);
            if (const auto &[name, method] = use.classes.front();
                method == u"registerOutParameter" && !m_outParameter)
                m_outParameter = {JavaNeed::Kind::Class, name, {}, location, where, method};
        } else {
            const std::optional<JavaNeed> jdbcDriver = neededDriver(use);
            m_scriptsUseJdbcDriver |= jdbcDriver.has_value();
            add(jdbcDriver, location, where);
            const QString driver = driverOnJvm(use);
            if (!driver.isEmpty())
                m_drivers << driver;
            // Unlike DatabaseConnectionFactory, the JVM's DriverManager has no built-in drivers.
            if (!use.usesDriverManager || m_access.gate().isIsolated())
                return;
            const JavaLibrary *library = libraryOf(driver);
            if (library)
                add(JavaNeed{JavaNeed::Kind::LibraryClass, driver, {driver}, {}, {}}, location,
                    where);
            if (!library || !library->isInstalled())
                m_lackingDriver = library ? QStringList(driver) : QStringList();
        }
    }

    void add(std::optional<JavaNeed> need, const ProblemLocation &location, const QString &where)
    {
        if (!need)
            return;
        // An Iterator repeats the code of its children, and their `where` starts with its own.
        const auto isRepeated = [&](const JavaNeed &known) {
            return known.problem == need->problem && known.where.startsWith(where);
        };
        if (need->kind == JavaNeed::Kind::Fault ? std::ranges::any_of(m_needs, isRepeated)
                                                : !m_names.emplace(need->kind, need->name).second)
            return;
        need->location = location;
        need->where = where;
        m_needs.push_back(std::move(*need));
    }

    const std::vector<CodeTemplate> &m_templates;
    const ScriptAccess m_access;
    const std::shared_ptr<AnalysisCache> m_analyses;
    std::set<std::pair<JavaNeed::Kind, QString>> m_names;
    std::vector<JavaNeed> m_needs;
    QStringList m_drivers; // Those of the connections that scripts open.
    // Set if DriverManager may find no driver on the JVM, so that a method of JDBC must not select
    // it. The list is empty if the driver is not known.
    std::optional<QStringList> m_lackingDriver;
    // With a JDBC driver, only scripts on the JVM get the OUT parameters of a stored procedure.
    std::optional<JavaNeed> m_outParameter;
    bool m_scriptsUseJdbcDriver = false;
    BuiltInTrial m_trial;
    std::set<QString> m_directUses;
};

void searchChannelForJava(JavaNeedFinder &finder, const ChannelConfig &config,
                          const ChannelServices &services)
{
    for (const ChannelLevelScript &script : channelScripts(config, services))
        finder.addScript(script.location, script.where, script.text, script.context);
    if (config.attachmentHandler.type == "JavaScript"_L1) {
        finder.addScript({{}, ProblemPart::Attachments}, u"Attachment handler"_s,
                         config.attachmentHandler.properties.value(u"javascript.script"_s),
                         CodeContext::Attachment);
    }

    const DataTypeConfig &inbound = config.source.transformer.inbound;
    const DataTypeInfo *type = services.dataTypes.find(inbound.name);
    if (SourceSettings::from(config.source.properties).processBatch && type && type->batchFormat) {
        if (const auto format = type->batchFormat(inbound.properties);
            format && !format->createSplitter) {
            finder.addScript({sourceMetaDataId, ProblemPart::DataTypes}, u"Batch script"_s,
                             format->script, CodeContext::Batch);
        }
    }

    for (const ConnectorConfig *connector : runningConnectors(config))
        finder.addConnector(*connector,
                            services.connectors.find(connector->transportName, connector->mode));
}

} // namespace

bool JavaNeed::isJdbcMethod() const
{
    static const QRegularExpression classes(
        uR"(^javax?\.sql\..*(Connection|Statement|Set|MetaData|Exception)$)"_s);
    return !member.isEmpty() && member != u"new" && member.front().isLower()
        && name.contains(classes);
}

std::vector<JavaNeed> findJavaNeeds(const ChannelConfig &config, const ChannelServices &services)
{
    JavaNeedFinder finder(services.codeTemplates, services.scriptLimits.access, services.analyses);
    searchChannelForJava(finder, config, services);
    return finder.take();
}

std::vector<JavaNeed> findJavaNeeds(const QString &where, const QString &script,
                                    CodeContext context, const std::vector<CodeTemplate> &templates)
{
    JavaNeedFinder finder(templates, ScriptAccess()); // A script has no steps.
    finder.addScript({}, where, script, context);
    return finder.take();
}

QStringList findDirectJavaUses(const ChannelConfig &config, const ChannelServices &services)
{
    JavaNeedFinder finder(services.codeTemplates, services.scriptLimits.access, services.analyses);
    searchChannelForJava(finder, config, services);
    return finder.directUses();
}

QStringList findDirectJavaUses(const QString &script, CodeContext context,
                               const std::vector<CodeTemplate> &templates)
{
    JavaNeedFinder finder(templates, ScriptAccess());
    finder.addScript({}, {}, script, context);
    return finder.directUses();
}

bool isJavaProcessClass(const QString &name)
{
    return name == u"java.lang.Runtime" || name == u"java.lang.ProcessBuilder";
}

} // namespace millrace
