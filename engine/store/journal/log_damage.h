// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Detects damage to the logs that a crash leaves beside a SQLite database, and keeps the evidence.
/// See docs/reference/backup.md. The functions block and are thread-safe.
///
/// Recovery reads a log up to its first invalid record. If that is the last one, the crash has torn
/// it and nobody was told that it was stored. If intact commits follow, they may have been
/// acknowledged.

#include "engine/base/result.h"

#include <QStringList>

namespace millrace {

/// Returns the path of SQLite's write-ahead log of `database`.
QString writeAheadLogPath(const QString &database);
/// Returns whether SQLite would discard commits of the write-ahead log. The answer is reliable only
/// while nobody writes to the database. A log that cannot be read is left for SQLite to report.
bool isWriteAheadLogDamaged(const QString &database);

/// Returns the path of an empty file that is created after the journal's file and deleted before
/// it. The journal comes and goes with the load, so only this shows that it should be there.
QString journalMarkerPath(const QString &database);
/// Returns whether the journal's file has been deleted by someone else. The answer is reliable only
/// while nobody writes to the database.
bool isJournalLost(const QString &database);
/// Durably deletes the marker and then the journal's file, if they exist. Fails with Io.
Result<void> removeJournalFiles(const QString &database);

/// Returns the folder to which keepDamagedLog() copies the logs of `database`.
QString damagedLogsFolder(const QString &database);
/// Durably copies the file `log`, without replacing an earlier, different copy. Fails with Io.
Result<void> keepDamagedLog(const QString &database, const QString &log);
/// Returns a text for the user for each copy that they have not removed. Empty for PostgreSQL.
QStringList describeDamagedLogs(const QString &database);

} // namespace millrace
