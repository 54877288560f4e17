// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/testing/peer/test_listener.h"

#include "engine/connectors/tcp/frame_codec.h"
#include "engine/datatype/hl7v2/acknowledgement.h"
#include "engine/net/http_parser.h"
#include "engine/testing/peer/test_messages.h"

#include <QDateTime>

namespace millrace {

namespace {

TestExchange beginExchange(const SocketAddress &peer)
{
    TestExchange exchange;
    exchange.time = QDateTime::currentMSecsSinceEpoch();
    exchange.peer = peer.text();
    exchange.isFinished = false;
    return exchange;
}

Result<QByteArray> testReplyContent(const TestReply &reply, const QByteArray &message)
{
    if (reply.kind == TestReply::Kind::Text)
        return reply.text;
    AcknowledgementContent content;
    content.code = reply.kind == TestReply::Kind::Nack ? u"AE"_s
        : reply.kind == TestReply::Kind::Reject        ? u"AR"_s
                                                       : u"AA"_s;
    if (reply.kind != TestReply::Kind::Ack)
        content.text = u"Refused by the test listener"_s;
    return makeAcknowledgement(message, {}, content, QDateTime::currentMSecsSinceEpoch());
}

} // namespace

TestListener::~TestListener()
{
    m_stop.raise();
}

Result<void> TestListener::start(const TestListenerAddress &address)
{
    if (address.port < 1 || address.port > 65535)
        return Error{ErrorCode::Invalid,
                     u"The port must be between 1 and 65535, not %1"_s.arg(address.port)};
    if (address.host.isEmpty()) // That would mean all interfaces.
        return Error{ErrorCode::Invalid, u"The local address is empty"_s};

    const auto failed = [this](const SocketAddress &peer, const Error &error) {
        TestExchange refused = beginExchange(peer);
        finish(refused, error.message);
    };

    if (address.protocol == TestProtocol::Http) {
        const auto ignore = [](const SocketAddress &) {};
        return m_httpServer.start({.address = {address.host, quint16(address.port)},
                                   .name = u"Test Listener"_s,
                                   .handle = [this](HttpExchange &http) { answerHttp(http); },
                                   .failed = failed,
                                   .connected = ignore,
                                   .disconnected = ignore});
    }

    ASSIGN_OR_RETURN(Socket opened, Socket::listenOn(address.host, quint16(address.port)));
    const auto serve = [this](TcpConnection &connection) {
        serveMllp(connection);
        connection.socket().finishSending();
    };

    return m_mllpServer.start(std::move(opened),
                              {.maxConnections = 64,
                               .whenFull = TcpServerOptions::WhenFull::Close,
                               .acceptorName = u"Test Listener Acceptor Thread"_s,
                               .threadName = u"Test Listener Thread"_s,
                               .serve = serve,
                               .failed = failed});
}

void TestListener::serveMllp(TcpConnection &connection)
{
    // After this silence, bytes that are not a frame yet are shown: the sender may be waiting.
    constexpr Socket::Timeout incompleteAfter{500};
    const QString incomplete = u"the bytes are not a complete MLLP frame"_s;
    Socket &socket = connection.socket();
    const SocketAddress &peer = connection.peer();
    bool isSender = false;
    const FrameFormat format;
    FrameReader reader(format, maxTestMessageBytes);
    QByteArray buffer(64 << 10, Qt::Uninitialized);
    QByteArray pending; // All bytes since the end of the last frame.
    TestExchange exchange;
    SocketOutcome outcome = SocketOutcome::Done;
    while (pending.size() <= maxTestMessageBytes) {
        const bool isShown = pending.isEmpty() || outcome == SocketOutcome::TimedOut;
        QByteArrayView received;
        outcome = socket.receive(buffer, received, isShown ? Socket::Timeout(0) : incompleteAfter,
                                 m_stop);
        if (outcome == SocketOutcome::TimedOut) {
            exchange.message = {{}, {}, pending, pending};
            exchange.problem = incomplete;
            m_log.record(exchange);
            continue;
        }
        if (outcome != SocketOutcome::Done)
            break;
        if (pending.isEmpty())
            exchange = beginExchange(peer);
        pending.append(received);
        reader.feed(received);
        if (!isSender)
            connection.noteProgress(received.size());
        while (const std::optional<QByteArray> content = reader.takeFrame()) {
            isSender = true;
            connection.keep();
            const qsizetype end = pending.indexOf(format.end, pending.indexOf(format.start))
                + format.end.size();
            exchange.message = mllpTestMessage(*content, pending.left(end));
            exchange.problem.clear();
            pending.remove(0, end);
            if (!answerMllp(socket, exchange))
                return;
            exchange = beginExchange(peer);
        }
    }

    if (pending.isEmpty())
        return;
    exchange.message = {{}, {}, pending, pending};
    finish(exchange,
           pending.size() > maxTestMessageBytes
               ? u"the message exceeds %1 bytes"_s.arg(maxTestMessageBytes)
               : incomplete);
}

// Returns whether the connection stays open.
bool TestListener::answerMllp(Socket &socket, TestExchange &exchange)
{
    constexpr Socket::Timeout stall{30'000};
    const TestReply reply = m_reply();
    if (!waitBeforeReply(exchange, reply))
        return reply.kind == TestReply::Kind::Silence;
    const Result<QByteArray> content = testReplyContent(reply, exchange.message.content);
    if (!content) {
        finish(exchange, u"no acknowledgment can be built: "_s + content.error().message);
        return false;
    }
    exchange.reply = mllpTestMessage(*content, FrameFormat().frame(*content));
    exchange.isNegative = isNegativeAcknowledgment(*content);
    const bool isSent = socket.send(exchange.reply.bytes, stall, m_stop) == SocketOutcome::Done;
    finish(exchange, isSent ? QString() : u"the reply could not be sent"_s);
    return isSent;
}

void TestListener::answerHttp(HttpExchange &http)
{
    const HttpRequestHead &head = http.request();
    TestExchange exchange = beginExchange(head.peer);
    const Result<QByteArray, HttpRefusal> body = readDecodedBody(http, maxTestMessageBytes);
    if (!body)
        return http.refuse(body.error());

    exchange.message = httpTestMessage(QString::fromLatin1(head.method),
                                       head.method + ' ' + head.target + ' ' + head.protocol,
                                       head.headers, *body);
    const TestReply reply = m_reply();
    if (!waitBeforeReply(exchange, reply)) {
        if (reply.kind == TestReply::Kind::Silence)
            m_stop.waitFor(std::chrono::minutes(10));
        // A response whose body cannot be read closes the connection before anything is sent.
        MemorySource nothing{QByteArray()};
        (void)http.respond({}, nothing, 1);
        return;
    }

    HttpReply response;
    response.statusCode = reply.kind == TestReply::Kind::Nack ? 500
        : reply.kind == TestReply::Kind::Reject               ? 400
                                                              : 200;
    if (reply.kind == TestReply::Kind::Text || body->startsWith("MSH")) {
        const Result<QByteArray> content = testReplyContent(reply, *body);
        response.body = content ? *content : QByteArray();
        response.headers.emplace_back("Content-Type", "text/plain; charset=UTF-8");
    }

    const QByteArray status = QByteArray::number(response.statusCode);
    exchange.reply = httpTestMessage(QString::fromLatin1(status),
                                     "HTTP/1.1 " + status + ' '
                                         + httpReasonPhrase(response.statusCode),
                                     response.headers, response.body);
    exchange.isNegative = response.statusCode >= 400 || isNegativeAcknowledgment(response.body);
    const Result<void> sent = http.respond(response);
    finish(exchange, sent ? QString() : sent.error().message);
}

// Shows the message and waits for the delay. Finishes the exchange and returns false if no reply
// is to be sent.
bool TestListener::waitBeforeReply(TestExchange &exchange, const TestReply &reply)
{
    if (reply.kind == TestReply::Kind::Silence) {
        finish(exchange, u"no reply was sent"_s);
        return false;
    }
    m_log.record(exchange);
    if (m_stop.waitFor(reply.delay))
        finish(exchange, u"the listener was stopped"_s);
    else if (reply.kind == TestReply::Kind::Drop)
        finish(exchange, u"the connection was dropped without a reply"_s);
    return !exchange.isFinished;
}

void TestListener::finish(TestExchange &exchange, const QString &problem)
{
    exchange.isFinished = true;
    exchange.problem = problem;
    exchange.milliseconds = QDateTime::currentMSecsSinceEpoch() - exchange.time;
    m_log.record(exchange);
}

} // namespace millrace
