// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/isolation/connector_endpoints.h"

#include "engine/model/settings/property_values.h"

namespace millrace {

namespace {

// Returns text such as "sftp:" if the connector's folders are on a server.
QString schemeOfFolders(const ConnectorType &type, const PropertyTree &settings)
{
    for (const PropertySpec &spec : effectiveSpecs(type.properties, settings)) {
        if (spec.target == TemplateTarget::RemoteFolder)
            return settings.trimmed(spec.protocolKey).toLower() + u':';
    }
    return {};
}

bool pollsByScript(const ConnectorType &type, const PropertyTree &settings)
{
    const auto isScript = [&](const PropertySpec &spec) {
        return spec.kind == PropertyKind::Script && isInUse(spec, type, settings);
    };
    return type.mode == ConnectorMode::Source
        && std::ranges::any_of(effectiveSpecs(type.properties, settings), isScript);
}

} // namespace

std::vector<ConnectorEndpoint> endpointsOfConnector(const ConnectorType &type,
                                                    PropertyTree settings, const ChannelId &channel,
                                                    Isolation isolation)
{
    const auto role = type.mode == ConnectorMode::Source ? Endpoint::Role::Source
                                                         : Endpoint::Role::Destination;
    if (const auto jdbc = type.jdbcSettings ? type.jdbcSettings(settings) : std::nullopt) {
        const Endpoint database = Endpoint::ofDatabase(jdbc->url, role);
        return {{database, database.kind == Endpoint::Kind::Database}};
    }

    const QString scheme = schemeOfFolders(type, settings);
    if (type.isolateSettings && isolation == Isolation::Isolated)
        type.isolateSettings(settings);

    std::vector<ConnectorEndpoint> found;
    for (const ExternalResource &use : type.externalResources ? type.externalResources(settings)
                                                              : std::vector<ExternalResource>()) {
        using enum ExternalResource::Kind;
        switch (use.kind) {
        case Listens: found.push_back({Endpoint::ofListener({use.host, use.port})}); break;
        case Connects:
            found.push_back({Endpoint::ofHost({use.host, use.port}, role), !use.isAuxiliary});
            break;
        case ReadsFolder:
        case WritesFolder:
        case MovesFiles:
            if (!use.target.isEmpty() && (scheme.isEmpty() || isolation == Isolation::Isolated)) {
                const auto own = use.kind == ReadsFolder ? role : Endpoint::Role::Destination;
                found.push_back({Endpoint::ofFolder(scheme + use.target, own)});
            }
            break;
        case DeletesFiles:
        case SendsTo:
        case Subscribes: break;
        }
    }

    if (found.empty() && isolation == Isolation::Isolated && pollsByScript(type, settings))
        found.push_back({{Endpoint::Kind::Script, role, channel}, true});
    return found;
}

} // namespace millrace
