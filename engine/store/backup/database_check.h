// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/secret_key.h"
#include "engine/model/workspace/storage_reports.h"
#include "engine/store/cancellation_check.h"
#include "engine/store/spool/spool.h"

namespace millrace {

/// Verifies the structure of a SQLite file, and every channel definition, setting, message,
/// attachment, broker message and published document. Damage is listed in the report; other errors
/// (Io, Busy) end the check.
///
/// Blocks, changes nothing and can run on any thread while an engine uses the database.
Result<CheckReport> checkDatabase(const QString &database, const SecretKey &key, const Spool &spool,
                                  const CancellationCheck &proceed);

} // namespace millrace
