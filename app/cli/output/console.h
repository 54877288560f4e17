// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Input and output shared by the commands. The print functions do not report write errors; main()
/// checks stdout before it exits. A terminal gets all output through escapedLinesForTerminal().

#include "app/cli/command_line.h"
#include "app/cli/commands/record_layout.h"
#include "engine/base/log.h"

#include <QJsonObject>

namespace millrace {
struct ImportOutcome;
}

namespace millrace::commands {

/// Writes `text` and a newline to stdout, and flushes.
void printOut(const QByteArray &text);
/// Like printOut(), for sentences. A terminal gets them wrapped to its width.
void printText(const QString &text);
/// Prints a line that says what a command has done, but only if stdout is a terminal.
void printSuccess(const QString &text);
/// Returns `count` and the English `noun`, in its regular plural unless the count is 1.
QString counted(qsizetype count, const QString &noun);
/// Returns `text` with `count` for %1, and with the fitting form of each "{singular|plural}".
QString withCount(qint64 count, QString text);
/// Returns whether stdout is a terminal and `--json` is not given.
bool printsText(const CommandLine &line);
/// Prints `object` on one line. On a terminal, all control characters are escaped.
void printJson(const QJsonObject &object);
/// Like printJson(), but always escapes Unicode line separators.
void printJsonLine(const QJsonObject &object);
using JsonPrinter = void (*)(const QJsonObject &);
/// Prints the recordLines() of `record` if printsText(), and otherwise its JSON.
void printRecord(const CommandLine &line, const QJsonObject &record,
                 JsonPrinter jsonPrinter = printJsonLine, const RecordLayout &layout = {});
/// Prints a line such as "Deleted 3 messages" if printsText(), and otherwise {"done":3}.
void printDone(const CommandLine &line, const QString &verb, qint64 count, const QString &noun);
/// Writes `bytes` to stdout, unchanged unless that is a terminal. Fails with Io.
Result<void> writeOut(const QByteArray &bytes);
/// Writes "millrace: " and `text` to stderr, or an object with `level` if the log is in JSON.
void printError(const QString &text, LogLevel level = LogLevel::Error);
/// Prints the error, withAdvice(), and returns ExitCode::Failed.
ExitCode failed(const Error &error);
/// Like failed(), but returns ExitCode::InUse if the error is Busy.
ExitCode failedToLock(const Error &error);
/// Prints the error and returns ExitCode::Usage.
ExitCode misused(const Error &error);

/// Prints objects as a Listing, or the content that a string holds in Base64. Passes on an error.
Result<ExitCode> printAnswer(const CommandLine &line, const Result<QJsonValue> &answer,
                             const RecordLayout &layout = {});
/// Passes on an error. Otherwise gives any `confirmation` to printSuccess(), and returns Done.
Result<ExitCode> exitCodeOf(const Result<void> &result, const QString &confirmation = {});
/// Returns an import's warnings, and one for each change that it held back. Values are omitted
/// because they may be secret.
QStringList importWarnings(const ImportOutcome &outcome);
/// Prints one line for the ImportOutcome::migratedItems of any number of files, if there are any.
void printMigrationSummary(QStringList items);
/// Reads a whole file, or stdin for "-". Fails with Io.
Result<QByteArray> readInput(const QString &name);
/// Like readInput(), for text in `encoding`, which is the value of --encoding and may be empty.
/// Returns UTF-8. Also fails as authoring::decodeTextFile() does, naming that option.
Result<QByteArray> readTextInput(const QString &name, const QString &encoding);
/// Like readInput(), for a channel or other configuration. See authoring::readExportFile().
Result<QByteArray> readExportInput(const QString &name);

} // namespace millrace::commands
