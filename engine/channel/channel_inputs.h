// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/ids.h"

#include <map>

namespace millrace {

class ConfigurationValues;
class ScriptLookups;
struct ChannelConfig;
struct ChannelServices;

/// The digests of ChannelInputs at one moment.
struct InputDigests
{
    QByteArray shared = {};
    std::map<MetaDataId, QByteArray> connectors = {}; ///< The source and the enabled destinations.

    bool operator==(const InputDigests &) const = default;
};

/// Identifies what each stage of a channel makes its content with. A run records these digests, and
/// a repair restarts at the first stage whose digest has changed. They are keyed, so they reveal
/// nothing, and they stay the same across restarts and deployments. Thread-safe.
class ChannelInputs
{
public:
    ChannelInputs() = default; ///< All digests are empty.
    /// Reads the files of External Scripts. What `services` refers to must outlive this object.
    ChannelInputs(const ChannelConfig &config, const ChannelServices &services);

    /// Covers the code templates, the global scripts, the lookup tables and the configuration map.
    QByteArray shared() const;
    /// Covers the settings, rules and steps of a connector, but not when and how often it retries.
    /// That of the source also covers the channel's scripts and its attachment handler.
    QByteArray connector(MetaDataId id) const;
    InputDigests current() const { return {shared(), m_connectors}; }

private:
    QByteArray m_key;
    QByteArray m_sharedCode; ///< The part of shared() that only a deployment changes.
    std::map<MetaDataId, QByteArray> m_connectors;
    const ConfigurationValues *m_configuration = nullptr;
    const ScriptLookups *m_lookups = nullptr;
};

} // namespace millrace
