// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/settings/property_values.h"

#include <algorithm>
#include <optional>

namespace millrace {

/// The settings that a form combines with the switch for a password into one choice.
struct AuthenticationKeys
{
    QByteArray oAuth;
    QByteArray proxy; ///< Empty if the connector has no proxy.
};

/// Returns those keys if `spec` is that switch, and its `siblings` offer OAuth too. Thread-safe.
inline std::optional<AuthenticationKeys> authenticationKeys(
    const PropertySpec &spec, const std::vector<PropertySpec> &siblings)
{
    if (!spec.key.endsWith("useAuthentication"))
        return std::nullopt;

    const auto keyEndingWith = [&siblings](const char *end) {
        const auto found = std::ranges::find_if(
            siblings, [end](const PropertySpec &other) { return other.key.endsWith(end); });
        return found == siblings.end() ? QByteArray() : found->key;
    };
    const AuthenticationKeys keys{keyEndingWith("OAuth/enabled"), keyEndingWith("useProxyServer")};
    return keys.oAuth.isEmpty() ? std::nullopt : std::optional(keys);
}

} // namespace millrace
