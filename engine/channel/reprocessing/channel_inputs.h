// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>
#include <QByteArrayList>

#include <memory>
#include <set>

namespace millrace {

class ConfigurationValues;
class ScriptLookups;
struct ChannelConfig;
struct ChannelServices;
enum class StoredContentConcern;

/// Identifies what a channel makes its content with, so that a plan can say what has been edited
/// since a message failed. Thread-safe.
class ChannelInputs
{
public:
    static constexpr qsizetype digestBytes = 6;

    ChannelInputs() = default; ///< The digest is empty.
    /// Reads the files of External Scripts. What `services` refers to must outlive this object.
    ChannelInputs(const ChannelConfig &config, const ChannelServices &services);

    /// Covers the channel, apart from when and how often it retries, its code templates, the global
    /// scripts, the configuration map and the lookup tables. The digest is keyed, so it reveals
    /// nothing, and it stays the same across restarts and deployments.
    QByteArray digest() const;
    /// Returns what has been edited since digest() returned `recorded`.
    std::set<StoredContentConcern> editsSince(const QByteArray &recorded) const;
    /// Returns a keyed digest of credentials, whatever their order. It has `digestBytes`.
    QByteArray digestOf(QByteArrayList credentials) const;

private:
    struct Cache;

    QByteArray m_key;
    QByteArray m_deployed; ///< The start of digest(), which only a deployment changes.
    const ConfigurationValues *m_configuration = nullptr;
    const ScriptLookups *m_lookups = nullptr;
    std::shared_ptr<Cache> m_cache;
};

} // namespace millrace
