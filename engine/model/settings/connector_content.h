// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Reads from a channel's XML tree what the rules of connectors depend on. The functions accept
/// incomplete channels, cannot fail and can be called from any thread.

#include "engine/model/config/connector_type_info.h"

namespace millrace {

/// The data type of DICOM files, and the attachment handler that extracts their pixel data.
inline constexpr QLatin1String dicomName("DICOM");

/// Returns ConnectorTypeInfo::dataType for `properties`, or an empty string if `type` is null or
/// has none.
QString fixedDataType(const ConnectorTypeInfo *type, const PropertyTree &properties);
/// Returns whether the data type `actual` can read content of the data type `fixed`.
bool dataTypeSuits(const QString &actual, const QString &fixed);

/// Returns the content of `connector`, an element of `document`, except for
/// ConnectorContent::isFhir. `source` is the type of the channel's source, or null.
ConnectorContent connectorContent(const PropertyTree &document, const PropertyTree &connector,
                                  const ConnectorTypeInfo *source);

/// Returns the values that the settings of `rule` have in `properties`, or else by default.
QByteArrayList ruleSettingValues(const ConnectorTypeInfo &type, const SettingRule &rule,
                                 const PropertyTree &properties);

/// Returns whether a destination of `type` sends the message without the pixel data that the DICOM
/// attachment handler takes out of it.
bool omitsPixelData(const ConnectorTypeInfo &type, const PropertyTree &properties,
                    const ConnectorContent &content);

} // namespace millrace
