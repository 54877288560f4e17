// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/ids.h"
#include "engine/base/result.h"

#include <QByteArray>
#include <QStringList>

#include <map>
#include <optional>
#include <vector>

namespace millrace {

/// A channel definition as saved in the database.
struct StoredChannel
{
    ChannelId id;
    QString name;
    int revision = 0;
    QByteArray xml; ///< The `<channel>` element.
};

/// A change to a setting.
struct StoredSetting
{
    QString category;
    QString name;
    std::optional<QString> value; ///< Unset to remove the setting.
};
using StoredSettings = std::vector<StoredSetting>;

/// Stores a workspace's channel definitions and named settings.
///
/// Thread-safe. Calls block, and changes are on disk when they return. Every method can fail with
/// Io, Busy or Corrupt; changes to a read-only workspace fail with Io. Removing an entry that does
/// not exist succeeds.
class ConfigurationStore
{
public:
    virtual ~ConfigurationStore() = default;

    /// Returns all channels, sorted by name. A damaged one is logged and left out.
    virtual Result<std::vector<StoredChannel>> channels() = 0;
    /// Inserts the channel, or replaces the one with the same ID. `settings` are changed in the
    /// same transaction.
    virtual Result<void> saveChannel(const StoredChannel &channel,
                                     const StoredSettings &settings = {}) = 0;
    /// Removes the channel's definition, but not its messages.
    virtual Result<void> removeStoredChannel(const ChannelId &id) = 0;

    /// Returns the value of a setting, or std::nullopt if it is not set.
    virtual Result<std::optional<QString>> setting(const QString &category,
                                                   const QString &name) = 0;
    /// Returns all settings of `category`, keyed by name.
    virtual Result<std::map<QString, QString>> settings(const QString &category) = 0;
    /// Returns the names of the settings of `category`, even if their values are damaged.
    virtual Result<QStringList> settingNames(const QString &category) = 0;
    /// Applies the changes in order, in one transaction.
    virtual Result<void> saveSettings(const StoredSettings &settings) = 0;
    virtual Result<void> removeSetting(const QString &category, const QString &name) = 0;
    virtual Result<void> saveSetting(const QString &category, const QString &name,
                                     const QString &value) = 0;
};

} // namespace millrace
