// SPDX-License-Identifier: GPL-3.0-or-later
// Implements Engine::awaitTakeover(). See docs/reference/high_availability.md.
#include "engine/base/folder_lock.h"
#include "engine/base/literals.h"
#include "engine/base/log.h"
#include "engine/db/engine_presence.h"
#include "engine/runtime/monitoring/heartbeat.h"
#include "engine/services/engine.h"
#include "engine/store/keys/key_location.h"
#include "engine/store/schema/schema.h"
#include "engine/store/spool/spool.h"
#include "engine/store/workspace_database.h"

#include <QDir>
#include <QFileInfo>

namespace millrace {

namespace {

// Longer than the lease, so that an engine that is merely cut off has exited by then.
constexpr auto silenceBeforeTakeover = Heartbeat::lease + std::chrono::seconds(1);
constexpr std::chrono::milliseconds standbyPollInterval{250};
constexpr std::chrono::seconds standbyReconnectInterval{1};

Result<void> checkStandbyFolder(const QString &folder)
{
    ASSIGN_OR_RETURN(const auto lock, FolderLock::take(folder));
    lock->passOnAbandonment();
    const QFileInfo spool(QDir(folder).filePath(QLatin1String(Spool::folderName)));
    if (spool.isSymLink() && !spool.isDir())
        return Error{ErrorCode::Io, u"%1 does not lead to a folder"_s.arg(spool.filePath())};
    return {};
}

// Finds now what would otherwise only fail when the standby is needed.
Result<std::unique_ptr<SqlConnection>> openCheckedDatabase(const QString &database,
                                                           const KeyLocation &key)
{
    auto connection = SqlConnection::open(database, DatabaseAccess::ReadOnly);
    if (!connection)
        return connection;
    ASSIGN_OR_RETURN(const int version, Schema::storedVersion(**connection));
    if (version < 2) { // Version 1 has no key.
        return Error{ErrorCode::Invalid,
                     u"%1 has no workspace to stand by for. Start an engine on it first."_s.arg(
                         (*connection)->name())};
    }
    ASSIGN_OR_RETURN(const QString keyId, Schema::storedKeyId(**connection));
    RETURN_IF_ERROR(key.find(keyId));
    return connection;
}

// Only silence on one unbroken connection counts, so an outage of the server is no takeover.
Result<void> outlastEngine(SqlConnection &connection)
{
    QString state;
    auto changed = std::chrono::steady_clock::now();
    for (;; std::this_thread::sleep_for(standbyPollInterval)) {
        const auto asked = std::chrono::steady_clock::now();
        ASSIGN_OR_RETURN(const EnginePresence::Observation seen,
                         EnginePresence::observe(connection));
        if (std::exchange(state, seen.state) != seen.state || seen.isStarting)
            changed = std::chrono::steady_clock::now();
        else if (asked - changed >= silenceBeforeTakeover)
            return EnginePresence::endSessions(connection, seen.sessions);
    }
}

std::unique_ptr<SqlConnection> reconnectStandby(const QString &database)
{
    for (;;) {
        std::this_thread::sleep_for(standbyReconnectInterval);
        auto connection = SqlConnection::open(database, DatabaseAccess::ReadOnly);
        if (connection && EnginePresence::announceStandby(**connection))
            return std::move(*connection);
    }
}

} // namespace

Result<void> Engine::awaitTakeover(const EngineOptions &options,
                                   const std::function<void()> &onWaiting)
{
    ASSIGN_OR_RETURN(const QString database, workspaceDatabase(options.dataDir, options.database));
    if (!SqlConnection::isAddress(database)) {
        return Error{ErrorCode::Invalid,
                     u"A standby needs a workspace on PostgreSQL; name it with --database"_s};
    }
    RETURN_IF_ERROR(checkStandbyFolder(options.dataDir));
    ASSIGN_OR_RETURN(
        auto opened,
        openCheckedDatabase(database, {options.dataDir, options.keyFile, options.keyring.get()}));
    std::unique_ptr<SqlConnection> connection = std::move(opened);
    RETURN_IF_ERROR(saveWorkspaceDatabase(options.dataDir, database));
    RETURN_IF_ERROR(EnginePresence::announceStandby(*connection));
    onWaiting();
    if (!QDir(options.dataDir).exists(QLatin1String(Spool::folderName))) {
        Log::warning("engine",
                     u"The spool is not shared, so AS4 transfers and streamed attachments will not "
                     "be taken over"_s);
    }

    for (;;) {
        const Result<void> outlasted = outlastEngine(*connection);
        if (outlasted)
            return {};
        Log::error("engine", u"The standby cannot watch or replace the engine, and keeps trying"_s,
                   {{"reason", outlasted.error().message}});
        connection.reset();
        connection = reconnectStandby(database);
        Log::info("engine", u"The standby is watching again"_s);
    }
}

} // namespace millrace
