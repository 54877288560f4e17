// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Resolves variables in connector settings without a message. The functions can be called from any
/// thread.

#include "engine/channel/spi/connector_type.h"

namespace millrace {

/// Returns the keys of the settings whose variables are resolved when the connector starts. A
/// hidden one gets its default instead.
QByteArrayList startVariableKeys(const ConnectorTypeInfo &type, const PropertyTree &properties);

/// Returns `type` with its effectiveSpecs(), and with the settings of startVariableKeys() marked as
/// templates, whose values validation does not judge.
ConnectorType typeForValidation(ConnectorType type, const PropertyTree &properties);

/// Returns whether `spec` is a credential, or belongs to authentication or TLS.
bool isSecuritySetting(const PropertySpec &spec);

/// Resolves the setting `spec` in `properties` with `maps` and the channel of `context`. Fails with
/// Invalid if a `${variable}` is not set, which then remains as written while the others are
/// resolved, or if the template fails.
Result<void> resolveSetting(const PropertySpec &spec, PropertyTree &properties,
                            const ConnectorContext &context, const ScriptMaps &maps);

} // namespace millrace
