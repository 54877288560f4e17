// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

namespace millrace {

class ConfigurationValues;
class ScriptLookups;
struct ChannelConfig;
struct ChannelServices;

/// Identifies what a channel makes its content with: its revision, its code templates, the global
/// scripts, the lookup tables and the configuration map. A repair sends stored content again only
/// if that was made with the present basis. Thread-safe.
class ContentBasis
{
public:
    ContentBasis() = default;
    /// What `services` refers to must outlive this object.
    ContentBasis(const ChannelConfig &config, const ChannelServices &services);

    /// Returns a short digest, which stays the same across restarts and deployments until one of
    /// the parts changes. Returns an empty string for a default-constructed object.
    QString current() const;

private:
    QByteArray m_key;
    QByteArray m_code; ///< The digest of the parts that only a deployment changes.
    const ConfigurationValues *m_configuration = nullptr;
    const ScriptLookups *m_lookups = nullptr;
};

} // namespace millrace
