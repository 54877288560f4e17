// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/store/database_claim.h"

#include "engine/base/literals.h"
#include "engine/store/config/sql_configuration_store.h"

#include <QUuid>

namespace millrace {

Result<QString> claimDatabase(SqlConnection &connection, const ContentCodec &codec,
                              const QString &runId)
{
    Result<void> state = connection.lock(SqlConnection::EngineLock::Exclusive);
    if (!state)
        return state.error();
    ASSIGN_OR_RETURN(const auto stored,
                     selectSetting(connection, codec, u"core"_s, u"server.id"_s));
    const QString serverId = stored.value_or(QUuid::createUuid().toString(QUuid::WithoutBraces));
    if (!stored.has_value())
        state = upsertSetting(connection, codec, u"core"_s, u"server.id"_s, serverId);
    if (state)
        state = upsertSetting(connection, codec, claimCategory, claimName, runId);
    if (state && connection.isSqlite()) // Lets inspectDatabase() recognize a copy of the main file.
        state = connection.execute("PRAGMA wal_checkpoint(PASSIVE)");
    if (state)
        state = connection.lock(SqlConnection::EngineLock::Shared);
    return state ? Result<QString>(serverId) : state.error();
}

Result<bool> joinClaim(SqlConnection &connection, const ContentCodec &codec, const QString &runId)
{
    RETURN_IF_ERROR(connection.lock(SqlConnection::EngineLock::Shared));
    ASSIGN_OR_RETURN(const auto owner, selectSetting(connection, codec, claimCategory, claimName));
    return owner == runId;
}

Error claimLostError(const QString &database)
{
    return {
        ErrorCode::Busy,
        u"%1: another engine has taken over this database"_s.arg(SqlConnection::nameOf(database))};
}

} // namespace millrace
