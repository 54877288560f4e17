// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The run-time state of channels and connectors, as plain values.

#include "engine/base/ids.h"
#include "engine/base/result.h"
#include "engine/model/config/storage_settings.h"
#include "engine/model/monitoring/statistics.h"

#include <QByteArray>
#include <QString>
#include <QStringList>

#include <vector>

namespace millrace {

/// The lifecycle state of a channel or connector.
enum class ChannelState {
    Undeployed,
    Deploying,
    Undeploying,
    Starting,
    Started,
    Pausing,
    Paused,
    Stopping,
    Stopped,
};

/// Returns the name that `millrace status` prints, such as "STARTED".
QString channelStateName(ChannelState state);

/// A lifecycle operation on a channel.
enum class ChannelAction { Deploy, Undeploy, Start, Stop, Pause, Halt };

/// The reason why an operation on several channels failed for one of them.
struct ChannelFailure
{
    ChannelId id;
    Error error;
};

/// The current network activity of a connector.
enum class ConnectionState {
    Idle,
    Connecting,
    Connected,
    Receiving,
    Sending,
    WaitingForResponse,
    Disconnected,
    Failure
};

/// The start and the end of received bytes that did not form a message. This is patient data: it
/// is kept in memory only and must not be logged.
struct ByteExcerpt
{
    static constexpr qsizetype maxPartBytes = 2048;

    QByteArray head = {}; ///< At most `maxPartBytes`.
    QByteArray tail = {}; ///< The last `maxPartBytes` or fewer of the bytes that follow `head`.
    qint64 size = 0; ///< Includes the bytes that are omitted between the two.

    /// Adds `bytes` at the end.
    void append(QByteArrayView bytes);
};

/// An entry of the connection log.
struct ConnectionEvent
{
    qint64 number = 0; ///< Increases with each event of an engine.
    Timestamp time = 0;
    ChannelId channelId;
    QString channelName;
    MetaDataId metaDataId = 0;
    QString connectorName;
    ConnectionState state = ConnectionState::Idle;
    QString text; ///< The peer's address or an error message.
    ByteExcerpt badFrame = {}; ///< The bytes that a Failure is about, if any.
};

/// The state of a connector at one moment.
struct ConnectorSnapshot
{
    MetaDataId metaDataId = 0;
    QString name;
    QString transportName;
    /// An address or path, such as "127.0.0.1:6661". For an undeployed channel it is empty unless
    /// the settings alone determine it.
    QString endpoint;
    int chainId = 0;
    int orderId = 0;
    bool enabled = true;
    ChannelState state = ChannelState::Undeployed;
    ConnectionState connection = ConnectionState::Idle;
    int connectionCount = 0;
    ConnectorStatistics statistics;
    bool isRetrying = false; ///< The last attempt of its queue, or of the source, failed.
    bool hasQueue = false; ///< It is a deployed destination with a queue, so it can be stopped.

    bool operator==(const ConnectorSnapshot &) const = default;
};

/// Work in progress that a channel must finish before it can start or stop.
struct ChannelWork
{
    enum class Kind {
        DeployScript,
        UndeployScript,
        SourceConnector, ///< It is starting, or finishing a poll or a connection.
        AttachmentHandler,
        Preprocessor,
        Transformer, ///< Includes the filter.
        Sending, ///< Includes the pauses between retries.
        ResponseTransformer,
        Postprocessor,
    };
    Kind kind = Kind::Transformer;
    MessageId messageId = 0; ///< Zero if the work concerns no stored message.
    MetaDataId metaDataId = 0;

    bool operator==(const ChannelWork &) const = default;
};

/// The state of a channel at one moment, as shown on the dashboard.
struct ChannelSnapshot
{
    ChannelId id;
    QString name;
    QString description;
    int revision = 0;
    int deployedRevision = 0; ///< Zero if not deployed.
    /// The code templates and global scripts that changed since deployment, such as "Dates / toIso"
    /// or "Global preprocessor".
    QStringList changedCode;
    bool enabled = true;
    bool needsReview = false; ///< The saved version was imported and has not been deployed since.
    ChannelState state = ChannelState::Undeployed;
    StorageMode storageMode = StorageMode::Development;
    QString problem; ///< The error of the last lifecycle operation, if any.
    Timestamp deployedDate = 0;
    Timestamp lastMessageDate = 0; ///< Zero if no message has arrived yet.
    ConnectorStatistics statistics;
    std::vector<ConnectorSnapshot> connectors; ///< The source comes first.
    /// Why the channel waits for disk space or the database, if it does. Clears by itself.
    QString storageProblem = {};
    /// What a start or stop of the channel or of a connector is waiting for, oldest first.
    std::vector<ChannelWork> waitingFor = {};
    Timestamp lastModified = 0; ///< When the saved version was last changed. Zero if unknown.
    bool hasSourceQueue = false; ///< Whether it is turned on.
    bool areStatisticsKnown = true; ///< See ChannelStatistics::isKnown.
    /// Whether the saved revision is a later one with the same content as the deployed one.
    bool isRevertedToDeployed = false;

    /// Returns whether the saved channel differs from the deployed one, apart from shared code.
    bool isEditedSinceDeployed() const
    {
        return deployedRevision > 0 && deployedRevision != revision && !isRevertedToDeployed;
    }
    /// Returns whether the deployed version differs from the saved one.
    bool isChangedSinceDeployed() const
    {
        return isEditedSinceDeployed() || (deployedRevision > 0 && !changedCode.isEmpty());
    }
    bool operator==(const ChannelSnapshot &) const = default;
};

} // namespace millrace
