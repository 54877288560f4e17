// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/output/console.h"

#include "app/cli/output/error_advice.h"
#include "app/cli/output/listing.h"
#include "app/cli/output/record_text.h"
#include "app/cli/output/terminal.h"
#include "engine/api/channel_service.h"
#include "engine/authoring/export_file.h"
#include "engine/authoring/text_file.h"
#include "engine/base/literals.h"
#include "engine/base/log_format.h"
#include "engine/base/thread_name.h"

#include <QDateTime>
#include <QFile>
#include <QFileInfo>
#include <QJsonArray>
#include <QJsonDocument>
#include <QRegularExpression>

#include <cerrno>
#include <cstdio>
#include <system_error>
#include <unistd.h>

namespace millrace::commands {

namespace {

// All output passes here, because any of it may quote a message or a peer.
bool writeToStream(std::FILE *stream, QByteArray bytes)
{
    if (::isatty(::fileno(stream)))
        bytes = escapedLinesForTerminal(QString::fromUtf8(bytes)).toUtf8();
    return std::fwrite(bytes.constData(), 1, size_t(bytes.size()), stream) == size_t(bytes.size());
}

// Escapes first, because that makes lines longer.
QByteArray fittedTo(int descriptor, const QString &text)
{
    if (!::isatty(descriptor))
        return text.toUtf8();
    return wrappedForTerminal(escapedLinesForTerminal(text), terminalColumns(descriptor)).toUtf8();
}

} // namespace

void printOut(const QByteArray &text)
{
    writeToStream(stdout, text);
    std::fputc('\n', stdout);
    std::fflush(stdout);
}

void printText(const QString &text)
{
    printOut(fittedTo(STDOUT_FILENO, text));
}

void printSuccess(const QString &text)
{
    if (::isatty(STDOUT_FILENO))
        printText(escapedForTerminal(text));
}

QString withCount(qint64 count, QString text)
{
    static const QRegularExpression forms(uR"(\{([\w ]*)\|([\w ]*)\})"_s);
    return text.replace(forms, count == 1 ? u"\\1"_s : u"\\2"_s).arg(count);
}

QString counted(qsizetype count, const QString &noun)
{
    static const QRegularExpression finalY(u"(?<=[^aeiou])y$"_s);
    return QString::number(count) + u' '
        + (count == 1 ? noun : QString(QString(noun).replace(finalY, u"ie"_s) + u's'));
}

bool printsText(const CommandLine &line)
{
    return !line.has(u"--json"_s) && ::isatty(STDOUT_FILENO);
}

void printJson(const QJsonObject &object)
{
    printOut(QJsonDocument(object).toJson(QJsonDocument::Compact));
}

void printJsonLine(const QJsonObject &object)
{
    QByteArray line = QJsonDocument(object).toJson(QJsonDocument::Compact);
    for (const auto &[character, escape] :
         {std::pair("\xE2\x80\xA8", "\\u2028"), std::pair("\xE2\x80\xA9", "\\u2029"),
          std::pair("\xC2\x85", "\\u0085")})
        line.replace(character, escape);
    printOut(line);
}

void printRecord(const CommandLine &line, const QJsonObject &record, JsonPrinter jsonPrinter,
                 const RecordLayout &layout)
{
    if (printsText(line))
        printOut(recordLines(record, layout, terminalColumns(STDOUT_FILENO)).join(u'\n').toUtf8());
    else
        jsonPrinter(record);
}

void printDone(const CommandLine &line, const QString &verb, qint64 count, const QString &noun)
{
    if (printsText(line))
        printSuccess(verb + u' ' + counted(count, noun));
    else
        printJson({{u"done"_s, count}});
}

Result<void> writeOut(const QByteArray &bytes)
{
    const bool isWritten = writeToStream(stdout, bytes);
    if (std::fflush(stdout) != 0 || !isWritten)
        return Error{ErrorCode::Io,
                     u"the output could not be written: %1"_s.arg(
                         QString::fromStdString(std::generic_category().message(errno)))};
    return {};
}

void printError(const QString &text, LogLevel level)
{
    QByteArray bytes = fittedTo(STDERR_FILENO, u"millrace: "_s + text);
    if (Log::format() == Log::Format::Json) {
        const qint64 now = QDateTime::currentMSecsSinceEpoch();
        bytes = Log::toJson({0, now, level, u"app"_s, ThreadName::current(), text, {}});
    }
    bytes += '\n';
    writeToStream(stderr, bytes);
    std::fflush(stderr);
}

ExitCode failed(const Error &error)
{
    printError(withAdvice(error.message));
    return ExitCode::Failed;
}

ExitCode failedToLock(const Error &error)
{
    const ExitCode code = failed(error);
    return error.code == ErrorCode::Busy ? ExitCode::InUse : code;
}

ExitCode misused(const Error &error)
{
    printError(error.message);
    return ExitCode::Usage;
}

Result<ExitCode> printAnswer(const CommandLine &line, const Result<QJsonValue> &answer,
                             const RecordLayout &layout)
{
    if (!answer)
        return answer.error();
    if (answer->isString()) {
        const auto written = writeOut(QByteArray::fromBase64(answer->toString().toLatin1()));
        return written ? ExitCode::Done : failed(written.error());
    }
    if (!answer->isObject() && !answer->isArray())
        return ExitCode::Done;
    if (printsText(line) && isEmptyArray(*answer)) {
        printOut("(none)");
        return ExitCode::Done;
    }
    Listing listing(line, printJsonLine, layout);
    if (answer->isObject())
        listing.print(answer->toObject());
    for (const QJsonValueRef &item : answer->toArray())
        listing.print(item.toObject());
    return ExitCode::Done;
}

Result<ExitCode> exitCodeOf(const Result<void> &result, const QString &confirmation)
{
    RETURN_IF_ERROR(result);
    if (!confirmation.isEmpty())
        printSuccess(confirmation);
    return ExitCode::Done;
}

void printMigrationSummary(QStringList items)
{
    items.removeDuplicates(); // Channels bring copies of the same code templates.
    if (items.isEmpty())
        return;
    printError(items.size() == 1
                   ? items.first()
                   : u"%1 items were migrated from older versions."_s.arg(items.size()),
               LogLevel::Info);
}

QStringList importWarnings(const ImportOutcome &outcome)
{
    QStringList warnings = outcome.migration + outcome.warnings;
    warnings.removeIf([&](const QString &line) { return outcome.migratedItems.contains(line); });
    const QString command = outcome.channels.empty() ? u"import"_s : u"import --replace"_s;
    for (const HeldChange &change : outcome.held) {
        warnings << u"held back %1 \"%2\", which can affect other channels. "
                    "To apply it, use: %3 --accept %1"_s.arg(importPartName(change.part),
                                                             change.name.simplified(), command);
    }
    warnings.removeDuplicates();
    return warnings;
}

Result<QByteArray> readInput(const QString &name)
{
    QFile file(name);
    const bool opened = name == QLatin1String("-") ? file.open(stdin, QIODevice::ReadOnly)
                                                   : file.open(QIODevice::ReadOnly);
    if (!opened) {
        return Error{
            ErrorCode::Io,
            u"%1 cannot be read: %2. Check its %3"_s.arg(
                name, file.errorString(), QFileInfo(name).isFile() ? u"permissions"_s : u"path"_s)};
    }
    return file.readAll();
}

Result<QByteArray> readTextInput(const QString &name, const QString &encoding)
{
    ASSIGN_OR_RETURN(const QByteArray bytes, readInput(name));
    Result<QByteArray> text = authoring::decodeTextFile(bytes, encoding);
    if (!text) {
        return Error{ErrorCode::Invalid,
                     u"%1: %2. Name its encoding, as in --encoding windows-1252"_s.arg(
                         name, text.error().message)};
    }
    return text;
}

Result<QByteArray> readExportInput(const QString &name)
{
    if (name == QLatin1String("-") || !QFileInfo(name).isReadable())
        return readInput(name);
    const Result<QByteArray> xml = authoring::readExportFile(name);
    return xml ? xml : Error{xml.error().code, u"%1: %2"_s.arg(name, xml.error().message)};
}

} // namespace millrace::commands
