// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The process-wide log. All functions are thread-safe.
///
/// An entry is a fixed sentence followed by key=value fields; IDs use the keys `channel`, `message`
/// and `connector`. Loggers are named after modules ("store", "connector.tcp"). Text that may quote
/// a message goes into a confidential() or reason() field; tests/rules/tst_privacy_rules.cpp checks
/// this. In the file and on stderr, control characters are escaped and passwords in URLs are
/// removed.
///
/// Entries go to stderr, to an in-memory ring buffer and optionally to a file. Logging never fails:
/// a file that cannot be written is reported on stderr and reopened for the next entry.

#include "engine/base/result.h"

#include <QString>

#include <functional>
#include <initializer_list>
#include <utility>
#include <vector>

namespace millrace {

/// Use Debug for single messages, Info for lifecycle changes, Warning for handled problems and
/// Error when the user must act.
enum class LogLevel { Debug, Info, Warning, Error };

/// A named value of a log entry.
struct LogField
{
    const char *key = ""; ///< A string literal.
    QString value = {};
    /// Whether the value may contain patient data. It is then kept only in the ring buffer.
    bool isConfidential = false;
};

/// One entry of the ring buffer.
struct LogEntry
{
    qint64 number = 0; ///< Ascending and unique within the process.
    qint64 time = 0; ///< Milliseconds since 1970-01-01 UTC.
    LogLevel level = LogLevel::Info;
    QString logger;
    QString thread;
    QString text; ///< The message without its fields.
    std::vector<LogField> fields;

    /// Returns the value of the field `key`, or an empty string if there is none.
    QString field(QStringView key) const;
};

namespace Log {

using Field = LogField;

/// Returns a field that the UI shows, but that is withheld from the file and from stderr.
Field confidential(const char *key, const QString &value);
/// Returns the field `reason`. It is confidential unless the error is one of the system: errors
/// about input and those of scripts often quote the message.
Field reason(const Error &error);
/// Returns `text` without the passwords of the URLs and connection strings in it.
QString withoutPasswords(QString text);

void write(LogLevel level, const char *logger, const QString &text,
           std::initializer_list<Field> fields = {});
inline void debug(const char *logger, const QString &text, std::initializer_list<Field> fields = {})
{
    write(LogLevel::Debug, logger, text, fields);
}
inline void info(const char *logger, const QString &text, std::initializer_list<Field> fields = {})
{
    write(LogLevel::Info, logger, text, fields);
}
inline void warning(const char *logger, const QString &text,
                    std::initializer_list<Field> fields = {})
{
    write(LogLevel::Warning, logger, text, fields);
}
inline void error(const char *logger, const QString &text, std::initializer_list<Field> fields = {})
{
    write(LogLevel::Error, logger, text, fields);
}

/// Whether confidential fields reach the file and stderr.
enum class ConfidentialFields { Withheld, Written };
/// Applies to future entries. The default is Withheld.
void setConfidentialFields(ConfidentialFields fields);
/// Discards future entries below `level`. The default is Info. Only warnings and errors go to
/// stderr.
void setLevel(LogLevel level);
/// Also writes to `millrace.log` in `folder`, rotating at 5 MiB and keeping three files. Returns
/// false if the file cannot be opened.
bool toFile(const QString &folder);
/// Returns the entries numbered above `number`, oldest first. Only the latest 2,000 are kept.
std::vector<LogEntry> after(qint64 number);

} // namespace Log
} // namespace millrace
