// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/connector_types.h"

#include "engine/connectors/builtin_connectors.h"

namespace millrace::authoring {

const std::vector<ConnectorTypeInfo> &connectorTypes()
{
    static const auto all = [] {
        const ConnectorRegistry registry = builtinConnectors();
        std::vector<ConnectorTypeInfo> types;
        for (const ConnectorType &type : registry.all())
            types.push_back({type.transportName, type.mode, type.propertiesClass, type.properties});
        return types;
    }();
    return all;
}

} // namespace millrace::authoring
