// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/validation/setting_check.h"

#include "engine/base/literals.h"
#include "engine/channel/settings/setting_variables.h"
#include "engine/channel/validation/channel_check.h"
#include "engine/datatype/data_type.h"
#include "engine/model/settings/setting_schema.h"
#include "engine/script/analysis/element_check.h"
#include "engine/script/step_generator.h"

#include <QRegularExpression>

#include <map>

namespace millrace {

namespace {

SettingSchema channelSchema()
{
    const QByteArray metadata = "exportData/metadata/";
    const QByteArray pruning = metadata + "pruningSettings/";
    const QByteArray column = "properties/metaDataColumns/*/";
    const QByteArray attachments = "properties/attachmentProperties/";
    QByteArrayList modes;
    for (const StorageMode mode : allStorageModes)
        modes.append(storageModeName(mode).toLatin1());
    return SettingSchema()
        .texts({"id", "name", "description", "revision", "version"})
        .texts({"preprocessingScript", "postprocessingScript", "deployScript", "undeployScript"})
        .numbers({"nextMetaDataId"})
        .opaque({"sourceConnector", "destinationConnectors"})
        .flags({"properties/clearGlobalChannelMap", "properties/storeAttachments",
                "properties/encryptData", "properties/encryptAttachments",
                "properties/encryptCustomMetaData", "properties/removeContentOnCompletion",
                "properties/removeOnlyFilteredOnCompletion",
                "properties/removeAttachmentsOnCompletion"})
        .choice("properties/messageStorageMode", modes)
        .choice("properties/initialState", {"STARTED", "PAUSED", "STOPPED"})
        .texts({column + "name", column + "mappingName"})
        .choice(column + "type", {"STRING", "NUMBER", "BOOLEAN", "TIMESTAMP"})
        .texts({attachments + "type", attachments + "className", attachments + "properties/*/*"})
        .flags({metadata + "enabled", pruning + "archiveEnabled", pruning + "pruneErroredMessages"})
        .numbers({pruning + "pruneMetaDataDays", pruning + "pruneContentDays"})
        .texts({"exportData/dependencyIds/*", "exportData/dependentIds/*"})
        .opaque({metadata + "lastModified", metadata + "userId", "exportData/channelTags",
                 "exportData/codeTemplateLibraries"});
}

SettingSchema connectorSchema(ConnectorMode mode)
{
    SettingSchema schema;
    schema.texts({"name", "transportName"})
        .numbers({"metaDataId"})
        .flags({"enabled", "waitForPrevious"})
        .choice("mode", {mode == ConnectorMode::Source ? "SOURCE" : "DESTINATION"})
        .opaque({"properties", "filter/elements/*"});
    QByteArrayList transformers{"transformer/"};
    if (mode == ConnectorMode::Destination)
        transformers.append("responseTransformer/");
    for (const QByteArray &transformer : std::as_const(transformers)) {
        schema.opaque({transformer + "elements/*"});
        for (const char *side : {"inbound", "outbound"}) {
            schema.texts({transformer + side + "DataType", transformer + side + "Template"})
                .opaque({transformer + side + "Properties"});
        }
    }
    return schema;
}

// Keyed by elementKind(). The script generator rejects unknown scopes, conditions and behaviors.
std::map<QByteArray, SettingSchema> elementSchemas()
{
    const auto step = [] {
        return SettingSchema().texts({"name", "sequenceNumber"}).flags({"enabled"});
    };

    const auto rule = [&] { return step().choice("operator", {"AND", "OR", "NONE"}); };
    const QByteArrayList mapping{"mapping", "defaultValue", "replacements/*/left",
                                 "replacements/*/right"};
    const QByteArrayList condition{"field", "condition", "values/*"};
    const QByteArrayList loop{"properties/target", "properties/indexVariable",
                              "properties/prefixSubstitutions/*"};
    return {
        {"JavaScriptStep", step().texts({"script"})},
        {"ExternalScriptStep", step().texts({"scriptPath"})},
        {"MapperStep", step().texts(mapping).texts({"variable", "scope"})},
        {"MessageBuilderStep", step().texts(mapping).texts({"messageSegment"})},
        {"XsltStep",
         step()
             .texts({"sourceXml", "resultVariable", "template", "customFactory"})
             .flags({"useCustomFactory"})},
        {"DestinationSetFilterStep",
         step().texts(condition).texts({"behavior"}).numbers({"metaDataIds/*"})},
        {"IteratorStep", step().texts(loop).opaque({"properties/children/*"})},
        {"JavaScriptRule", rule().texts({"script"})},
        {"ExternalScriptRule", rule().texts({"scriptPath"})},
        {"RuleBuilderRule", rule().texts(condition)},
        {"IteratorRule",
         rule()
             .texts(loop)
             .opaque({"properties/children/*"})
             .flags({"properties/intersectIterations", "properties/breakEarly"})},
    };
}

// An empty field compiles, but a rule then tests nothing, and a result gets no name.
QByteArrayList requiredFields(const QByteArray &kind)
{
    static const std::map<QByteArray, QByteArrayList> fields{
        {"MapperStep", {"variable"}},
        {"XsltStep", {"sourceXml", "resultVariable"}},
        {"DestinationSetFilterStep", {"field"}},
        {"IteratorStep", {"properties/target"}},
        {"RuleBuilderRule", {"field"}},
        {"IteratorRule", {"properties/target"}},
    };
    const auto found = fields.find(kind);
    return found == fields.end() ? QByteArrayList() : found->second;
}

// The properties of an attachment handler are map entries. They are checked as if their keys were
// element names.
std::vector<SettingProblem> attachmentSettingProblems(const ChannelConfig &channel)
{
    static const std::map<QString, QRegularExpression> keysByType{
        {u"Entire Message"_s, QRegularExpression(uR"(^identity\.mimetype$)"_s)},
        {u"JavaScript"_s, QRegularExpression(uR"(^javascript\.script$)"_s)},
        {u"Regex"_s,
         QRegularExpression(
             uR"(^(regex\.(pattern|mimetype)|(outbound\.)?regex\.replace(Key|Value))\d*$)"_s)}};
    const PropertyTree *entries = channel.document.find(
        "properties/attachmentProperties/properties");
    if (!entries)
        return {};

    const auto keys = keysByType.find(channel.attachmentHandler.type);
    SettingSchema schema;
    PropertyTree settings;
    for (const PropertyTree &entry : entries->children) {
        if (entry.children.size() != 2)
            return {SettingProblem{entry.name, diagnostic("malformed-setting/pair"_code)}};
        const QByteArray key = entry.children[0].text.trimmed();
        settings.children.push_back({key, {}, entry.children[1].text, {}});
        if (keys != keysByType.end() && keys->second.match(QString::fromUtf8(key)).hasMatch())
            schema.texts({key});
    }
    return schema.check(settings);
}

std::vector<SettingProblem> channelSettingProblems(const ChannelConfig &channel)
{
    std::vector<SettingProblem> problems = channelSchema().check(channel.document);
    for (SettingProblem &problem : problems) {
        // Files that were written by hand use -1 for "never".
        if (problem.path.contains("pruningSettings/") && problem.path.endsWith("Days")
            && channel.document.number(problem.path, 0) < 0) {
            problem.diagnostic = diagnostic("negative-pruning-period"_code);
        }
    }
    return problems;
}

class SettingReport
{
public:
    void add(const std::vector<SettingProblem> &problems, const ProblemLocation &owner,
             const QString &where)
    {
        for (const SettingProblem &problem : problems) {
            const QString path = QString::fromUtf8(problem.path);
            ProblemLocation location = owner;
            if (location.item.isEmpty())
                location.item = path;
            else
                location.field = problem.path;
            m_problems.push_back({problem.diagnostic, location, u"%1, %2"_s.arg(where, path)});
            // A fork of OIE writes its own settings into each connector.
            if (problem.diagnostic.is("unknown-setting"_code))
                m_problems.back().cause = u"setting "_s + path;
        }
    }

    void connector(const ConnectorConfig &config, const PropertyTree &element)
    {
        add(connectorSchema(config.mode).check(element),
            {config.metaDataId, ProblemPart::Properties}, describeConnector(config));
    }

    void properties(const ConnectorConfig &config, const ConnectorType &type)
    {
        SettingSchema schema = type.otherSettings;
        schema.properties(typeForValidation(type, config.properties).properties, config.properties);
        std::vector<SettingProblem> problems = schema.check(config.properties);
        if (type.overriddenSettings) {
            for (const SettingProblem &problem : type.overriddenSettings(config.properties))
                problems.push_back(problem);
        }
        add(problems, {config.metaDataId, ProblemPart::Properties},
            u"%1 (%2)"_s.arg(describeConnector(config), config.transportName));
    }

    void dataTypes(const ConnectorConfig &config, const TransformerConfig &transformer,
                   const QByteArray &element, const DataTypeRegistry &registry,
                   const QString &where)
    {
        for (const DataTypeConfig *side : {&transformer.inbound, &transformer.outbound}) {
            const DataTypeInfo *type = registry.find(side->name);
            if (!type)
                continue;
            const bool isInbound = side == &transformer.inbound;
            SettingSchema schema = type->otherSettings;
            // Types that only a script can split have no spec for this.
            schema.choice("batchProperties/splitType", {"JavaScript"});
            schema.properties(type->properties, side->properties);
            if (!isInbound || !SourceSettings::from(config.properties).processBatch)
                schema.texts({"batchProperties/splitType"});
            const QByteArray field = element
                + (isInbound ? "/inboundProperties" : "/outboundProperties");
            std::vector<SettingProblem> problems = schema.check(side->properties);
            // OIE's Administrator can leave the settings of the previous data type behind.
            const QByteArray className = side->properties.attribute("class");
            if (!className.isEmpty() && className != type->propertiesClass) {
                std::erase_if(problems,
                              [](const SettingProblem &problem) { return !problem.isError(); });
            }
            add(problems, {config.metaDataId, ProblemPart::DataTypes, {}, 0, field},
                where + (isInbound ? u", inbound data type"_s : u", outbound data type"_s));
        }
    }

    void elements(const std::vector<ScriptElement> &list, ProblemLocation location,
                  const QString &owner)
    {
        static const std::map<QByteArray, SettingSchema> schemas = elementSchemas();
        const QString noun = location.part == ProblemPart::Filter ? u"rule"_s : u"step"_s;
        int number = 0;
        for (const ScriptElement &element : list) {
            const QString where = u"%1, %2 %3 '%4'"_s.arg(owner, noun, QString::number(++number),
                                                          element.name);
            location.item = element.sequenceNumber;
            const auto schema = schemas.find(elementKind(element));
            if (!element.enabled || schema == schemas.end()) {
                // A malformed value reads as false, which would silently skip the element.
                PropertyTree switches = element.properties;
                std::erase_if(switches.children,
                              [](const PropertyTree &child) { return child.name != "enabled"; });
                add(SettingSchema().flags({"enabled"}).check(switches), location, where);
                continue;
            }
            std::vector<SettingProblem> problems = schema->second.check(element.properties);
            for (const QByteArray &key : requiredFields(schema->first)) {
                if (element.properties.trimmed(key).isEmpty())
                    problems.push_back({key, diagnostic("empty-setting"_code)});
            }
            for (const DoubtfulField &field : doubtfulFields(element))
                problems.push_back({field.key, field.diagnostic});
            add(problems, location, where);
            elements(childElements(element), location, where);
        }
    }

    std::vector<ChannelProblem> take() { return std::move(m_problems); }

private:
    std::vector<ChannelProblem> m_problems;
};

} // namespace

std::vector<ChannelProblem> checkConnectorSettings(const ConnectorConfig &connector,
                                                   const ConnectorType &type)
{
    SettingReport report;
    report.properties(connector, type);
    return report.take();
}

std::vector<ChannelProblem> checkChannelSettings(const ChannelConfig &channel,
                                                 const ConnectorRegistry &connectors,
                                                 const DataTypeRegistry &dataTypes)
{
    SettingReport report;
    report.add(channelSettingProblems(channel), {{}, ProblemPart::Summary}, u"Channel"_s);
    report.add(attachmentSettingProblems(channel), {{}, ProblemPart::Attachments},
               u"Attachment handler"_s);
    if (const PropertyTree *source = channel.document.child("sourceConnector"))
        report.connector(channel.source, *source);
    // This includes disabled destinations, because a malformed <enabled> reads as false.
    if (const PropertyTree *list = channel.document.child("destinationConnectors")) {
        for (size_t i = 0; i < std::min(list->children.size(), channel.destinations.size()); ++i)
            report.connector(channel.destinations[i], list->children[i]);
    }

    for (const ConnectorConfig *connector : runningConnectors(channel)) {
        const MetaDataId id = connector->metaDataId;
        const QString where = describeConnector(*connector);
        if (const ConnectorType *type = connectors.find(connector->transportName, connector->mode))
            report.properties(*connector, *type);
        report.dataTypes(*connector, connector->transformer, "transformer", dataTypes, where);
        report.elements(connector->filter.rules, {id, ProblemPart::Filter}, where);
        report.elements(connector->transformer.steps, {id, ProblemPart::Transformer}, where);
        if (const auto &response = connector->responseTransformer) {
            const QString responseWhere = u"Response of "_s + where;
            report.dataTypes(*connector, *response, "responseTransformer", dataTypes,
                             responseWhere);
            report.elements(response->steps, {id, ProblemPart::ResponseTransformer}, responseWhere);
        }
    }
    return report.take();
}

} // namespace millrace
