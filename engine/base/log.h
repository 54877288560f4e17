// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The process-wide log. All functions are thread-safe.
///
/// An entry is a fixed sentence followed by key=value fields; IDs use the keys `channel`, `message`
/// and `connector`. Loggers are named after modules ("store", "connector.tcp"). Never log message
/// content or passwords.
///
/// Entries go to stderr, to an in-memory ring buffer and optionally to a file. Logging never fails:
/// a file that cannot be written is reported on stderr and closed.

#include <QString>

#include <functional>
#include <initializer_list>
#include <utility>
#include <vector>

namespace millrace {

/// Use Debug for single messages, Info for lifecycle changes, Warning for handled problems and
/// Error when the user must act.
enum class LogLevel { Debug, Info, Warning, Error };

/// One entry of the ring buffer.
struct LogEntry
{
    qint64 number = 0; ///< Ascending and unique within the process.
    qint64 time = 0; ///< Milliseconds since 1970-01-01 UTC.
    LogLevel level = LogLevel::Info;
    QString logger;
    QString thread;
    QString text; ///< The message without its fields.
    std::vector<std::pair<QString, QString>> fields;

    /// Returns the value of the field `key`, or an empty string if there is none.
    QString field(QStringView key) const;
};

namespace Log {

using Field = std::pair<const char *, QString>;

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

/// Discards future entries below `level`. The default is Info.
void setLevel(LogLevel level);
/// Sets an additional minimum level for stderr. The default is Warning.
void setStderrLevel(LogLevel level);
/// Also writes to `millrace.log` in `folder`, rotating at 5 MiB and keeping three files. Returns
/// false if the file cannot be opened.
bool toFile(const QString &folder);
/// Returns the entries numbered above `number`, oldest first. Only the latest 2,000 are kept.
std::vector<LogEntry> after(qint64 number);

} // namespace Log
} // namespace millrace
