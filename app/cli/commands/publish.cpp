// SPDX-License-Identifier: GPL-3.0-or-later
// Commands for the publisher.
#include "app/cli/commands/commands.h"
#include "app/cli/commands/console.h"
#include "app/cli/commands/open_workspace.h"
#include "app/cli/control_protocol.h"
#include "app/cli/control_request.h"
#include "app/cli/publisher_requests.h"
#include "engine/base/literals.h"

#include <QEventLoop>
#include <QJsonArray>
#include <QJsonDocument>

namespace millrace::commands {

namespace {

// Sends requests to the running engine or, if there is none, opens the workspace once.
class PublisherSession
{
public:
    PublisherSession(const CommandLine &line, EngineOptions::Access access)
        : m_line(line), m_access(access)
    {}

    Result<QJsonValue> ask(const QString &action, QJsonObject request = {})
    {
        request.insert(u"command"_s, u"publisher-"_s + action);
        RETURN_IF_ERROR(parseControlRequest(request));
        if (!m_engine) {
            if (const auto asked = sendControlRequest(m_line.dataDir, request))
                return *asked;
            ASSIGN_OR_RETURN(auto opened, openWorkspace(m_line, m_access));
            m_engine = std::move(opened);
        }
        QEventLoop loop;
        Result<QJsonValue> answer = Error{ErrorCode::Stopped, u"the command was interrupted"_s};
        runPublisherRequest(m_engine->services().publisher, request, &loop,
                            [&](const Result<QJsonValue> &result) {
                                answer = result;
                                loop.quit();
                            });
        loop.exec();
        return answer;
    }

    ExitCode print(const QString &action, const QJsonObject &request = {})
    {
        return printAnswer(m_line, ask(action, request));
    }

private:
    const CommandLine &m_line;
    const EngineOptions::Access m_access;
    std::unique_ptr<Engine> m_engine;
};

// Maps an option to a member of a request.
struct PublisherOption
{
    enum Kind { Text, Number, File, FirstLineOfFile };

    const char *option;
    const char *member;
    Kind kind = Text;
    QStringList choices = {};
};
using PublisherOptionList = std::vector<PublisherOption>;

Result<QJsonObject> membersFromOptions(const CommandLine &line, const PublisherOptionList &options)
{
    QJsonObject request;
    for (const auto &[optionName, memberName, kind, choices] : options) {
        const QString option = QString::fromLatin1(optionName);
        const QString member = QString::fromLatin1(memberName);
        const QString value = line.value(option);
        if (!line.has(option))
            continue;
        if (!choices.isEmpty() && !choices.contains(value)) {
            return Error{ErrorCode::Invalid,
                         u"%1 takes one of %2"_s.arg(option, choices.join(u", "_s))};
        }
        if (kind == PublisherOption::Number) {
            ASSIGN_OR_RETURN(const auto number,
                             line.number(option, {}, 0, std::numeric_limits<qint64>::max()));
            request[member] = number;
        } else if (kind == PublisherOption::Text || value.isEmpty()) {
            request[member] = value;
        } else {
            ASSIGN_OR_RETURN(const QByteArray content, readInput(value));
            if (!content.isValidUtf8())
                return Error{ErrorCode::Invalid, u"%1 is not encoded in UTF-8"_s.arg(value)};
            QString text = QString::fromUtf8(content);
            request[member] = kind == PublisherOption::File
                ? text
                : text.remove(u'\r').section(u'\n', 0, 0);
        }
    }
    return request;
}

ExitCode printPublisherAnswer(const CommandLine &line, EngineOptions::Access access,
                              const QString &action, const PublisherOptionList &options = {})
{
    const Result<QJsonObject> request = membersFromOptions(line, options);
    return request ? PublisherSession(line, access).print(action, *request)
                   : misused(request.error());
}

// Lists, saves or removes a "type" or a "connection". Saving keeps what the options do not mention.
ExitCode editPublisherSettings(const CommandLine &line, const QString &kind,
                               const PublisherOptionList &options)
{
    using enum EngineOptions::Access;
    if (line.has(u"--remove"_s))
        return printPublisherAnswer(line, Run, u"remove-"_s + kind, {{"--remove", "name"}});
    if (!line.has(u"--save"_s))
        return printPublisherAnswer(line, ReadOnly, kind + u's');
    Result<QJsonObject> request = membersFromOptions(line, options);
    if (!request)
        return request.error().code == ErrorCode::Invalid ? misused(request.error())
                                                          : failed(request.error());
    request->insert(u"name"_s, line.value(u"--save"_s));
    PublisherSession session(line, Run);
    const Result<QJsonValue> existing = session.ask(kind + u's');
    if (!existing)
        return failed(existing.error());
    for (const QJsonValueRef &item : existing->toArray()) {
        const QJsonObject old = item.toObject();
        for (const QString &key :
             old[u"name"] == request->value(u"name") ? old.keys() : QStringList()) {
            if (!request->contains(key) && key != u"version")
                request->insert(key, old[key]);
        }
    }
    return session.print(u"save-"_s + kind, *request);
}

} // namespace

ExitCode publish(const CommandLine &line)
{
    if (line.value(u"--type"_s).isEmpty())
        return misused({ErrorCode::Invalid, u"publish needs --type NAME"_s});
    if (line.has(u"--to"_s) && line.value(u"--to"_s).isEmpty())
        return misused({ErrorCode::Invalid, u"--to is empty"_s});
    PublisherSession session(line, EngineOptions::Access::Run);
    for (const QString &file : line.files) {
        const Result<QByteArray> content = readInput(file);
        if (!content)
            return failed(content.error());
        const Result<QJsonValue> receipt = session.ask(
            u"publish"_s,
            {{u"type"_s, line.value(u"--type"_s)},
             {u"recipient"_s, line.value(u"--to"_s)},
             {u"content"_s, QString::fromLatin1(content->toBase64())}});
        if (!receipt) // Later files must not overtake this one.
            return failed({receipt.error().code, u"%1: %2"_s.arg(file, receipt.error().message)});
        QJsonObject printed = receipt->toObject();
        printed.insert(u"file"_s, file);
        printJsonLine(printed);
    }
    return ExitCode::Done;
}

ExitCode documentTypes(const CommandLine &line)
{
    return editPublisherSettings(
        line, u"type"_s,
        {{"--format", "format", PublisherOption::Text, documentFormatNames()},
         {"--schema", "schema", PublisherOption::File},
         {"--storage", "storage", PublisherOption::Text, storageTypeNames()},
         {"--time-to-live", "timeToLive", PublisherOption::Number},
         {"--connection", "connection"}});
}

ExitCode publishConnections(const CommandLine &line)
{
    return editPublisherSettings(line, u"connection"_s,
                                 {{"--url", "url"},
                                  {"--user", "user"},
                                  {"--password-file", "password", PublisherOption::FirstLineOfFile},
                                  {"--certificate", "trustedCertificate"},
                                  {"--capacity", "storeCapacity", PublisherOption::Number},
                                  {"--batch-size", "batchSize", PublisherOption::Number}});
}

ExitCode outboundStore(const CommandLine &line)
{
    const QString action = line.has(u"--show"_s) ? u"document"_s
        : line.has(u"--connection"_s)            ? u"documents"_s
                                                 : u"status"_s;
    return printPublisherAnswer(line, EngineOptions::Access::ReadOnly, action,
                                {{"--connection", "name"},
                                 {"--after", "after", PublisherOption::Number},
                                 {"--limit", "limit", PublisherOption::Number},
                                 {"--show", "number", PublisherOption::Number}});
}

ExitCode publishAudit(const CommandLine &line)
{
    using enum EngineOptions::Access;
    for (const char *option : {"--show", "--resubmit", "--delete"}) {
        if (const QString name = QString::fromLatin1(option); line.has(name)) {
            return printPublisherAnswer(line, name == u"--show" ? ReadOnly : Run, name.mid(2),
                                        {{option, "entry", PublisherOption::Number}});
        }
    }
    if (line.has(u"--resubmit-all"_s)) {
        if (line.has(u"--status"_s) || line.has(u"--before"_s) || line.has(u"--limit"_s))
            return misused({ErrorCode::Invalid, u"--resubmit-all takes no filter but --type"_s});
        return printPublisherAnswer(line, Run, u"resubmit-all"_s, {{"--type", "type"}});
    }
    return printPublisherAnswer(line, ReadOnly, u"audit"_s,
                                {{"--status", "status", PublisherOption::Text, auditStatusNames()},
                                 {"--type", "type"},
                                 {"--before", "before", PublisherOption::Number},
                                 {"--limit", "limit", PublisherOption::Number}});
}

} // namespace millrace::commands
