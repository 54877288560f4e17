// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/store/config/configuration_store.h"
#include "engine/store/content/content_codec.h"

#include <QVariant>

namespace millrace {

class SqlConnection;
class WriterPool;

/// Reads a setting directly from `connection`. Returns std::nullopt if it is not set.
Result<std::optional<QString>> selectSetting(SqlConnection &connection, const ContentCodec &codec,
                                             const QString &category, const QString &name);
/// Inserts or replaces a setting directly on `connection`.
Result<void> upsertSetting(SqlConnection &connection, const ContentCodec &codec,
                           const QString &category, const QString &name, const QString &value);
/// Removes the setting that marks the database as being in use by an engine.
Result<void> clearEngineRun(SqlConnection &connection);

/// Keeps channel definitions and settings in the `channel` and `configuration` tables. All values
/// are encrypted, because any of them, even a script, can contain a password.
///
/// Thread-safe. Each call blocks, briefly pauses message writes, and can fail with Io, Busy or
/// Corrupt.
class SqlConfigurationStore final : public ConfigurationStore
{
public:
    /// `writers` must outlive the store.
    SqlConfigurationStore(WriterPool &writers, ContentCodec codec)
        : m_writers(writers), m_codec(std::move(codec))
    {}

    Result<std::vector<StoredChannel>> channels() override;
    Result<void> saveChannel(const StoredChannel &channel, const StoredSettings &settings) override;
    Result<void> removeStoredChannel(const ChannelId &id) override;
    Result<std::optional<QString>> setting(const QString &category, const QString &name) override;
    Result<std::map<QString, QString>> settings(const QString &category) override;
    Result<QStringList> settingNames(const QString &category) override;
    Result<void> saveSettings(const StoredSettings &settings) override;
    Result<void> removeSetting(const QString &category, const QString &name) override;
    Result<void> saveSetting(const QString &category, const QString &name,
                             const QString &value) override;

private:
    /// Runs `sql`, unless it is empty, and changes `settings` in one transaction.
    Result<void> write(const QString &sql, const QVariantList &values,
                       const StoredSettings &settings = {});

    WriterPool &m_writers;
    const ContentCodec m_codec;
};

} // namespace millrace
