// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// How a channel file stores the settings of the kind Encoding. OIE must be able to run the file,
/// so As declared is the setting's default with the attribute `asDeclared="true"`, which OIE
/// ignores. Plugin properties, which it ignores as a whole, hold the value itself. The functions
/// are thread-safe and cannot fail.

#include "engine/model/config/property_tree.h"

namespace millrace {

/// The value that stands for As declared.
inline constexpr const char *encodingAsDeclared = "AS_DECLARED";
/// The value that stands for Default, which is UTF-8.
inline constexpr const char *defaultEncoding = "DEFAULT_ENCODING";
/// The key of an HTTP Listener's Request encoding.
inline constexpr const char *requestEncodingKey = "pluginProperties/millrace.RequestEncoding/name";

/// Returns whether `element` is an Encoding with the value As declared.
bool isEncodingAsDeclared(const PropertyTree &element);
/// Returns the value of the setting `key`, whose default is `defaultValue`.
QByteArray encodingValue(const PropertyTree &properties, QByteArrayView key,
                         const QByteArray &defaultValue = defaultEncoding);
/// Sets the value of the setting `key`, whose default is `defaultValue`.
void setEncodingValue(PropertyTree &properties, QByteArrayView key, const QByteArray &value,
                      const QByteArray &defaultValue = defaultEncoding);

} // namespace millrace
