// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/spi/connector_registry.h"

#include "engine/base/literals.h"

namespace millrace {

const ConnectorType *ConnectorRegistry::find(const QString &transportName, ConnectorMode mode) const
{
    for (const ConnectorType &type : m_types) {
        if (type.transportName == transportName && type.mode == mode)
            return &type;
    }
    return nullptr;
}

QString ConnectorRegistry::fixedEndpoint(const ConnectorConfig &connector) const
{
    const ConnectorType *type = find(connector.transportName, connector.mode);
    if (!type || !type->externalResources)
        return {};
    const std::vector<ExternalResource> resources = type->externalResources(connector.properties);
    if (resources.empty())
        return {};
    const ExternalResource &first = resources.front();
    return first.port != 0 ? u"%1:%2"_s.arg(first.host).arg(first.port) : first.target;
}

} // namespace millrace
