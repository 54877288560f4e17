// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/validation/named_items.h"

#include "engine/channel/validation/channel_check.h"
#include "engine/model/settings/property_values.h"

namespace millrace {

namespace {

std::optional<DiagnosticCode> codeOfMissingItem(WorkspaceItem item)
{
    switch (item) {
    case WorkspaceItem::As4Profile: return "unknown-exchange-profile"_code;
    case WorkspaceItem::DocumentType: return "unknown-document-type"_code;
    default: return std::nullopt;
    }
}

} // namespace

std::vector<ChannelProblem> checkNamedItems(const ChannelConfig &config,
                                            const ConnectorRegistry &connectors)
{
    const auto &workspaceNames = connectors.limits().workspaceNames;
    std::vector<ChannelProblem> problems;
    for (const ConnectorConfig *connector : runningConnectors(config)) {
        const ConnectorType *type = connectors.find(connector->transportName, connector->mode);
        if (!type || !workspaceNames)
            continue;

        if (type->needsExchangeProfile
            && workspaceNames().as4ProfilesOf(config.id, config.name).isEmpty()) {
            const ConnectorResource listener{{}, connector, type};
            problems.push_back(
                {diagnostic("no-exchange-profile"_code), listener.location(), listener.where()});
        }
        for (const PropertySpec &spec : type->properties) {
            const std::optional<DiagnosticCode> code = codeOfMissingItem(spec.namedItem);
            if (!code)
                continue;
            const QString name = connector->properties.trimmed(spec.key);
            if (name.isEmpty() || hasVariable(name.toUtf8())
                || workspaceNames().of(spec.namedItem).contains(name))
                continue;
            const ConnectorResource setting{{.key = spec.key}, connector, type};
            problems.push_back({diagnostic(*code, {name}), setting.location(), setting.where()});
        }
    }
    return problems;
}

} // namespace millrace
