// SPDX-License-Identifier: GPL-3.0-or-later
// The test sender and listener. They need neither a workspace nor a running engine.
#include "app/cli/commands/commands.h"
#include "app/cli/message_json.h"
#include "app/cli/output/console.h"
#include "engine/base/literals.h"
#include "engine/services/engine.h"

#include <limits>
#include <map>
#include <thread>

namespace millrace::commands {

namespace {

constexpr qint64 maxTestMilliseconds = 3'600'000;

// The text may have lost bytes that are not UTF-8, so they are also given in Base64.
QJsonValue testMessageJson(const TestMessage &message)
{
    if (message.bytes.isEmpty() && message.head.isEmpty())
        return QJsonValue::Null;
    QJsonObject json{{u"summary"_s, message.summary},
                     {u"content"_s, QString::fromUtf8(message.content)},
                     {u"bytes"_s, QString::fromLatin1(message.bytes.toBase64())}};
    if (!message.head.isEmpty())
        json.insert(u"head"_s, QString::fromUtf8(message.head));
    return json;
}

QJsonObject testExchangeJson(const TestExchange &exchange)
{
    return {{u"time"_s, timestampToJson(exchange.time)},
            {u"peer"_s, exchange.peer},
            {u"message"_s, testMessageJson(exchange.message)},
            {u"reply"_s, testMessageJson(exchange.reply)},
            {u"negative"_s, exchange.isNegative},
            {u"problem"_s, exchange.problem},
            {u"milliseconds"_s, exchange.milliseconds}};
}

void printExchange(const CommandLine &line, const TestExchange &exchange)
{
    QJsonObject json = testExchangeJson(exchange);
    if (!printsText(line))
        return printJsonLine(json);

    for (const QString &key : {u"message"_s, u"reply"_s}) {
        QJsonObject part = json[key].toObject();
        part.remove(u"bytes"); // The content once more, in Base64.
        json[key] = part;
    }
    printRecord(line, json, printJsonLine, {{u"time"_s, MemberFormat::Time}});
    printOut({});
}

Result<TestRequest> readTestRequest(const CommandLine &line)
{
    TestRequest request;
    request.address = line.value(u"--to"_s);
    if (request.address.isEmpty())
        return Error{ErrorCode::Invalid, u"test-send needs --to ADDRESS"_s};
    if (request.address.contains(u"://"_s))
        request.protocol = TestProtocol::Http;
    else if (line.has(u"--method"_s) || line.has(u"--header"_s))
        return Error{ErrorCode::Invalid, u"--method and --header need a URL"_s};
    if (line.has(u"--method"_s))
        request.method = line.value(u"--method"_s).toUtf8();
    for (const QString &header : line.values(u"--header"_s))
        request.headers << header.toUtf8();
    ASSIGN_OR_RETURN(const auto timeout,
                     line.number(u"--timeout"_s, request.timeout.count(), 1, maxTestMilliseconds));
    request.timeout = std::chrono::milliseconds(timeout);

    ASSIGN_OR_RETURN(const auto count, line.number(u"--count"_s, 1, 1, TestRequest::maxCount));
    ASSIGN_OR_RETURN(const auto connections,
                     line.number(u"--connections"_s, 1, 1, TestRequest::maxConnections));
    request.count = int(count);
    request.connections = int(connections);
    return request;
}

Result<TestReply> readTestReply(const CommandLine &line)
{
    using enum TestReply::Kind;
    const std::map<QString, TestReply::Kind> kinds{{u"ack"_s, Ack},
                                                   {u"nack"_s, Nack},
                                                   {u"reject"_s, Reject},
                                                   {u"none"_s, Silence},
                                                   {u"drop"_s, Drop}};
    const auto kind = kinds.find(line.has(u"--reply"_s) ? line.value(u"--reply"_s) : u"ack"_s);
    if (kind == kinds.end())
        return Error{ErrorCode::Invalid,
                     u"--reply takes ack, nack, reject, none or drop, not \"%1\""_s.arg(
                         line.value(u"--reply"_s))};
    if (kind->second == Silence && line.has(u"--delay"_s))
        return Error{ErrorCode::Invalid, u"--delay has no effect with --reply none"_s};

    ASSIGN_OR_RETURN(const auto delay, line.number(u"--delay"_s, 0, 0, maxTestMilliseconds));
    TestReply reply{kind->second, {}, std::chrono::milliseconds(delay)};
    if (line.has(u"--reply-file"_s)) {
        ASSIGN_OR_RETURN(const QByteArray text, readInput(line.value(u"--reply-file"_s)));
        reply.kind = Text;
        reply.text = text;
    }
    return reply;
}

// Prints the exchanges as they finish, until there have been `count`.
ExitCode printExchanges(const CommandLine &line, TestPeerService &peer, qint64 count)
{
    for (TestListenerNews last; last.finishedCount < count;) {
        std::this_thread::sleep_for(std::chrono::milliseconds(20));
        const Result<TestListenerNews> news = peer.listenerNews(last.revision).result();
        if (!news)
            return failed(news.error());
        qint64 missed = news->finishedCount - last.finishedCount;
        for (const TestExchange &exchange : news->exchanges) {
            if (exchange.isFinished) {
                printExchange(line, exchange);
                --missed;
            }
        }
        if (missed > 0)
            printError(
                u"warning: %1 arrived too fast to be printed"_s.arg(counted(missed, u"message"_s)));
        last = *news;
    }
    return ExitCode::Done;
}

ExitCode testSend(const CommandLine &line)
{
    Result<TestRequest> request = readTestRequest(line);
    if (!request)
        return misused(request.error());
    if (!line.files.isEmpty()) {
        const Result<QByteArray> content = readInput(line.files.first());
        if (!content)
            return failed(content.error());
        request->content = *content;
    } else if (request->protocol == TestProtocol::Mllp) {
        return misused({ErrorCode::Invalid, u"test-send needs a file for MLLP"_s});
    }
    const Result<TestExchange> exchange = Engine::createTestPeer()->send(*request).result();
    if (!exchange)
        return misused(exchange.error());
    printExchange(line, *exchange);
    if (request->count > 1) {
        printError(u"%1 of %2 answered, %3 negative"_s.arg(exchange->repliedCount)
                       .arg(request->count)
                       .arg(exchange->negativeCount),
                   LogLevel::Info);
    }
    if (!exchange->problem.isEmpty())
        return failed({ErrorCode::Io, u"%1: %2"_s.arg(exchange->peer, exchange->problem)});
    return exchange->isNegative ? failed({ErrorCode::Invalid, u"the reply is negative"_s})
                                : ExitCode::Done;
}

ExitCode testListen(const CommandLine &line)
{
    constexpr qint64 unlimited = std::numeric_limits<qint64>::max();
    const auto port = line.number(u"--port"_s, std::nullopt, 1, 65535);
    if (!port)
        return misused(port.error());

    const auto count = line.number(u"--count"_s, unlimited, 1, unlimited);
    if (!count)
        return misused(count.error());

    const Result<TestReply> reply = readTestReply(line);
    if (!reply)
        return reply.error().code == ErrorCode::Io ? failed(reply.error()) : misused(reply.error());

    TestListenerAddress address;
    address.protocol = line.has(u"--http"_s) ? TestProtocol::Http : TestProtocol::Mllp;
    address.port = int(*port);
    if (line.has(u"--host"_s))
        address.host = line.value(u"--host"_s);
    const std::shared_ptr<TestPeerService> peer = Engine::createTestPeer();
    peer->setReply(*reply);
    if (const Result<void> started = peer->startListener(address).result(); !started)
        return failed(started.error());

    printError(u"listening on %1:%2"_s.arg(address.host).arg(address.port));
    return printExchanges(line, *peer, *count);
}

} // namespace

void addTestPeerCommands(CommandList &list)
{
    list.add(Topic::Test, "test-send", testSend,
             "Send a file to any MLLP or HTTP server and print the reply", {" [FILE|-]", 0, 1})
        .option("--to", "ADDRESS", "HOST:PORT for MLLP, or a URL (required)")
        .option("--method", "METHOD", "The HTTP method instead of POST")
        .option("--header", "'NAME: VALUE'", "Add an HTTP header (repeatable)")
        .option("--timeout", "MS", "How long to wait for a connection or reply; 10000 by default")
        .option("--count", "N", "Send it N times, with its number in place of ${n}")
        .option("--connections", "N", "Send up to N of those at a time")
        .example("test-send --to 127.0.0.1:6661 admission.hl7");
    list.add(Topic::Test, "test-listen", testListen, "Receive MLLP or HTTP messages and print them")
        .option("--port", "N", "The port (required)")
        .option("--host", "ADDRESS", "The local address instead of 127.0.0.1")
        .flag("--http", "Accept HTTP instead of MLLP")
        .option("--reply", "KIND", "ack (the default), nack, reject, none or drop")
        .choices("ack nack reject none drop")
        .option("--reply-file", "FILE", "Reply with the content of this file")
        .option("--delay", "MS", "Wait before replying or dropping the connection")
        .option("--count", "N", "Exit after this many messages")
        .exclusive("--reply", "--reply-file")
        .example("test-listen --port 6662 --reply nack --count 1");
}

} // namespace millrace::commands
