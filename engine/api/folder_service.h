// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"
#include "engine/model/workspace/folder_status.h"

#include <QFuture>
#include <QObject>

namespace millrace {

/// Keeps the workspace's channels, code and tests as plain files in a linked folder. While there is
/// one, changes on either side reach the other within seconds, unless they become a FolderIssue.
/// Nothing is deployed or run. See docs/reference/history.md.
///
/// Methods are thread-safe and do not block; see EngineServices.
class FolderService : public QObject
{
    Q_OBJECT

public:
    virtual FolderStatus status() const = 0;
    /// Links the workspace to `folder`, which is created if necessary, and synchronizes. Fails with
    /// Invalid if the path is relative or contains the workspace, or with Newer.
    virtual QFuture<Result<void>> link(const QString &folder) = 0;
    /// Stops synchronizing. The files stay.
    virtual QFuture<Result<void>> unlink() = 0;
    /// Synchronizes without waiting for the next poll. Problems are reported in status().
    virtual QFuture<Result<void>> synchronize() = 0;
    /// Synchronizes, and returns a sentence, which names the files, for each way in which these
    /// channels or what they use still differ. No IDs means all channels that are not set aside.
    virtual QFuture<Result<QStringList>> differences(const std::vector<ChannelId> &ids) = 0;
    /// Sets whether the linked folder is trusted, until another is linked, and synchronizes. Fails
    /// with NotFound if there is none.
    virtual QFuture<Result<void>> setTrust(FolderTrust trust) = 0;
    /// Ends the issue of `item` by replacing the other side with `side`. Taking the deletion of a
    /// channel deletes its messages too; if that is refused because of `undelivered`, it fails with
    /// Conflict and names them. Fails with NotFound if there is no such issue, with Busy if
    /// `version` is neither empty nor current, or with Invalid if that side cannot be used.
    virtual QFuture<Result<void>> resolve(
        const QString &item, const QByteArray &version, FolderSide side,
        UndeliveredMessages undelivered = UndeliveredMessages::Protect) = 0;
    /// Undeploys and disables a channel whose files are gone, and keeps it with its messages until
    /// they return. Fails with NotFound like resolve(), or with Invalid for any other issue.
    virtual QFuture<Result<void>> setAside(const QString &item) = 0;
    /// Stores what tests need of `folder` without review, and neither links nor changes it. This is
    /// meant for a temporary workspace. Returns the reason for each item that cannot be used, which
    /// starts with the path of a file. Fails if the folder as a whole cannot be read.
    virtual QFuture<Result<QStringList>> load(const QString &folder) = 0;

Q_SIGNALS:
    void statusChanged();
};

/// The methods of FolderService that work over a socket; see EngineServices.
#define MILLRACE_FOLDER_SERVICE_METHODS(X)                                                         \
    X(link, 1, Everything)                                                                         \
    X(unlink, 0, Everything)                                                                       \
    X(synchronize, 0, Everything)                                                                  \
    X(differences, 1, Everything)                                                                  \
    X(setTrust, 1, Everything)                                                                     \
    X(resolve, 4, Everything)                                                                      \
    X(setAside, 1, Everything)                                                                     \
    X(load, 1, Everything)

} // namespace millrace
