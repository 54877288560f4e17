// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/validation/channel_scripts.h"

#include "engine/base/literals.h"
#include "engine/channel/validation/channel_check.h"
#include "engine/model/settings/property_values.h"
#include "engine/script/analysis/element_check.h"
#include "engine/script/step_generator.h"

namespace millrace {

namespace {

void addElementScripts(const ConnectorConfig &connector, ProblemPart part, const QString &where,
                       const std::vector<ScriptElement> &elements, const ScriptAccess &access,
                       std::vector<ChannelScript> &scripts)
{
    const ElementList list = part == ProblemPart::Filter ? ElementList::Rules : ElementList::Steps;
    for (size_t i = 0; i < elements.size(); ++i) {
        const ScriptElement &element = elements[i];
        if (!element.enabled)
            continue;
        const Result<QByteArray> text = list == ElementList::Steps ? stepScript(element, access)
                                                                   : ruleScript(element, access);
        scripts.push_back({{connector.metaDataId, part, element.sequenceNumber},
                           where + u", "_s + elementName(list, i, elements),
                           text ? std::optional(*text) : std::nullopt,
                           &element});
    }
}

void addConnectorScripts(const ConnectorConfig &connector, const ConnectorType *type,
                         const ScriptAccess &access, std::vector<ChannelScript> &scripts)
{
    const QString where = describeConnector(connector);
    addElementScripts(connector, ProblemPart::Filter, where, connector.filter.rules, access,
                      scripts);
    addElementScripts(connector, ProblemPart::Transformer, where, connector.transformer.steps,
                      access, scripts);
    if (connector.responseTransformer)
        addElementScripts(connector, ProblemPart::ResponseTransformer, u"Response of "_s + where,
                          connector.responseTransformer->steps, access, scripts);
    if (!type)
        return;
    for (const PropertySpec &spec : effectiveSpecs(type->properties, connector.properties)) {
        if (spec.kind == PropertyKind::Script && isInUse(spec, *type, connector.properties))
            scripts.push_back(
                {{connector.metaDataId, ProblemPart::Properties, QString::fromUtf8(spec.key)},
                 where,
                 connector.properties.value(spec.key)});
    }
}

} // namespace

std::vector<ChannelScript> scriptsOfChannel(const ChannelConfig &config,
                                            const ConnectorRegistry &connectors,
                                            const ScriptAccess &access)
{
    const auto own = [](const QString &item, const QString &where, const QString &text) {
        return ChannelScript{{{}, ProblemPart::Scripts, item}, where, text.toUtf8()};
    };
    std::vector<ChannelScript> scripts{
        own(u"Deploy"_s, u"Deploy script"_s, config.scripts.deploy),
        own(u"Undeploy"_s, u"Undeploy script"_s, config.scripts.undeploy),
        own(u"Preprocessor"_s, u"Preprocessor"_s, config.scripts.preprocessing),
        own(u"Postprocessor"_s, u"Postprocessor"_s, config.scripts.postprocessing),
        {{{}, ProblemPart::Attachments},
         u"Attachment handler"_s,
         config.attachmentHandler.properties.value(u"javascript.script"_s).toUtf8()},
    };
    for (const ConnectorConfig *connector : runningConnectors(config))
        addConnectorScripts(*connector, connectors.find(connector->transportName, connector->mode),
                            access, scripts);
    return scripts;
}

std::optional<ChannelScript> batchScriptOf(const ChannelConfig &config)
{
    const PropertyTree &inbound = config.source.transformer.inbound.properties;
    if (!SourceSettings::from(config.source.properties).processBatch
        || inbound.value("batchProperties/splitType").trimmed() != "JavaScript")
        return std::nullopt;
    return ChannelScript{{sourceMetaDataId,
                          ProblemPart::DataTypes,
                          {},
                          0,
                          "transformer/inboundProperties/batchProperties/batchScript"},
                         u"Batch script"_s,
                         inbound.value("batchProperties/batchScript")};
}

std::vector<ChannelScript> globalScriptsOf(const ChannelScripts &scripts)
{
    std::vector<ChannelScript> all;
    const auto add = [&all](const QString &item, const QString &where, const QString &text) {
        if (!text.trimmed().isEmpty()) // OIE replaces a blank one with its default.
            all.push_back({{{}, ProblemPart::GlobalScripts, item}, where, text.toUtf8()});
    };
    add(u"Deploy"_s, u"Global deploy script"_s, scripts.deploy);
    add(u"Undeploy"_s, u"Global undeploy script"_s, scripts.undeploy);
    add(u"Preprocessor"_s, u"Global preprocessor"_s, scripts.preprocessing);
    add(u"Postprocessor"_s, u"Global postprocessor"_s, scripts.postprocessing);
    return all;
}

ChannelScript scriptOfTemplate(const CodeTemplate &codeTemplate)
{
    return {{{}, ProblemPart::CodeTemplate, codeTemplate.id},
            u"Code template '%1'"_s.arg(codeTemplate.name),
            codeTemplate.code};
}

CodeContext contextOfScript(const ProblemLocation &location)
{
    const bool isSource = location.connector == sourceMetaDataId;
    switch (location.part) {
    case ProblemPart::Properties:
        return isSource ? CodeContext::SourceReceiver : CodeContext::DestinationDispatcher;
    case ProblemPart::Filter:
    case ProblemPart::Transformer:
        return isSource ? CodeContext::SourceFilterTransformer
                        : CodeContext::DestinationFilterTransformer;
    case ProblemPart::ResponseTransformer: return CodeContext::ResponseTransformer;
    case ProblemPart::Attachments: return CodeContext::Attachment;
    case ProblemPart::DataTypes: return CodeContext::Batch;
    case ProblemPart::GlobalScripts:
        return codeContextFromName(QByteArray("GLOBAL_" + location.item.toUpper().toLatin1()))
            .value_or(CodeContext::None);
    default:
        return codeContextFromName(QByteArray("CHANNEL_" + location.item.toUpper().toLatin1()))
            .value_or(CodeContext::None);
    }
}

QStringList scriptFilesOfChannel(const ChannelConfig &config)
{
    QStringList paths;
    for (const ConnectorConfig *connector : runningConnectors(config)) {
        paths += scriptFiles(connector->filter.rules) + scriptFiles(connector->transformer.steps);
        if (connector->responseTransformer)
            paths += scriptFiles(connector->responseTransformer->steps);
    }
    return paths;
}

} // namespace millrace
