// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/channel_config.h"
#include "engine/model/property_spec.h"

namespace millrace {

/// Describes a connector type to editors.
struct ConnectorTypeInfo
{
    QString transportName;
    ConnectorMode mode = ConnectorMode::Source;
    QByteArray propertiesClass; ///< The OIE class of its properties element.
    std::vector<PropertySpec> properties;
};

namespace authoring {

/// Returns all supported connector types. Thread-safe.
const std::vector<ConnectorTypeInfo> &connectorTypes();

} // namespace authoring

} // namespace millrace
