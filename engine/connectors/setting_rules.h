// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The SettingRule values that several connectors have. The functions can be called from any
/// thread.

#include "engine/model/config/connector_type_info.h"

namespace millrace {

/// Adds the rules of all sources or all destinations, before those that `type` has: the response
/// follows the source queue, and a template that sends the message follows the data type DICOM.
void addSharedRules(ConnectorTypeInfo &type);

/// Returns whether a destination's template `payloadKey` is just a message that holds binary data.
bool sendsBinaryMessage(const PropertyTree &properties, const QByteArray &payloadKey,
                        const ConnectorContent &content);
/// Returns a rule that turns on the flag `key` while sendsBinaryMessage() is true.
SettingRule binaryPayloadRule(const QByteArray &key, const QByteArray &payloadKey);

} // namespace millrace
