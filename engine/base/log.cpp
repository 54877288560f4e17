// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/base/log.h"

#include "engine/base/literals.h"
#include "engine/base/log_buffer.h"
#include "engine/base/log_format.h"
#include "engine/base/log_redirect.h"
#include "engine/base/private_files.h"
#include "engine/base/thread_name.h"

#include <QDateTime>
#include <QFile>
#include <QJsonDocument>
#include <QJsonObject>
#include <QRegularExpression>

#include <spdlog/pattern_formatter.h>
#include <spdlog/sinks/rotating_file_sink.h>
#include <spdlog/sinks/stdout_sinks.h>
#include <spdlog/spdlog.h>

#include <atomic>
#include <cstdio>
#include <deque>
#include <mutex>
#include <poll.h>
#include <sys/stat.h>
#include <unistd.h>

namespace millrace {

QString LogEntry::field(QStringView key) const
{
    for (const LogField &each : fields) {
        if (key == QLatin1String(each.key))
            return each.value;
    }
    return {};
}

namespace {

constexpr size_t ringSize = 2000;

spdlog::level::level_enum spdlogLevel(LogLevel level)
{
    switch (level) {
    case LogLevel::Debug: return spdlog::level::debug;
    case LogLevel::Info: return spdlog::level::info;
    case LogLevel::Warning: return spdlog::level::warn;
    case LogLevel::Error: return spdlog::level::err;
    }
    return spdlog::level::info;
}

// The lines are formatted here, so the sinks only add the line break.
std::unique_ptr<spdlog::formatter> lineFormatter()
{
    return std::make_unique<spdlog::pattern_formatter>("%v");
}

QString logLevelText(LogLevel level)
{
    const spdlog::string_view_t name = spdlog::level::to_string_view(spdlogLevel(level));
    return QString::fromLatin1(name.data(), qsizetype(name.size()));
}

QString logTimeText(qint64 time)
{
    return QDateTime::fromMSecsSinceEpoch(time, Qt::UTC).toString(Qt::ISODateWithMs);
}

// Keeps a logged value from starting a line of its own or controlling a terminal.
QString withControlsEscaped(const QString &text)
{
    QString line;
    line.reserve(text.size());
    for (const QChar c : text) {
        const bool isControl = c.category() == QChar::Other_Control
            || c.category() == QChar::Separator_Line || c.category() == QChar::Separator_Paragraph;
        if (!isControl || c == u'\t')
            line += c;
        else if (c == u'\n')
            line += QLatin1String("\\n");
        else if (c == u'\r')
            line += QLatin1String("\\r");
        else
            line += QLatin1String("\\u")
                + QString::number(int(c.unicode()), 16).rightJustified(4, u'0');
    }
    return line;
}

spdlog::file_event_handlers privateLogFiles()
{
    spdlog::file_event_handlers handlers;
    handlers.before_open = [](const spdlog::filename_t &name) {
        preparePrivateFile(QFile::decodeName(name.c_str()));
    };
    return handlers;
}

// Throws spdlog_ex on failure.
std::shared_ptr<spdlog::sinks::rotating_file_sink_mt> openLogFile(const QString &folder)
{
    auto file = std::make_shared<spdlog::sinks::rotating_file_sink_mt>(
        QFile::encodeName(folder + QLatin1String("/millrace.log")).toStdString(), 5 * 1024 * 1024,
        2, false, privateLogFiles());
    file->set_formatter(lineFormatter());
    return file;
}

// A reader that has stalled must not block the threads that log. The file still gets the entry.
bool isStderrWritable()
{
    pollfd output{STDERR_FILENO, POLLOUT, 0};
    return ::poll(&output, 1, 0) > 0 && output.revents == POLLOUT;
}

// See $JOURNAL_STREAM in systemd.exec(5).
bool isStderrJournal()
{
    struct stat stream = {};
    return ::fstat(STDERR_FILENO, &stream) == 0
        && qEnvironmentVariable("JOURNAL_STREAM")
        == u"%1:%2"_s.arg(stream.st_dev).arg(stream.st_ino);
}

// Never destroyed, so that threads can log during shutdown.
struct Sinks
{
    const bool writesToJournal = isStderrJournal();
    std::mutex mutex;
    std::atomic<LogLevel> level = LogLevel::Info;
    std::atomic<Log::ConfidentialFields> confidentialFields = Log::ConfidentialFields::Withheld;
    std::atomic<Log::Format> format = Log::Format::Text;
    std::shared_ptr<spdlog::sinks::stderr_sink_mt> console =
        std::make_shared<spdlog::sinks::stderr_sink_mt>();
    std::shared_ptr<spdlog::sinks::rotating_file_sink_mt> file; // guarded by mutex
    QString folder; // guarded by mutex; set without a file after a failed write
    std::deque<LogEntry> ring; // guarded by mutex
    // Starts at the time, so that a client's position stays valid across a restart of the engine.
    qint64 lastNumber = QDateTime::currentMSecsSinceEpoch() * 1000; // guarded by mutex

    Sinks()
    {
        console->set_level(spdlog::level::warn);
        console->set_formatter(lineFormatter());
    }
};

Sinks &sinks()
{
    static Sinks *const instance = new Sinks;
    return *instance;
}

// Returns "key=value".
QString logFieldText(const LogField &field)
{
    const bool isWithheld = field.isConfidential
        && sinks().confidentialFields == Log::ConfidentialFields::Withheld;
    return QString::fromLatin1(field.key) + u'=' + (isWithheld ? u"(withheld)"_s : field.value);
}

QByteArray formatLogEntry(const LogEntry &entry)
{
    if (sinks().format == Log::Format::Json)
        return Log::toJson(entry);
    QString text = u'[' + entry.thread + u"] "_s + entry.text;
    for (const LogField &field : entry.fields)
        text += u' ' + logFieldText(field);
    return u"%1 %2 %3 %4"_s
        .arg(logTimeText(entry.time), logLevelText(entry.level).leftJustified(7), entry.logger,
             withControlsEscaped(Log::withoutPasswords(text)))
        .toUtf8();
}

void reportLogFileFailure(const char *reason)
{
    LogEntry entry;
    entry.time = QDateTime::currentMSecsSinceEpoch();
    entry.level = LogLevel::Error;
    entry.logger = u"log"_s;
    entry.text = u"the log file can't be written for now: "_s + QString::fromLocal8Bit(reason);
    const QByteArray line = sinks().format == Log::Format::Json
        ? Log::toJson(entry)
        : QByteArray("millrace: " + entry.text.toUtf8());
    std::fprintf(stderr, "%s\n", line.constData());
}

} // namespace

void Log::write(LogLevel level, const char *logger, const QString &text,
                std::initializer_list<Field> fields)
{
    Sinks &s = sinks();
    const LogRedirect::Receiver *redirect = LogRedirect::receiver();
    if (level < s.level && !redirect)
        return;

    LogEntry entry;
    entry.time = QDateTime::currentMSecsSinceEpoch();
    entry.level = level;
    entry.logger = QString::fromLatin1(logger);
    entry.thread = ThreadName::current();
    entry.text = text;
    entry.fields = fields;
    if (redirect)
        return (*redirect)(entry);

    const QByteArray bytes = formatLogEntry(entry);
    const spdlog::details::log_msg message(
        logger, spdlogLevel(level), spdlog::string_view_t(bytes.constData(), size_t(bytes.size())));
    if (s.console->should_log(message.level) && isStderrWritable()) {
        // The journal removes this prefix and takes it as the priority; see sd-daemon(3).
        const char *priority = level == LogLevel::Error ? "<3>" : "<4>";
        const QByteArray line = s.writesToJournal ? priority + bytes : bytes;
        s.console->log({logger, message.level, {line.constData(), size_t(line.size())}});
        s.console->flush();
    }

    const std::lock_guard lock(s.mutex);
    const bool hasFailed = !s.file && !s.folder.isEmpty();
    try {
        if (hasFailed && QFile::exists(s.folder))
            s.file = openLogFile(s.folder);
        if (s.file) {
            s.file->log(message);
            s.file->flush();
        }
    } catch (const spdlog::spdlog_ex &failure) { // a full disk must not end the process
        s.file.reset();
        if (!hasFailed)
            reportLogFileFailure(failure.what());
    }

    entry.number = ++s.lastNumber;
    s.ring.push_back(std::move(entry));
    if (s.ring.size() > ringSize)
        s.ring.pop_front();
}

LogField Log::confidential(const char *key, const QString &value)
{
    return {key, value, true};
}

LogField Log::reason(const Error &error)
{
    const bool isSystemError = error.code == ErrorCode::Io || error.code == ErrorCode::Busy
        || error.code == ErrorCode::Timeout || error.code == ErrorCode::Stopped
        || error.code == ErrorCode::NotFound || error.code == ErrorCode::Corrupt
        || error.code == ErrorCode::Exhausted;
    return {"reason", error.message, !isSystemError};
}

QString Log::withoutPasswords(QString text)
{
    // Never destroyed, like the sinks.
    static const auto *const password = new QRegularExpression(
        uR"(://[^\s/:]*:\K[^\s/]+(?=@)|(?:password|pwd|secret|token|api_?key)=\K[^\s&;]+)"_s,
        QRegularExpression::CaseInsensitiveOption);
    // QRegularExpression finds nothing in text with an unpaired surrogate.
    if (!text.isValidUtf16())
        text = QString::fromUtf8(text.toUtf8());
    return text.replace(*password, u"***"_s);
}

void Log::setConfidentialFields(ConfidentialFields fields)
{
    sinks().confidentialFields = fields;
}

void Log::setFormat(Format format)
{
    sinks().format = format;
}

Log::Format Log::format()
{
    return sinks().format;
}

QByteArray Log::toJson(const LogEntry &entry)
{
    QJsonObject fields;
    for (const LogField &field : entry.fields) {
        // The key takes part, as it does in text, because it may mark the value as a password.
        fields.insert(QLatin1String(field.key),
                      withoutPasswords(logFieldText(field)).section(u'=', 1));
    }
    const QJsonObject object{{u"time"_s, logTimeText(entry.time)},
                             {u"level"_s, logLevelText(entry.level)},
                             {u"logger"_s, entry.logger},
                             {u"thread"_s, withoutPasswords(entry.thread)},
                             {u"message"_s, withoutPasswords(entry.text)},
                             {u"fields"_s, fields}};
    // Qt escapes only the control characters that JSON forbids.
    const QByteArray json = QJsonDocument(object).toJson(QJsonDocument::Compact);
    return withControlsEscaped(QString::fromUtf8(json)).toUtf8();
}

void Log::setLevel(LogLevel level)
{
    sinks().level = level;
}

bool Log::toFile(const QString &folder)
{
    try {
        auto file = openLogFile(folder);
        const std::lock_guard lock(sinks().mutex);
        sinks().file = std::move(file);
        sinks().folder = folder;
        return true;
    } catch (const spdlog::spdlog_ex &) {
        return false;
    }
}

std::vector<LogEntry> Log::after(qint64 number)
{
    Sinks &s = sinks();
    const std::lock_guard lock(s.mutex);
    std::vector<LogEntry> entries;
    for (const LogEntry &entry : s.ring) {
        if (entry.number > number)
            entries.push_back(entry);
    }
    return entries;
}

qint64 Log::position()
{
    const std::lock_guard lock(sinks().mutex);
    return sinks().lastNumber;
}

void Log::keepBetween(qint64 from, qint64 to)
{
    const std::lock_guard lock(sinks().mutex);
    std::erase_if(sinks().ring, [from, to](const LogEntry &entry) {
        return entry.number <= from || entry.number > to;
    });
}

} // namespace millrace
