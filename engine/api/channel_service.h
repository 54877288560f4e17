// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"
#include "engine/model/config/channel_config.h"
#include "engine/model/config/connector_action.h"
#include "engine/model/errors/channel_problem.h"
#include "engine/model/monitoring/channel_state.h"
#include "engine/model/workspace/import_review.h"
#include "engine/model/workspace/java_settings.h"
#include "engine/model/workspace/original.h"
#include "engine/model/workspace/workspace_names.h"

#include <QFuture>
#include <QObject>

namespace millrace {

/// Lists the items that an import stored: channels by ID, the others by name. Libraries and tags
/// that were bundled with a channel are not listed.
struct ImportOutcome
{
    std::vector<ChannelId> channels; ///< In file order.
    QStringList alerts;
    QStringList groups;
    QStringList tags;
    QStringList libraries;
    QStringList resources = {};
    int configurationEntries = 0;
    bool globalScripts = false;
    QStringList warnings; ///< Includes the reason for each item that was skipped.
    std::vector<HeldChange> held = {}; ///< Import the file again, accepting these, to apply them.
    QStringList migration = {}; ///< What was converted from an old format, and what to check.
    int skipped = 0; ///< The number of items that were unreadable or rejected.
    QStringList lookupTables = {};
    qint64 version = 0; ///< Changes with anything that the file could replace.
    /// The lines of `migration` that only say that an item was converted.
    QStringList migratedItems = {};
};

/// Lists, saves, validates, imports and exports channels.
///
/// Methods are thread-safe and do not block; see EngineServices. An unknown ID fails with
/// NotFound. A deployed channel keeps running its deployed version when another one is saved.
class ChannelService : public QObject
{
    Q_OBJECT

public:
    /// Returns the state and statistics of all channels, sorted by name.
    virtual std::vector<ChannelSnapshot> snapshots() const = 0;
    /// Returns the saved version of a channel.
    virtual Result<ChannelConfig> channelConfig(const ChannelId &id) const = 0;
    /// Returns the ID of the channel with this name, or an empty ID.
    virtual ChannelId channelIdByName(const QString &name) const = 0;

    /// Adds or replaces a channel, incrementing its revision if it changed. Fails with Invalid if
    /// the name is taken or the dependencies would form a cycle.
    virtual QFuture<Result<void>> saveChannel(const ChannelConfig &channel,
                                              const Original<ChannelConfig> &original) = 0;
    /// Sets whether the channel can be deployed.
    virtual QFuture<Result<void>> setChannelEnabled(const ChannelId &id, bool enabled) = 0;
    /// Undeploys a channel and deletes it with all of its messages.
    virtual QFuture<Result<void>> removeChannel(const ChannelId &id) = 0;

    /// Returns all problems of a channel, which need not be saved. Errors prevent deployment.
    /// Warnings that are turned off are left out. So are those about portability, unless the
    /// channel came from OIE or the workspace has a server.
    virtual QFuture<std::vector<ChannelProblem>> checkChannel(const ChannelConfig &channel) = 0;
    /// Returns the problems that need no channel: those of code templates, global scripts and the
    /// linked folder. checkChannel() repeats an error that prevents the channel's deployment.
    virtual QFuture<std::vector<ChannelProblem>> checkWorkspace() = 0;
    /// Returns which Java a channel, which need not be saved, would use if it were deployed now.
    virtual QFuture<JavaChoice> chooseJava(const ChannelConfig &channel) = 0;
    /// Returns the items that settings can name. ConfigurationService::workspaceChanged() announces
    /// a change.
    virtual QFuture<WorkspaceNames> workspaceNames() = 0;
    /// Connects to the peer of each destination and returns a warning for each unreachable one.
    virtual QFuture<std::vector<ChannelProblem>> checkDestinations(
        const ChannelConfig &channel) = 0;
    /// Runs an action such as Test Connection for a channel, which need not be saved and is not
    /// changed. Canceling the future interrupts it. Fails with NotFound if the connector does not
    /// offer the action, or with the action's own error.
    virtual QFuture<Result<ActionOutcome>> runConnectorAction(const ChannelConfig &channel,
                                                              const ActionCall &call) = 0;
    /// Suggests a listener port: the lowest one from `first` that is free on the engine's loopback
    /// interface, or 65535 if there is none. The port is not reserved.
    virtual QFuture<int> findFreePort(int first) = 0;
    /// Creates a folder for a connector, with its parents, on the engine's machine. Fails with Io.
    virtual QFuture<Result<void>> createFolder(const QString &path) = 0;
    /// Creates a file on the engine's machine, so that a File Reader never sees a part of it. Fails
    /// with Io, also if the file exists.
    virtual QFuture<Result<void>> createFile(const QString &path, const QByteArray &content) = 0;

    /// Imports an OIE export: channels, groups, alerts, code templates or libraries, a
    /// configuration map, global scripts or a backup. Items with the same ID are replaced. Fails
    /// with Invalid if the file is malformed (giving line and column) or all of its items are
    /// rejected.
    ///
    /// Use this only for XML that the user created or asked to deploy. It holds back nothing but
    /// wider script permissions.
    virtual QFuture<Result<ImportOutcome>> importXml(const QByteArray &xml) = 0;
    /// Like importXml(), for a file from elsewhere. Its channels do not run until the user deploys
    /// them. Changes that affect other channels are held back unless their part is `accepted`.
    /// To accept what an import has held back, pass its ImportOutcome::version as `reviewed`.
    virtual QFuture<Result<ImportOutcome>> importUntrusted(
        const QByteArray &xml, const ImportParts &accepted,
        const Original<qint64> &reviewed = {}) = 0;
    /// Returns a channel as XML, with its tags and enabled code template libraries.
    virtual QFuture<Result<QByteArray>> exportChannel(const ChannelId &id) = 0;
    /// Returns a group and its channels as XML.
    virtual QFuture<Result<QByteArray>> exportChannelGroup(const QString &id) = 0;

Q_SIGNALS:
    /// Emitted with the snapshots that differ from those of the previous emission.
    void channelsChanged(const std::vector<millrace::ChannelSnapshot> &changed);
    /// Emitted after a channel was added, removed, renamed or saved with a new revision.
    void channelListChanged();
};

/// The methods of ChannelService that work over a socket; see EngineServices.
#define MILLRACE_CHANNEL_SERVICE_METHODS(X)                                                        \
    X(setChannelEnabled, 2, Everything)                                                            \
    X(removeChannel, 1, Everything)                                                                \
    X(checkChannel, 1, Nothing)                                                                    \
    X(checkWorkspace, 0, Nothing)                                                                  \
    X(workspaceNames, 0, Nothing)                                                                  \
    X(checkDestinations, 1, Nothing)                                                               \
    X(runConnectorAction, 2, Nothing)                                                              \
    X(createFolder, 1, Nothing)                                                                    \
    X(createFile, 2, Nothing)                                                                      \
    X(importXml, 1, Everything)                                                                    \
    X(importUntrusted, 3, Everything)                                                              \
    X(exportChannel, 1, Nothing)                                                                   \
    X(exportChannelGroup, 1, Nothing)

} // namespace millrace
