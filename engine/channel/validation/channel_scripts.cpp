// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/validation/channel_scripts.h"

#include "engine/base/literals.h"
#include "engine/channel/validation/channel_check.h"
#include "engine/script/analysis/element_check.h"
#include "engine/script/step_generator.h"
#include "engine/settings/property_values.h"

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
                           where + u", "_s + elementName(list, i, element),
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
