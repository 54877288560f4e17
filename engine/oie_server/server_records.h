// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/oie_server/pushed_libraries.h"
#include "engine/oie_server/server_product.h"
#include "engine/oie_server/versions.h"
#include "engine/store/config/configuration_store.h"

#include <QUrl>

#include <functional>
#include <memory>
#include <mutex>

namespace millrace::oie {

/// What was known of a channel's deployment when its messages were last pulled.
struct PulledChannel
{
    bool ranOtherVersion = false; ///< See ServerChannel::runsOtherVersion.
    Timestamp deployed = 0; ///< Zero if it was not deployed.
    QString sharedCode = {}; ///< See Inventory::sharedCodeOf().
    QString fingerprint = {}; ///< Of the server's saved version.
    QByteArray code = {}; ///< That version, from packCode(). Millrace 1.1 has not kept it.
    Timestamp since = 0; ///< Another version is known to have processed the messages before this.
};

/// What a deployment is known to run. Saving a channel and changing it back raises its revision,
/// so the server's own figure then claims a difference.
struct KnownDeployment
{
    Timestamp deployed = 0;
    QString fingerprint = {};
};

/// A channel or code template that a push replaces.
struct PushedItem
{
    QString id;
    QString name;
    QByteArray before; ///< The XML to roll back to. Empty if the server did not have the item.
    QByteArray after;
    QString replaced; ///< The fingerprint that was reviewed. Not `before` after an undeployed push.
    Timestamp added =
        0; ///< When an undeployed push added this code template, by the server's clock.
};

/// All that is needed to finish or undo the last push of a channel. It is stored before each step.
struct PushRecord
{
    PushStage stage = PushStage::Saving;
    PushedItem channel = {};
    std::vector<PushedItem> templates = {};
    Timestamp deployedBefore = 0; ///< When the server had last deployed the channel, or zero.
    /// The state to restore. Undeployed, unless a deployment has begun and is not verified yet.
    ChannelState stateToKeep = ChannelState::Undeployed;
    /// The revision that was written but has not been read back, or zero.
    qint64 unverifiedRevision = 0;
    Timestamp stamp = 0; ///< The date that was written with that revision.
    bool ranOtherVersion = false; ///< Whether the server was not running `before`.
    std::vector<PushedLibrary> libraries = {};
    /// The push whose version runs until this one is deployed. If this one is undone before that,
    /// it is the last push again.
    std::shared_ptr<const PushRecord> running = {};
};

/// Everything that the workspace keeps about one server.
struct ServerRecord
{
    ServerProfile profile = {}; ///< With its password.
    QString version = {}; ///< As of the last pull, like the next two.
    QStringList serverIds = {}; ///< Those in its messages. Each node of a cluster has its own.
    QMap<ChannelId, PulledChannel> pulled = {};
    QMap<QString, Versions> base = {}; ///< See Comparison.
    QMap<ChannelId, PushRecord> pushes = {};
    QMap<ChannelId, KnownDeployment> deployments = {};
    /// The messages that the server was asked to reprocess, as "CHANNEL/ID". The value is the
    /// highest ID among the message and its copies at that time, so the resulting copy has a higher
    /// one.
    QMap<QString, MessageId> reprocessed = {};
    ServerProduct product = {}; ///< As of the last pull.
};

/// Returns the address of the API for that of a server. Fails with Invalid unless it is HTTPS, or
/// HTTP to this machine, as through an SSH tunnel. Thread-safe.
Result<QUrl> apiUrl(const QString &address);

/// Keeps a ServerRecord for each server in the workspace's encrypted settings. Methods block, and
/// fail like those of ConfigurationStore and ServerService. Thread-safe.
class ServerRecords
{
public:
    /// `store` must outlive this object.
    explicit ServerRecords(ConfigurationStore &store) : m_store(store) {}

    /// Returns the profiles without their passwords.
    Result<std::vector<ServerProfile>> list() const;
    /// Returns true only if the workspace is known to have no server.
    bool isEmpty() const;
    Result<ServerRecord> read(const QString &name) const;
    Result<void> add(const ServerProfile &profile);
    Result<void> change(const ServerProfile &profile);
    Result<void> remove(const QString &name);
    /// Applies `edit`, which must not block, to the stored record.
    Result<void> update(const QString &name, const std::function<void(ServerRecord &)> &edit);

private:
    Result<void> write(const ServerRecord &record);

    ConfigurationStore &m_store;
    std::mutex m_mutex; ///< Serializes changes.
};

} // namespace millrace::oie
