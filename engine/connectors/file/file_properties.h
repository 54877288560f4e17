// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The properties that the File Reader and File Writer share.

#include "engine/channel/spi/connector_type.h"

namespace millrace {

/// Returns the values of `scheme` that denote a remote server.
std::vector<QByteArray> remoteSchemes();

/// Returns the specs of `scheme` and `<schemeProperties>`.
std::vector<PropertySpec> schemeSpecs();
/// Returns the specs of the credentials and the timeout.
std::vector<PropertySpec> accountSpecs();
/// Returns the specs of the FTP and WebDAV options.
std::vector<PropertySpec> protocolSpecs();

/// Adds what the remote schemes need to an otherwise complete descriptor.
void addRemoteSchemes(ConnectorType &type);

/// Fails with Invalid if the settings do not fit the scheme, or a directory in use is a URL.
Result<void> checkScheme(const PropertyTree &properties);

/// Returns the folder, as a URL if it is remote.
QString folderSummary(const PropertyTree &properties);
/// Returns the folder joined with the file name or pattern in property `nameKey`.
QString pathSummary(const PropertyTree &properties, QByteArrayView nameKey);

} // namespace millrace
