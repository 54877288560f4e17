// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The settings of the DICOM connectors. The functions can be called from any thread.

#include "engine/channel/spi/connector_type.h"
#include "engine/connectors/dicom/dicom_association.h"
#include "engine/net/tls.h"

namespace millrace {

/// Returns the properties of the DICOM Listener or Sender.
std::vector<PropertySpec> dicomSpecs(ConnectorMode mode);
/// Like addTlsSettings(), and shows the key store settings only while they are in use.
void addDicomTlsSettings(ConnectorType &type, TlsRole role);
/// Returns a warning for each setting that has been changed but has no effect in Millrace.
std::vector<SettingProblem> ineffectiveDicomSettings(const PropertyTree &properties,
                                                     ConnectorMode mode);

/// Reads the timeouts and sizes. Missing and empty settings have their defaults.
DicomLimits readDicomLimits(const PropertyTree &properties, const ConnectorLimits &limits,
                            ConnectorMode mode);
/// Reads an application entity title. Fails with Invalid, naming `key`.
Result<QByteArray> readDicomTitle(const PropertyTree &properties, QByteArrayView key,
                                  const QByteArray &defaultValue);
/// Like loadTls(), but also honors the key stores that only the DICOM connectors have.
Result<SharedTls> loadDicomTls(const ConnectorContext &context, TlsRole role);

} // namespace millrace
