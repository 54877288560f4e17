// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Lets only one engine write to a database, since it allocates IDs and keeps queues in memory.
///
/// The database records the ID of the run that owns it. Changing that ID takes the exclusive engine
/// lock. Every connection that writes holds the shared lock, and has checked the ID after taking
/// it. So the ID cannot change while a session of its owner exists, and PostgreSQL itself orders
/// all commits of one run before the claim of the next.

#include "engine/db/sql_connection.h"
#include "engine/store/content/content_codec.h"

namespace millrace {

/// The setting with the ID of the run that owns the database.
inline constexpr QLatin1String claimCategory{"core"};
inline constexpr QLatin1String claimName{"engine.run"};

/// Makes `runId` the owner, and returns the server ID. Fails with Busy while a session of another
/// engine exists.
Result<QString> claimDatabase(SqlConnection &connection, const ContentCodec &codec,
                              const QString &runId);
/// Takes the shared lock for another connection, and returns whether `runId` is still the owner.
/// If not, the connection must be closed. Fails with Busy while another engine is starting.
Result<bool> joinClaim(SqlConnection &connection, const ContentCodec &codec, const QString &runId);
/// Returns the Busy error for a run that is no longer the owner of `database`.
Error claimLostError(const QString &database);

} // namespace millrace
