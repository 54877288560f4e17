// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/validation/content_check.h"

#include "engine/channel/validation/channel_check.h"
#include "engine/settings/connector_content.h"
#include "engine/settings/property_values.h"

#include <algorithm>

namespace millrace {

namespace {

const PropertyTree *elementOfConnector(const ChannelConfig &config,
                                       const ConnectorConfig &connector)
{
    if (connector.isSource())
        return config.document.child("sourceConnector");
    const PropertyTree *list = config.document.child("destinationConnectors");
    const auto row = size_t(&connector - config.destinations.data());
    return list && row < list->children.size() ? &list->children[row] : nullptr;
}

// Binary data passes through any data type that does not parse it, and a preprocessor may decode
// it.
bool parsesBinaryData(const ChannelConfig &config)
{
    const auto parses = [](const ConnectorConfig *connector) {
        return connector->transformer.hasEnabledStep()
            || std::ranges::any_of(connector->filter.rules, &ScriptElement::enabled);
    };
    const QString &handler = config.attachmentHandler.type;
    return std::ranges::any_of(runningConnectors(config), parses)
        && (handler.isEmpty() || handler == u"None")
        && !config.document.string("preprocessingScript")
                .contains(u"decode"_s, Qt::CaseInsensitive);
}

std::optional<Diagnostic> dataTypeMismatch(const ChannelConfig &config,
                                           const ConnectorConfig &connector, const QString &fixed,
                                           const QString &actual)
{
    if (dataTypeSuits(actual, fixed))
        return std::nullopt;
    if (!connector.isSource())
        return diagnostic("data-type-mismatch/destination"_code, {fixed, actual});
    if (fixed != u"RAW")
        return diagnostic("data-type-mismatch/source"_code, {fixed, actual});
    if (parsesBinaryData(config))
        return diagnostic("data-type-mismatch/binary"_code, {actual});
    return std::nullopt;
}

} // namespace

std::vector<ChannelProblem> checkConnectorContent(const ChannelConfig &config,
                                                  const ConnectorRegistry &connectors)
{
    const ConnectorType *source = connectors.find(config.source.transportName,
                                                  ConnectorMode::Source);
    std::vector<ChannelProblem> problems;
    for (const ConnectorConfig *connector : runningConnectors(config)) {
        const ConnectorType *type = connectors.find(connector->transportName, connector->mode);
        const PropertyTree *element = elementOfConnector(config, *connector);
        if (!type || !element)
            continue;
        const auto warn = [&](const Diagnostic &found, const QByteArray &key) {
            const ConnectorResource setting{{.key = key}, connector, type};
            problems.push_back({found, setting.location(), setting.where()});
        };

        const PropertyTree &properties = connector->properties;
        const ConnectorContent content = connectorContent(config.document, *element, source);
        const std::optional<Diagnostic> mismatch = dataTypeMismatch(
            config, *connector, fixedDataType(type, properties), content.dataType);
        if (mismatch && connector->isSource()) {
            problems.push_back(
                {*mismatch,
                 {sourceMetaDataId, ProblemPart::DataTypes, {}, 0, "transformer/inboundDataType"},
                 describeConnector(*connector)});
        } else if (mismatch) {
            warn(*mismatch, type->payloadKey);
        }

        if (!connector->isSource() && config.attachmentHandler.type == dicomName
            && omitsPixelData(*type, properties, content))
            warn(diagnostic("omitted-pixel-data"_code), type->payloadKey);

        for (const SettingRule &rule : type->settingRules) {
            const QByteArrayList wanted = rule.warning ? rule.values(properties, content)
                                                       : QByteArrayList();
            const auto spec = std::ranges::find(type->properties, rule.keys.front(),
                                                &PropertySpec::key);
            if (!wanted.isEmpty() && wanted != ruleSettingValues(*type, rule, properties)
                && isInUse(*spec, *type, properties))
                warn(diagnostic(*rule.warning), spec->key);
        }
    }
    return problems;
}

} // namespace millrace
