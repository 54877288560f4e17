// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/connector_types.h"

#include "engine/connectors/builtin_connectors.h"

namespace millrace::authoring {

const std::vector<ConnectorTypeInfo> &connectorTypes()
{
    static const std::vector<ConnectorTypeInfo> all = builtinConnectors().typeInfos();
    return all;
}

QString connectorIconName(const QString &transportName, ConnectorMode mode)
{
    const ConnectorTypeInfo *type = findConnectorType(connectorTypes(), transportName, mode);
    return type ? type->iconName : ConnectorTypeInfo().iconName;
}

} // namespace millrace::authoring
