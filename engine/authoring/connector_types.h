// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/config/connector_type_info.h"

namespace millrace::authoring {

/// Returns all supported connector types. Thread-safe; cannot fail.
const std::vector<ConnectorTypeInfo> &connectorTypes();

/// Returns the icon of a connector type, or a generic one if the type is not supported.
QString connectorIconName(const QString &transportName, ConnectorMode mode);

} // namespace millrace::authoring
