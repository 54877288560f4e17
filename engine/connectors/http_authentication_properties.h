// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The authentication settings of sources that serve HTTP, which OIE keeps in
/// `<pluginProperties>`. The functions can be called from any thread.

#include "engine/channel/spi/connector_type.h"

namespace millrace {

/// OIE's Authentication Type.
enum class ListenerAuthentication { None, Basic, Digest, JavaScript, OAuth2 };

/// Adds the settings of all authentication types to `type`.
void addAuthenticationSettings(ConnectorType &type);
/// Returns the selected type. Fails with Invalid if the properties contradict each other.
Result<ListenerAuthentication> listenerAuthentication(const PropertyTree &properties);
/// Returns the key of the setting `name` of an authentication type.
QByteArray authenticationKey(ListenerAuthentication authentication, const char *name);

} // namespace millrace
