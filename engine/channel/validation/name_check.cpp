// SPDX-License-Identifier: GPL-3.0-or-later
// Warns about names in scripts and templates that nothing defines. To avoid false positives, the
// check gives up on computed keys, maps passed as values and sources with arbitrary source map
// keys.
#include "engine/base/literals.h"
#include "engine/channel/settings/setting_variables.h"
#include "engine/channel/spi/template_text.h"
#include "engine/channel/spi/template_values.h"
#include "engine/channel/validation/analysis_cache.h"
#include "engine/channel/validation/channel_check.h"
#include "engine/channel/validation/channel_scripts.h"
#include "engine/channel/validation/problem_report.h"
#include "engine/channel/validation/stale_helpers.h"
#include "engine/channel/validation/template_index.h"
#include "engine/channel/validation/variable_uses.h"
#include "engine/model/config/bridgelink.h"
#include "engine/model/settings/property_values.h"
#include "engine/model/values/shared_variables.h"
#include "engine/script/analysis/name_uses.h"
#include "engine/script/script_lookups.h"
#include "engine/script/script_reference.h"
#include "engine/script/step_generator.h"
#include "engine/script/template/template_methods.h"

#include <QRegularExpression>

namespace millrace {

namespace {

using In = NameUse::In;

// A script or template and its location.
struct Piece
{
    ProblemLocation location;
    QString where;
    std::vector<NameUse> uses;
    bool hasLines = true; // False for generated code.
    std::vector<VariableUses::Read> reads = {};
    CodeContext context = CodeContext::None; // None for a template.
    // A setting that says where to connect, or as whom. Its variables rarely come from the message.
    bool isConnectionSetting = false;
};

// A line of a Piece, from which a name is used directly or through code templates.
struct UseSite
{
    ProblemLocation location;
    QString where;
    CodeContext context = CodeContext::None;
    QString sharedPlace; // Set if the use is in a code template, which other channels may have too.

    UseSite(const Piece &piece, int line)
        : location(piece.location),
          where(piece.hasLines ? u"%1, line %2"_s.arg(piece.where).arg(line) : piece.where),
          context(piece.context)
    {
        location.line = piece.hasLines ? line : 0;
    }
};

bool describesConnection(const PropertySpec &spec)
{
    const TemplateTarget target = targetOf(spec);
    return isSecuritySetting(spec) || target == TemplateTarget::Host
        || target == TemplateTarget::Port;
}

// Map keys that the engine sets.
const std::set<QString> &engineKeys()
{
    static const std::set<QString> keys{
        u"mirth_source"_s,     u"mirth_type"_s,       u"mirth_version"_s,   u"batchId"_s,
        u"batchSequenceId"_s,  u"batchComplete"_s,    u"destinationSet"_s,  u"reprocessed"_s,
        u"replaced"_s,         u"sourceChannelId"_s,  u"sourceMessageId"_s, u"sourceChannelIds"_s,
        u"sourceMessageIds"_s, u"originalFilename"_s, u"DICOMMESSAGE"_s,
    };
    return keys;
}

// Map keys that destinations set.
const std::set<QString> &destinationKeys()
{
    static const std::set<QString> keys{
        u"responseStatusCode"_s, u"responseStatusLine"_s,  u"responseHeaders"_s,
        u"allResponses"_s,       u"localAddress"_s,        u"localPort"_s,
        u"numberOfClients"_s,    u"successfulSends"_s,     u"as4Transfer"_s,
        u"documentId"_s,         u"outboundStoreNumber"_s, u"s3ETag"_s,
        u"s3VersionId"_s,        u"s3ExpirationTime"_s,
    };
    return keys;
}

// A form field that holds a JavaScript expression.
struct FormValue
{
    ProblemLocation location;
    QString where;
    QByteArray text;
};

// Returns the expression fields of a rule or step.
std::vector<FormValue> formValues(const ScriptElement &element, const ProblemLocation &location,
                                  const QString &where)
{
    const PropertyTree &settings = element.properties;
    const QByteArray kind = elementKind(element);
    std::vector<FormValue> values;
    const auto add = [&](const QByteArray &field, int row, const QString &name,
                         const QByteArray &text) {
        FormValue value{location, where + QLatin1String(", ") + name, text};
        value.location.field = field;
        value.location.line = row;
        values.push_back(std::move(value));
    };

    const auto rows = [&settings](const char *list) {
        const PropertyTree *found = settings.child(list);
        return found ? found->children : std::vector<PropertyTree>();
    };

    if (kind == "RuleBuilderRule" || kind == "DestinationSetFilterStep") {
        const QByteArray condition = settings.value("condition").trimmed();
        int row = 0;
        for (const PropertyTree &value : condition == "EXISTS" || condition == "NOT_EXIST"
                 ? std::vector<PropertyTree>()
                 : rows("values")) {
            ++row;
            add("values", row, u"value %1"_s.arg(row), value.text);
        }
    } else if (kind == "MapperStep" || kind == "MessageBuilderStep") {
        add("mapping", 0, u"mapping"_s, settings.value("mapping"));
        add("defaultValue", 0, u"default value"_s, settings.value("defaultValue"));
        int row = 0;
        for (const PropertyTree &pair : rows("replacements")) {
            ++row;
            for (const char *side : {"left", "right"})
                add("replacements", row, u"replacement %1"_s.arg(row), pair.value(side));
        }
    }
    return values;
}

// Returns whether `element` is a rule whose Field and Values are all string literals.
bool comparesOnlyTexts(const ScriptElement &element)
{
    static const QRegularExpression literal(uR"(\A\s*(['"])(?:(?!\1)[^\\]|\\.)*+\1\s*\z)"_s);
    const QByteArray kind = elementKind(element);
    if (kind != "RuleBuilderRule" && kind != "DestinationSetFilterStep")
        return false;
    return element.properties.string("field").contains(literal)
        && std::ranges::all_of(formValues(element, {}, {}), [](const FormValue &value) {
               return QString::fromUtf8(value.text).contains(literal);
           });
}

// Identifiers available to every script, besides those of isKnownFunction().
bool isKnownWord(const QString &word)
{
    static const std::set<QString> known = [] {
        std::set<QString> words;
        for (const char *fixed :
             {"true", "false", "null", "undefined", "this",       "NaN",       "Infinity",
              "Math", "JSON",  "Intl", "Reflect",   "globalThis", "arguments", "Packages",
              "java", "javax", "com",  "org",       "net",        "edu",       "mapping"})
            words.insert(QLatin1String(fixed));
        for (const char *builtIn :
             {"AggregateError", "Float32Array", "Float64Array", "Int16Array", "Int32Array",
              "InternalError", "JavaException", "Uint16Array", "Uint32Array", "Uint8ClampedArray"})
            words.insert(QLatin1String(builtIn));
        return words;
    }();
    return known.contains(word) || isKnownFunction(word);
}

// Returns the properties and getters that a setting or its entries ask of $message in vain.
QStringList unknownMembersOfMessage(const PropertyTree &setting)
{
    QStringList unknown;
    for (const PropertyTree &child : setting.children)
        unknown += unknownMembersOfMessage(child);

    // A template can have its own $message, as in #foreach($message in $list).
    static const QRegularExpression own(
        uR"(#\{?(?:set|foreach|macro)\b[\s}(\w$]*\$\{?message[\s})=])"_s);
    static const QRegularExpression member(uR"((?<!\\)\$!?\{?message\.(\w++)(\(\)|(?!\()))"_s);
    const QString text = QString::fromUtf8(setting.text);
    if (!text.contains(member) || text.contains(own))
        return unknown;

    const ConnectorMessage anyMessage;
    const TemplateValue message = messageTemplateValue(anyMessage, {});
    for (const QRegularExpressionMatch &match : member.globalMatch(text)) {
        const QByteArray name = match.captured(1).toUtf8();
        const TemplateCall call = match.captured(2).isEmpty() ? readProperty(message, name)
                                                              : callMethod(message, name, {});
        if (call.outcome == TemplateCall::Outcome::NoSuchMethod)
            unknown << match.captured(1) + match.captured(2);
    }
    return unknown;
}

class NameChecker
{
public:
    NameChecker(const ChannelConfig &config, const ChannelServices &services,
                const ValidationContext &validation)
        : m_config(config), m_services(services), m_around(validation), m_known(engineKeys()),
          m_templates(config.id, services.codeTemplates, validation.libraries, services.analyses)
    {
        if (isBridgeLinkChannel(config.document)) {
            for (const HeaderVariable &variable : headerVariables)
                m_known.insert(variable.inBridgeLink.toString());
        }
        for (const ConnectorConfig &destination : config.destinations) {
            m_destinations.insert(destination.name);
            m_destinations.insert(u"d%1"_s.arg(destination.metaDataId));
        }
        const ConnectorType *source = services.connectors.find(config.source.transportName,
                                                               ConnectorMode::Source);
        if (source && source->sourceMapKeys)
            m_known.insert(source->sourceMapKeys->begin(), source->sourceMapKeys->end());
        else
            m_sourceMaySetAnyKey = true;
    }

    std::vector<ChannelProblem> check()
    {
        collectSharedCode();
        const std::vector<ChannelScript> scripts = scriptsOfChannel(m_config, m_services.connectors,
                                                                    m_services.scriptLimits.access);
        for (const ChannelScript &script : scripts)
            collectOf(script);
        m_report.merge(checkStaleHelpers(scripts));
        if (const std::optional<ChannelScript> batch = batchScriptOf(m_config)) {
            declare({u"reader"_s}, {CodeContext::Batch});
            collectOf(*batch);
        }
        collectTemplates();
        checkPieces();
        words();
        undeclaredVariables();
        responseVariable();
        destinationSteps();
        return m_report.take();
    }

    std::vector<ChannelProblem> checkGlobalScripts()
    {
        collectSharedCode();
        for (const ChannelScript &script : globalScriptsOf(m_services.globalScripts))
            collectOf(script);
        // Variables and destinations are those of whichever channel runs the script.
        m_names.mayPutAnything = true;
        for (Piece &piece : m_pieces)
            std::erase_if(piece.uses,
                          [](const NameUse &use) { return use.in == In::Destinations; });
        checkPieces();
        undeclaredVariables();
        return m_report.take();
    }

private:
    void checkPieces()
    {
        for (const Piece &piece : m_pieces) {
            std::set<QString> reported;
            for (const NameUse &use : piece.uses) {
                if (!reported.contains(use.name) && checkUse({piece, use.line}, use, piece))
                    reported.insert(use.name);
            }
        }
    }

    // Collects the identifiers that a script uses, and those that it declares for `contexts`.
    void collectWords(const QByteArray &text,
                      const std::set<CodeContext> &contexts = allCodeContexts(),
                      const std::shared_ptr<AnalysisCache> &cache = {})
    {
        const auto names = AnalysisCache::get(cache, text, namesIn);
        m_words.insert(names->mentioned.begin(), names->mentioned.end());
        declare(AnalysisCache::get(cache, text, variablesIn)->declared, contexts);
        for (const char *importer : {"importPackage", "importClass", "JavaImporter"})
            m_hasImports |= text.contains(importer); // Imports define unknown names.
        m_namesLookupPackage |= text.contains("dynamiclookup");
    }

    void declare(const std::set<QString> &names, const std::set<CodeContext> &contexts)
    {
        for (const QString &name : names) {
            for (const CodeContext context : contexts)
                m_declared[name].insert(context);
        }
    }

    void collectSharedCode()
    {
        for (const CodeTemplate &codeTemplate : m_services.codeTemplates) {
            m_names.add(*AnalysisCache::get(m_services.analyses, codeTemplate.code, namesIn));
            collectWords(codeTemplate.code, codeTemplate.contexts, m_services.analyses);
        }
        for (const QString &global :
             {m_services.globalScripts.preprocessing, m_services.globalScripts.postprocessing,
              m_services.globalScripts.deploy, m_services.globalScripts.undeploy}) {
            m_names.add(namesIn(global.toUtf8()));
            collectWords(global.toUtf8());
        }
    }

    void collectOf(const ChannelScript &script)
    {
        if (script.element)
            valuesAndWords(*script.element, script.location, script.where);
        const bool isUnread = script.element
            && !withheldScriptFiles(*script.element, m_services.scriptLimits.access).isEmpty();
        if (!script.text || isUnread) {
            m_names.mayPutAnything = m_names.mayDefineAnything = true;
            return;
        }
        if (!script.element)
            collectWords(*script.text);
        NameUses names = namesIn(*script.text);
        m_names.add(names);
        VariableUses variables = variablesIn(*script.text);
        declare(variables.declared, allCodeContexts());
        m_pieces.push_back({script.location, script.where, std::move(names.uses),
                            !script.element || hasOwnScript(*script.element),
                            std::move(variables.reads), contextOfScript(script.location)});
    }

    // Collects expression fields and identifiers, including those inside Iterators.
    void valuesAndWords(const ScriptElement &element, const ProblemLocation &location,
                        const QString &where)
    {
        for (FormValue &value : formValues(element, location, where))
            m_values.push_back(std::move(value));
        if (comparesOnlyTexts(element)) {
            ProblemLocation field = location;
            field.field = "field";
            m_report.add(
                diagnostic("constant-condition/rule"_code, {element.properties.trimmed("field")}),
                field, where);
        }
        if (hasOwnScript(element)) {
            const Result<QByteArray> text = elementScript(element, m_services.scriptLimits.access);
            collectWords(text ? *text : QByteArray());
        }
        for (const char *setting : {"field", "messageSegment", "sourceXml", "template",
                                    "properties/target", "properties/indexVariable"})
            collectWords(element.properties.value(setting));
        for (const ScriptElement &child : childElements(element)) {
            if (child.enabled)
                valuesAndWords(child, {location.connector, location.part, child.sequenceNumber},
                               where + u", '%1' in it"_s.arg(child.name));
        }
    }

    void collectTemplates()
    {
        for (const ConnectorConfig *connector : runningConnectors(m_config)) {
            const ConnectorType *type = m_services.connectors.find(connector->transportName,
                                                                   connector->mode);
            if (!type)
                continue;
            const QByteArrayList startKeys = startVariableKeys(*type, connector->properties);
            for (const PropertySpec &spec :
                 effectiveSpecs(type->properties, connector->properties)) {
                const bool isForStart = startKeys.contains(spec.key)
                    && isInUse(spec, *type, connector->properties);
                const PropertyTree *property = spec.use == PropertyUse::Template || isForStart
                    ? connector->properties.find(spec.key)
                    : nullptr;
                if (!property)
                    continue;
                Piece piece{
                    {connector->metaDataId, ProblemPart::Properties, QString::fromUtf8(spec.key)},
                    u"%1 (%2), %3"_s.arg(describeConnector(*connector), connector->transportName,
                                         spec.label),
                    {},
                    spec.kind == PropertyKind::MultiLine};
                piece.isConnectionSetting = describesConnection(spec)
                    && isInUse(spec, *type, connector->properties);
                // A warning about the variable in "pa$word" would quote a part of the password.
                const bool isPassword = spec.kind == PropertyKind::Password;
                collectTexts(*property, isForStart ? In::ConfigurationMap : In::AllMaps,
                             isForStart || isPassword ? Braces::Required : Braces::Optional,
                             piece.uses);
                if (!isPassword && isInUse(spec, *type, connector->properties))
                    checkMessageMembers(*property, piece);
                const bool isPath = targetOf(spec) == TemplateTarget::Folder
                    || targetOf(spec) == TemplateTarget::FileName;
                if (isPath && connector->mode == ConnectorMode::Source
                    && isInUse(spec, *type, connector->properties))
                    checkSourcePath(piece);
                m_pieces.push_back(std::move(piece));
            }
        }
    }

    void checkSourcePath(const Piece &piece)
    {
        if (m_names.mayPutAnything)
            return;
        for (const NameUse &use : piece.uses) {
            const bool isOnlyInMessage = m_names.put.contains(use.name)
                && !m_names.putShared.contains(use.name) && !m_known.contains(use.name)
                && !isDefinedExternally(use.name);
            if (isOnlyInMessage) {
                m_report.add(diagnostic("variable-out-of-scope"_code, {use.name}), piece.location,
                             piece.where);
            }
        }
    }

    void checkMessageMembers(const PropertyTree &setting, const Piece &piece)
    {
        QStringList unknown = unknownMembersOfMessage(setting);
        if (unknown.isEmpty() || m_names.put.contains(u"message"_s))
            return;

        unknown.removeDuplicates();
        m_report.add(diagnostic("unknown-message-property"_code, {unknown.join(u" or "_s)}),
                     piece.location, piece.where);
    }

    enum class Braces { Required, Optional };
    static void collectTexts(const PropertyTree &property, In in, Braces braces,
                             std::vector<NameUse> &uses)
    {
        for (const QByteArray &name : TemplateText(property.text).variables()) {
            qsizetype at = property.text.indexOf("${" + name);
            if (at < 0 && braces == Braces::Required)
                continue;
            for (const char *start : {"$!{", "$!", "$"})
                at = at < 0 ? property.text.indexOf(start + name) : at;
            uses.push_back(
                {in, QString::fromUtf8(name), 1 + int(property.text.left(at).count('\n'))});
        }
        for (const PropertyTree &child : property.children)
            collectTexts(child, in, braces, uses);
    }

    bool isUnknown(const NameUse &use, const Piece &piece) const
    {
        switch (use.in) {
        case In::Functions:
            return !m_names.mayDefineAnything && !m_names.mentioned.contains(use.name)
                && !isKnownFunction(use.name);
        case In::Destinations: return !m_destinations.contains(use.name);
        case In::ChannelMap:
        case In::ConnectorMap: return !isPut(use.name);
        case In::ResponseMap: return !isPut(use.name) && !m_destinations.contains(use.name);
        case In::AllMaps:
            return (!m_sourceMaySetAnyKey || piece.isConnectionSetting) && !isPut(use.name)
                && !m_destinations.contains(use.name) && !isDefinedExternally(use.name);
        case In::ConfigurationMap:
            if (piece.context == CodeContext::None) // A setting also reads the global maps.
                return !isPut(use.name) && !isDefinedExternally(use.name);
            return !m_services.configurationMap.current()->contains(use.name)
                && !m_names.optionalKeys.contains(use.name);
        case In::ChannelNames: return !hasChannel(&ChannelConfig::name, use.name);
        case In::ChannelIds: return !hasChannel(&ChannelConfig::id, use.name);
        case In::LookupTables: {
            const ScriptLookups *lookups = m_services.scriptServices.lookups;
            return !hasOwnLookupHelper() && lookups && !lookups->find(use.name);
        }
        case In::LookupMethods:
            return !hasOwnLookupHelper()
                && std::ranges::count(scriptNames(), QString(u"LookupHelper."_s + use.name),
                                      &ScriptName::name)
                == 0;
        }
        return false;
    }

    // A site that has moved from BridgeLink to OIE may define a substitute in a code template.
    bool hasOwnLookupHelper() const
    {
        return m_declared.contains(u"LookupHelper"_s) && !m_namesLookupPackage;
    }

    bool hasChannel(QString ChannelConfig::*member, const QString &value) const
    {
        return m_config.*member == value
            || std::ranges::any_of(m_around.otherChannels, [&](const OtherChannel &other) {
                   return (*other.config).*member == value;
               });
    }

    bool isPut(const QString &name) const
    {
        return m_names.mayPutAnything || m_names.put.contains(name) || m_known.contains(name)
            || destinationKeys().contains(name);
    }

    // Returns whether the configuration map or another channel may supply the variable.
    bool isDefinedExternally(const QString &name) const
    {
        if (m_services.configurationMap.current()->contains(name))
            return true;
        const QByteArray text = name.toUtf8();
        const auto wordsOf = [](const ChannelConfig &config) {
            return SuppliedWords(config.document);
        };
        return std::ranges::any_of(m_around.otherChannels, [&](const OtherChannel &neighbor) {
            return !neighbor.analysis(wordsOf)->rulesOut(text)
                && maySupplyVariable(neighbor.config->document, text);
        });
    }

    ChannelProblem &warn(const UseSite &site, const Diagnostic &found)
    {
        ChannelProblem &warning = m_report.add(found, site.location, site.where);
        if (!site.sharedPlace.isEmpty())
            warning.cause = site.sharedPlace + found.text();
        return warning;
    }

    // For what has one remedy, however many scripts and channels it affects.
    void warnOnce(const UseSite &site, const Diagnostic &found, const QString &cause)
    {
        if (m_saidOnce.insert(found.text()).second)
            warn(site, found).cause = cause;
    }

    void warnOfMissingData(const UseSite &site, const Diagnostic &found)
    {
        warnOnce(site, found, found.text());
    }

    // Returns whether the name is missing.
    bool checkUse(const UseSite &site, const NameUse &use, const Piece &piece)
    {
        if (use.in == In::Functions && isInUnavailableTemplate(site, use.name, piece))
            return true;
        if (!isUnknown(use, piece))
            return false;

        switch (use.in) {
        case In::Functions: {
            ChannelProblem &warning = warn(site, diagnostic("undefined-function"_code, {use.name}));
            warning.cause = warning.text(); // One library has it for all channels.
            break;
        }
        case In::Destinations:
            warn(site, diagnostic("unknown-destination/name"_code, {use.name}));
            break;
        case In::ChannelNames:
        case In::ChannelIds:
            warn(site,
                 diagnostic(use.in == In::ChannelIds ? "unknown-channel/id"_code
                                                     : "unknown-channel/name"_code,
                            {use.name}));
            break;
        case In::ConfigurationMap:
            if (warnOfDottedKey(site, use.name, piece))
                break;
            warnOfMissingData(site, diagnostic("missing-configuration-key"_code, {use.name}));
            break;
        case In::LookupTables:
            warnOfMissingData(site, diagnostic("unknown-lookup-table"_code, {use.name}));
            break;
        case In::LookupMethods:
            warn(site, diagnostic("unsupported-lookup-method"_code, {use.name}));
            break;
        case In::AllMaps: {
            if (warnOfDottedKey(site, use.name, piece))
                break;
            ChannelProblem &warning = warn(
                site, diagnostic("undefined-map-variable/any-map"_code, {use.name}));
            // What the settings of several channels lack is a key of the configuration map.
            if (piece.context == CodeContext::None)
                warning.cause = warning.text();
            break;
        }
        case In::ChannelMap:
        case In::ConnectorMap:
        case In::ResponseMap:
            warn(site, diagnostic("undefined-map-variable/script"_code, {use.name}));
            break;
        }
        return true;
    }

    // In a template, ${api.url} reads the variable "api". Warns and returns true if `name` is such
    // a beginning of a key of the configuration map.
    bool warnOfDottedKey(const UseSite &site, const QString &name, const Piece &piece)
    {
        if (piece.context != CodeContext::None)
            return false;
        for (const QString &key : m_services.configurationMap.current()->keys()) {
            if (key.startsWith(name + u'.')) {
                warn(site, diagnostic("undefined-map-variable/dotted-key"_code, {name, key}));
                return true;
            }
        }
        return false;
    }

    // Warns and returns true if only a code template that the script does not get defines `name`.
    // If the script gets it, checks what its function needs in turn.
    bool isInUnavailableTemplate(const UseSite &site, const QString &name, const Piece &piece)
    {
        const TemplateIndex::Definition *definition = isKnownWord(name)
            ? nullptr
            : m_templates.find(name, site.context);
        if (!definition)
            return false;

        const CodeTemplate &codeTemplate = *definition->codeTemplate;
        if (codeTemplate.contexts.contains(site.context)) {
            checkTemplateFunction(site, *definition, piece);
            return false;
        }

        const auto declared = m_declared.find(name);
        if ((declared != m_declared.end() && declared->second.contains(site.context))
            || mayBeImported(name))
            return false;

        if (const QString &library = definition->disabledLibrary; !library.isEmpty()) {
            warnOnce(site, diagnostic("library-not-enabled"_code, {name, library}),
                     u"library "_s + library);
            return true;
        }

        const QString context = codeContextLabel(site.context);
        warnOnce(site,
                 diagnostic("missing-template-context"_code, {name, codeTemplate.name, context}),
                 u"context %1 of %2"_s.arg(context, codeTemplate.name));
        return true;
    }

    void checkTemplateFunction(const UseSite &site, const TemplateIndex::Definition &definition,
                               const Piece &piece)
    {
        constexpr int maxDepth = 50; // A generated template must not exhaust the stack.
        if (m_templateDepth == maxDepth
            || !m_checkedFunctions.emplace(&definition, site.context).second)
            return;

        ++m_templateDepth;
        for (const NameUse &use : definition.uses) {
            // Variables and destinations are left out: a shared function must cope with their
            // absence.
            if (use.in != In::Functions && use.in != In::ConfigurationMap
                && use.in != In::ChannelNames && use.in != In::ChannelIds
                && use.in != In::LookupTables && use.in != In::LookupMethods)
                continue;
            UseSite inner(piece, site.location.line);
            inner.where += u", through line %1 of '%2'"_s.arg(use.line).arg(
                definition.codeTemplate->name);
            inner.sharedPlace = u"%1:%2 "_s.arg(definition.codeTemplate->id,
                                                QString::number(use.line));
            if (!m_missingInTemplates.contains(use.name) && checkUse(inner, use, piece))
                m_missingInTemplates.insert(use.name);
        }
        --m_templateDepth;
    }

    // Imports define the names of classes.
    bool mayBeImported(const QString &name) const { return m_hasImports && name.front().isUpper(); }

    // Unquoted text such as ADT^A01 is valid JavaScript and would fail only at run time.
    void words()
    {
        if (m_names.mayDefineAnything || m_hasImports)
            return;
        for (const FormValue &value : m_values) {
            // In these expressions an identifier may be a key, a parameter or an XML child name.
            const bool isInvolved = value.text.contains('{') || value.text.contains('=')
                || value.text.contains(".(") || value.text.contains("::");
            const std::set<QString> mentioned = isInvolved ? std::set<QString>()
                                                           : namesIn(value.text).mentioned;
            const auto unknown = std::find_if(
                mentioned.begin(), mentioned.end(), [this](const QString &word) {
                    return !isKnownWord(word) && !m_words.contains(word);
                });
            if (unknown != mentioned.end())
                m_report.add(diagnostic("unquoted-text"_code, {*unknown}), value.location,
                             value.where);
        }
    }

    void undeclaredVariables()
    {
        // The scripts of a Database Reader and of the attachment handler get these.
        declare({u"results"_s, u"resultMap"_s, u"mirth_attachments"_s}, allCodeContexts());
        for (const Piece &piece : m_pieces) {
            std::set<QString> seen;
            std::set<int> reportedLines;
            for (const auto &[name, line] : piece.reads) {
                const UseSite site(piece, line);
                if (!seen.insert(name).second || isInUnavailableTemplate(site, name, piece)
                    || m_names.mayDefineAnything || !piece.hasLines || mayBeImported(name)
                    || m_declared.contains(name) || isKnownWord(name)
                    || !reportedLines.insert(line).second)
                    continue;
                const bool isClass = name.front().isUpper();
                DiagnosticCode code = isClass ? "undeclared-variable/class"_code
                                              : "undeclared-variable"_code;
                if (name == u"messageObject")
                    code = "undeclared-variable/message-object"_code;
                ChannelProblem &warning = warn(site, diagnostic(code, {name}));
                if (isClass) // One library or plugin has it for all channels.
                    warning.cause = warning.text();
            }
        }
    }

    void responseVariable()
    {
        const SourceSettings settings = SourceSettings::from(m_config.source.properties);
        const QString &wanted = settings.responseVariable;
        const bool isFixed = wanted.isEmpty() || wanted == QLatin1String("None")
            || wanted == QLatin1String("Postprocessor")
            || wanted.startsWith(QLatin1String("Auto-generate"));
        // Only scripts can get a destination's response by its name.
        const bool isDestination = std::ranges::any_of(
            m_config.destinations, [&wanted](const ConnectorConfig &destination) {
                return wanted == u"d%1"_s.arg(destination.metaDataId);
            });
        if (isFixed || !settings.respondAfterProcessing
            || (isDestination && m_destinations.contains(wanted)) || m_names.mayPutAnything
            || m_names.put.contains(wanted))
            return;
        m_report.add(diagnostic("unknown-response"_code, {wanted}),
                     {sourceMetaDataId, ProblemPart::Properties,
                      u"sourceConnectorProperties/responseVariable"_s},
                     describeConnector(m_config.source));
    }

    // Destination Set Filter steps name destinations by their numbers.
    void destinationSteps()
    {
        const std::vector<ScriptElement> &steps = m_config.source.transformer.steps;
        for (size_t i = 0; i < steps.size(); ++i) {
            const PropertyTree *ids = steps[i].enabled
                    && elementKind(steps[i]) == "DestinationSetFilterStep"
                ? steps[i].properties.child("metaDataIds")
                : nullptr;
            for (const PropertyTree &id : ids ? ids->children : std::vector<PropertyTree>()) {
                const MetaDataId number = id.text.trimmed().toInt();
                if (m_config.connector(number) && number != sourceMetaDataId)
                    continue;
                m_report.add(diagnostic("unknown-destination/id"_code, {QString::number(number)}),
                             {sourceMetaDataId, ProblemPart::Transformer, steps[i].sequenceNumber},
                             describeConnector(m_config.source) + QLatin1String(", ")
                                 + elementName(ElementList::Steps, i, steps));
            }
        }
    }

    const ChannelConfig &m_config;
    const ChannelServices &m_services;
    const ValidationContext &m_around;
    std::set<QString> m_known; // Predefined map keys.
    TemplateIndex m_templates;
    std::set<QString> m_destinations;
    bool m_sourceMaySetAnyKey = false;
    NameUses m_names; // Collected from all scripts.
    std::vector<Piece> m_pieces;
    std::vector<FormValue> m_values;
    std::set<QString> m_words; // Identifiers that occur in scripts.
    std::map<QString, std::set<CodeContext>> m_declared;
    std::set<std::pair<const TemplateIndex::Definition *, CodeContext>> m_checkedFunctions;
    std::set<QString> m_missingInTemplates;
    int m_templateDepth = 0;
    std::set<QString> m_saidOnce;
    bool m_hasImports = false;
    bool m_namesLookupPackage = false;
    ProblemReport m_report;
};

} // namespace

std::vector<ChannelProblem> checkUsedNames(const ChannelConfig &config,
                                           const ChannelServices &services,
                                           const ValidationContext &validation)
{
    return NameChecker(config, services, validation).check();
}

std::vector<ChannelProblem> checkNamesInGlobalScripts(const ChannelServices &services,
                                                      const ValidationContext &validation)
{
    const ChannelConfig noChannel{};
    return NameChecker(noChannel, services, validation).checkGlobalScripts();
}

} // namespace millrace
