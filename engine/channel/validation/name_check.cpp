// SPDX-License-Identifier: GPL-3.0-or-later
// Warns about names in scripts and templates that nothing defines. To avoid false positives, the
// check gives up on computed keys, maps passed as values and sources with arbitrary source map
// keys.
#include "engine/base/literals.h"
#include "engine/channel/spi/template_text.h"
#include "engine/channel/validation/channel_check.h"
#include "engine/channel/validation/channel_scripts.h"
#include "engine/channel/validation/problem_report.h"
#include "engine/channel/validation/variable_uses.h"
#include "engine/script/analysis/name_uses.h"
#include "engine/script/step_generator.h"
#include "engine/settings/property_values.h"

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
};

// Map keys that the engine sets.
const std::set<QString> &engineKeys()
{
    static const std::set<QString> keys{
        u"mirth_source"_s,     u"mirth_type"_s,       u"mirth_version"_s,   u"batchId"_s,
        u"batchSequenceId"_s,  u"batchComplete"_s,    u"destinationSet"_s,  u"reprocessed"_s,
        u"replaced"_s,         u"sourceChannelId"_s,  u"sourceMessageId"_s, u"sourceChannelIds"_s,
        u"sourceMessageIds"_s, u"originalFilename"_s,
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
        return words;
    }();
    return known.contains(word) || isKnownFunction(word);
}

bool mentions(const PropertyTree &tree, const QByteArray &name)
{
    return tree.text.contains(name)
        || std::any_of(tree.children.begin(), tree.children.end(),
                       [&](const PropertyTree &child) { return mentions(child, name); });
}

class NameChecker
{
public:
    NameChecker(const ChannelConfig &config, const ChannelServices &services,
                const ValidationContext &validation)
        : m_config(config), m_services(services), m_around(validation), m_known(engineKeys())
    {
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
        collectScripts();
        collectTemplates();
        for (const Piece &piece : m_pieces) {
            std::set<QString> reported;
            for (const NameUse &use : piece.uses) {
                if (isUnknown(use) && reported.insert(use.name).second)
                    report(piece, use);
            }
        }
        words();
        undeclaredVariables();
        responseVariable();
        destinationSteps();
        return m_report.take();
    }

private:
    // Collects the identifiers that a script declares or uses.
    void collectWords(const QByteArray &text)
    {
        const NameUses names = namesIn(text);
        m_words.insert(names.mentioned.begin(), names.mentioned.end());
        m_declared.merge(variablesIn(text).declared);
        for (const char *importer : {"importPackage", "importClass", "JavaImporter"})
            m_hasImports |= text.contains(importer); // Imports define unknown names.
    }

    void collectScripts()
    {
        for (const CodeTemplate &codeTemplate : m_services.codeTemplates) {
            m_names.add(namesIn(codeTemplate.code));
            collectWords(codeTemplate.code);
        }
        for (const QString &global :
             {m_services.globalScripts.preprocessing, m_services.globalScripts.postprocessing,
              m_services.globalScripts.deploy, m_services.globalScripts.undeploy}) {
            m_names.add(namesIn(global.toUtf8()));
            collectWords(global.toUtf8());
        }
        for (const ChannelScript &script : scriptsOfChannel(m_config, m_services.connectors))
            collectOf(script);
    }

    void collectOf(const ChannelScript &script)
    {
        if (script.element)
            valuesAndWords(*script.element, script.location, script.where);
        const bool isProtected = script.element
            && !checkScriptFiles({*script.element}, m_services.scriptLimits.access);
        if (!script.text || isProtected) {
            m_names.mayPutAnything = m_names.mayDefineAnything = true;
            return;
        }
        if (!script.element)
            collectWords(*script.text);
        NameUses names = namesIn(*script.text);
        m_names.add(names);
        VariableUses variables = variablesIn(*script.text);
        m_declared.merge(variables.declared);
        m_pieces.push_back({script.location, script.where, std::move(names.uses),
                            !script.element || hasOwnScript(*script.element),
                            std::move(variables.reads)});
    }

    // Collects expression fields and identifiers, including those inside Iterators.
    void valuesAndWords(const ScriptElement &element, const ProblemLocation &location,
                        const QString &where)
    {
        for (FormValue &value : formValues(element, location, where))
            m_values.push_back(std::move(value));
        if (hasOwnScript(element)) {
            const Result<QByteArray> text = elementScript(element);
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
            for (const PropertySpec &spec :
                 effectiveSpecs(type->properties, connector->properties)) {
                const PropertyTree *property = spec.use == PropertyUse::Template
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
                collectTexts(*property, piece.uses);
                m_pieces.push_back(std::move(piece));
            }
        }
    }

    static void collectTexts(const PropertyTree &property, std::vector<NameUse> &uses)
    {
        for (const QByteArray &name : TemplateText(property.text).variables()) {
            const qsizetype at = property.text.indexOf("${" + name);
            uses.push_back({In::AllMaps, QString::fromUtf8(name),
                            1 + int(property.text.left(at).count('\n'))});
        }
        for (const PropertyTree &child : property.children)
            collectTexts(child, uses);
    }

    bool isUnknown(const NameUse &use) const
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
            return !m_sourceMaySetAnyKey && !isPut(use.name) && !m_destinations.contains(use.name)
                && !isDefinedExternally(use.name);
        }
        return false;
    }

    bool isPut(const QString &name) const
    {
        return m_names.mayPutAnything || m_names.put.contains(name) || m_known.contains(name);
    }

    // Returns whether the configuration map or another channel may supply the variable.
    bool isDefinedExternally(const QString &name) const
    {
        if (m_services.configurationMap.current()->contains(name))
            return true;
        const QByteArray text = name.toUtf8();
        return std::any_of(m_around.otherChannels.begin(), m_around.otherChannels.end(),
                           [&](const OtherChannel &neighbor) {
                               return mentions(neighbor.config->document, text);
                           });
    }

    void report(const Piece &piece, const NameUse &use)
    {
        ProblemLocation location = piece.location;
        location.line = piece.hasLines ? use.line : 0;
        const QString where = piece.hasLines ? u"%1, line %2"_s.arg(piece.where).arg(use.line)
                                             : piece.where;
        if (use.in == In::Functions) {
            m_report.warning(ProblemKind::Function, std::move(location), where,
                             u"there is no function %1() in this channel or its code "
                             "templates. Define it, or enable its library."_s.arg(use.name));
        } else if (use.in == In::Destinations) {
            m_report.warning(
                ProblemKind::Destination, std::move(location), where,
                u"no destination is named \"%1\". Names must match exactly."_s.arg(use.name));
        } else {
            m_report.warning(ProblemKind::Variable, std::move(location), where,
                             u"nothing in this channel sets the variable \"%1\". Map "
                             "it first, or correct the name."_s.arg(use.name));
        }
    }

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
                m_report.warning(ProblemKind::Word, value.location, value.where,
                                 u"%1 is not defined. Literal text needs quotes."_s.arg(*unknown));
        }
    }

    // Capitalized names are left alone, because they may be classes.
    void undeclaredVariables()
    {
        if (m_names.mayDefineAnything || m_hasImports)
            return;
        // The scripts of a Database Reader and of the attachment handler get these.
        m_declared.insert({u"results"_s, u"resultMap"_s, u"mirth_attachments"_s});
        for (const Piece &piece : m_pieces) {
            std::set<QString> reported;
            for (const auto &[name, line] : piece.reads) {
                if (!piece.hasLines || !name.front().isLower() || m_declared.contains(name)
                    || isKnownWord(name) || !reported.insert(name).second)
                    continue;
                ProblemLocation location = piece.location;
                location.line = line;
                m_report.warning(ProblemKind::Word, std::move(location),
                                 u"%1, line %2"_s.arg(piece.where).arg(line),
                                 u"%1 is not declared in this channel or its code "
                                 "templates."_s.arg(name));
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
        if (isFixed || !settings.respondAfterProcessing || m_destinations.contains(wanted)
            || m_names.mayPutAnything || m_names.put.contains(wanted))
            return;
        m_report.warning(
            ProblemKind::Response,
            {sourceMetaDataId, ProblemPart::Properties,
             u"sourceConnectorProperties/responseVariable"_s},
            describeConnector(m_config.source),
            u"the response is set to \"%1\", but there is no such destination and no "
            "script puts it into the response map. Choose another response."_s.arg(wanted));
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
                m_report.warning(
                    ProblemKind::Destination,
                    {sourceMetaDataId, ProblemPart::Transformer, steps[i].sequenceNumber},
                    describeConnector(m_config.source) + QLatin1String(", ")
                        + elementName(ElementList::Steps, i, steps[i]),
                    u"there is no destination %1. Choose an existing one."_s.arg(number));
            }
        }
    }

    const ChannelConfig &m_config;
    const ChannelServices &m_services;
    const ValidationContext &m_around;
    std::set<QString> m_known; // Predefined map keys.
    std::set<QString> m_destinations;
    bool m_sourceMaySetAnyKey = false;
    NameUses m_names; // Collected from all scripts.
    std::vector<Piece> m_pieces;
    std::vector<FormValue> m_values;
    std::set<QString> m_words; // Identifiers that occur in scripts.
    std::set<QString> m_declared;
    bool m_hasImports = false;
    ProblemReport m_report;
};

} // namespace

std::vector<ChannelProblem> checkUsedNames(const ChannelConfig &config,
                                           const ChannelServices &services,
                                           const ValidationContext &validation)
{
    return NameChecker(config, services, validation).check();
}

} // namespace millrace
