// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/ids.h"
#include "engine/base/result.h"
#include "engine/model/storage_reports.h"

#include <QFuture>

namespace millrace {

/// Whether a channel has a search index. See docs/reference/searching.md.
enum class Indexing { Disabled, Enabled };

/// The state of a channel's search index.
struct SearchIndexStatus
{
    ChannelId channelId;
    QString channelName;
    Indexing indexing = Indexing::Disabled;
    qint64 pendingMessages = 0; ///< About how many are not indexed yet. Searches scan those.
    bool isEncrypted = false; ///< Whether new messages are encrypted, and so are never indexed.
};

/// Backs up, restores and checks a workspace, including its messages, and manages its search
/// indexes. See docs/reference/backup.md.
///
/// Methods are thread-safe and do not block; see EngineServices. Channels keep running. Paths are
/// on the engine's machine, and each call is recorded in the event log. Canceling the future of a
/// backup, restore or check ends it.
class StorageService
{
public:
    virtual ~StorageService() = default;

    /// Writes a backup. Fails with Invalid unless `folder` is new or empty, or with Corrupt.
    virtual QFuture<Result<BackupReport>> backUp(const QString &folder) = 0;
    /// Creates another workspace in `folder` from `backup`. Fails like backUp().
    virtual QFuture<Result<BackupReport>> restore(const QString &backup, const QString &folder) = 0;
    /// Verifies all stored data. Damage is listed in the report and is not a failure.
    virtual QFuture<Result<CheckReport>> check() = 0;
    /// Writes the workspace key to a private file. Fails with Invalid if the file exists, since it
    /// could be the only copy of another key.
    virtual QFuture<Result<void>> exportKey(const QString &path) = 0;

    /// Returns the state of all channels, sorted by name. This call is not logged.
    virtual QFuture<Result<std::vector<SearchIndexStatus>>> searchIndexes() = 0;
    /// Creates an index, which is then filled in the background, or deletes it. Fails with
    /// NotFound, or with Invalid when enabling it for a channel that encrypts what it would cover.
    virtual QFuture<Result<void>> setIndexing(const ChannelId &id, Indexing indexing) = 0;
    /// Finishes when the indexes cover all stored messages. This call is not logged.
    virtual QFuture<Result<void>> updateIndexes() = 0;
};

} // namespace millrace
