// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The properties that the File Reader and File Writer share. Remote schemes are described so that
/// channel files keep their settings, but checkScheme() rejects them.

#include "engine/base/result.h"
#include "engine/model/property_spec.h"
#include "engine/model/property_tree.h"

namespace millrace {

/// Returns the values of `scheme` that denote a remote server.
std::vector<QByteArray> remoteSchemes();

/// Returns the spec of `scheme`.
PropertySpec schemeSpec(const QString &label);
/// Returns the specs of the credentials and the timeout.
std::vector<PropertySpec> accountSpecs();
/// Returns the specs of the FTP and WebDAV options.
std::vector<PropertySpec> protocolSpecs();

/// Fails with Invalid if the scheme is not FILE or a directory in use is a URL.
Result<void> checkScheme(const PropertyTree &properties);

/// Returns the folder joined with the file name or pattern in property `nameKey`.
QString pathSummary(const PropertyTree &properties, QByteArrayView nameKey);

} // namespace millrace
