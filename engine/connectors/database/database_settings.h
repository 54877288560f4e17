// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The settings that the Database Reader and Writer share. Thread-safe.

#include "engine/channel/spi/connector_type.h"

namespace millrace {

/// Returns the specs of the driver, the URL and the credentials.
std::vector<PropertySpec> databaseConnectionSpecs(PropertyUse use);
/// Returns the spec of `<useScript>`.
PropertySpec useScriptSpec();
/// Fails with NotFound if an action would create a SQLite file by connecting.
Result<void> checkDatabaseExists(const ActionRequest &request);

/// Adds the icon, summary, resources, actions and TLS settings to an otherwise complete descriptor.
void addDatabaseFeatures(ConnectorType &type);
/// Checks the shared settings, for a factory. Fails with Invalid, naming the property.
Result<void> checkDatabaseSettings(const ConnectorContext &context);
/// Returns the URL without credentials, or an empty string if a script makes the connection.
QString databaseSummary(const PropertyTree &properties);

} // namespace millrace
