// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/validation/content_check.h"

#include "engine/channel/validation/channel_check.h"
#include "engine/model/scripts/script_text.h"
#include "engine/model/settings/connector_content.h"
#include "engine/model/settings/property_values.h"
#include "engine/script/analysis/element_check.h"
#include "engine/script/step_generator.h"

#include <QRegularExpression>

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

bool hasOneRowPerMessage(const ChannelConfig &config)
{
    const DataTypeConfig &type = config.source.transformer.inbound;
    return type.name == u"DELIMITED"
        && config.source.properties.flag("sourceConnectorProperties/processBatch", false)
        && type.properties.trimmed("batchProperties/splitType", u"Record"_s) == u"Record"
        && isEmptyScript(config.scripts.preprocessing);
}

// A field that was dragged from a whole file keeps the number of its row, as in msg['row'][1].
// The search ends at a step of another kind, which may add rows.
void findMissingRows(const ConnectorConfig &source, std::vector<ChannelProblem> &problems)
{
    static const QRegularExpression laterRow(uR"(\bmsg(\.row|\[['"]row['"]\])\[[1-9]\d*\])"_s);
    const auto check = [&](const std::vector<ScriptElement> &elements, ElementList list,
                           ProblemPart part, const char *field) {
        for (size_t index = 0; index < elements.size(); ++index) {
            const ScriptElement &element = elements[index];
            if (!element.enabled)
                continue;
            if (elementKind(element) != "MapperStep" && elementKind(element) != "RuleBuilderRule")
                return;
            const QString row = laterRow.match(element.properties.string(field)).captured();
            if (!row.isEmpty()) {
                problems.push_back(
                    {diagnostic("missing-row"_code, {row}),
                     {sourceMetaDataId, part, element.sequenceNumber, 0, field},
                     describeConnector(source) + u", "_s + elementName(list, index, elements)});
            }
        }
    };
    check(source.filter.rules, ElementList::Rules, ProblemPart::Filter, "field");
    check(source.transformer.steps, ElementList::Steps, ProblemPart::Transformer, "mapping");
}

} // namespace

std::vector<ChannelProblem> checkConnectorContent(const ChannelConfig &config,
                                                  const ConnectorRegistry &connectors)
{
    const ConnectorType *source = connectors.find(config.source.transportName,
                                                  ConnectorMode::Source);
    std::vector<ChannelProblem> problems;
    if (hasOneRowPerMessage(config))
        findMissingRows(config.source, problems);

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
