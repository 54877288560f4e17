// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

namespace millrace {

/// The flag with which a destination fetches an access token for each send. The channel treats that
/// token as a credential, although it is in no setting.
inline constexpr char oAuthSwitchKey[] = "pluginProperties/millrace.OAuth/enabled";

} // namespace millrace
