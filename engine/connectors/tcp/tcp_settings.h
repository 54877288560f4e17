// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The properties that the TCP Listener and TCP Sender share. The functions can be called from any
/// thread.

#include "engine/base/result.h"
#include "engine/connectors/tcp/frame_codec.h"
#include "engine/model/config/property_spec.h"
#include "engine/model/config/property_tree.h"
#include "engine/model/settings/setting_schema.h"

#include <map>

namespace millrace {

/// Returns the specs of `<transmissionModeProperties>`.
std::vector<PropertySpec> frameSpecs();
/// Reads the frame delimiters. Fails with Invalid, naming the property, for an unknown mode,
/// malformed hexadecimal bytes or MLLP release 2.
Result<FrameFormat> readFrameFormat(const PropertyTree &properties);
/// Returns the spec of `<bufferSize>`.
PropertySpec bufferSizeSpec();
/// Reads the socket buffer size in bytes. Fails with Invalid if it is out of range.
Result<qint64> readBufferSize(const PropertyTree &properties);

/// Returns the ConnectorTypeInfo::elementClasses that frameSpecs() needs.
std::map<QByteArray, QByteArray> frameElementClasses();

/// Returns the settings of MLLP release 2, which readFrameFormat() requires to be off.
SettingSchema mllpV2Settings();

} // namespace millrace
