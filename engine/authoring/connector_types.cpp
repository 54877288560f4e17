// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/connector_types.h"

#include "engine/authoring/starting_values.h"
#include "engine/connectors/builtin_connectors.h"

#include <algorithm>

namespace millrace::authoring {

const std::vector<ConnectorTypeInfo> &connectorTypes()
{
    static const std::vector<ConnectorTypeInfo> all = [] {
        std::vector<ConnectorTypeInfo> types = builtinConnectors().typeInfos();
        for (ConnectorTypeInfo &type : types)
            std::ranges::copy(startingRules(type), std::back_inserter(type.settingRules));
        return types;
    }();
    return all;
}

QString connectorIconName(const QString &transportName, ConnectorMode mode)
{
    const ConnectorTypeInfo *type = findConnectorType(connectorTypes(), transportName, mode);
    return type ? type->iconName : ConnectorTypeInfo().iconName;
}

} // namespace millrace::authoring
