// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/testing/peer/test_sender.h"

#include "engine/base/worker_pool.h"
#include "engine/connectors/tcp/frame_codec.h"
#include "engine/net/socket.h"
#include "engine/testing/peer/test_messages.h"

#include <QDateTime>
#include <QElapsedTimer>
#include <QUrl>

#include <mutex>

namespace millrace {

namespace {

Result<SocketAddress> readMllpAddress(const QString &text)
{
    QUrl url;
    url.setAuthority(text, QUrl::StrictMode);
    if (!url.isValid() || url.host().isEmpty() || url.port() < 1 || !url.userInfo().isEmpty())
        return Error{ErrorCode::Invalid,
                     u"\"%1\" is not a host and port, such as 127.0.0.1:6661"_s.arg(text)};
    return SocketAddress{url.host(), quint16(url.port())};
}

QString missingReplyText(SocketOutcome outcome, const Socket &socket, const TestMessage &reply,
                         Socket::Timeout timeout)
{
    const QString what = reply.bytes.isEmpty() ? u"no reply"_s : u"no complete MLLP frame"_s;
    switch (outcome) {
    case SocketOutcome::TimedOut: return u"%1 within %2 ms"_s.arg(what).arg(timeout.count());
    case SocketOutcome::Closed: return what + u": the peer closed the connection"_s;
    case SocketOutcome::Stopped: return u"canceled"_s;
    case SocketOutcome::Done: return u"the reply exceeds %1 bytes"_s.arg(maxTestMessageBytes);
    case SocketOutcome::Failed: break;
    }
    return u"%1: %2"_s.arg(what, socket.errorText());
}

Result<void> exchangeByMllp(const TestRequest &request, const std::stop_token &stop,
                            TestExchange &exchange)
{
    ASSIGN_OR_RETURN(const SocketAddress address, readMllpAddress(request.address));
    const FrameFormat format;
    if (!format.canCarry(request.content))
        return Error{ErrorCode::Invalid,
                     u"The message contains the start or end bytes of an MLLP frame"_s};

    exchange.peer = request.address;
    exchange.message = mllpTestMessage(request.content, format.frame(request.content));
    StopSignal stopped;
    const std::stop_callback onStop(stop, [&stopped] { stopped.raise(); });
    Result<Socket> socket = Socket::connectTo(address.host, address.port, {}, 0, request.timeout,
                                              stopped);
    if (!socket) {
        exchange.problem = socket.error().message;
        return {};
    }

    FrameReader reader(format, maxTestMessageBytes);
    QByteArray buffer(64 << 10, Qt::Uninitialized);
    TestMessage &reply = exchange.reply;
    SocketOutcome outcome = socket->send(exchange.message.bytes, request.timeout, stopped);
    while (outcome == SocketOutcome::Done && reply.bytes.size() <= maxTestMessageBytes) {
        QByteArrayView received;
        outcome = socket->receive(buffer, received, request.timeout, stopped);
        reply.bytes.append(received);
        reader.feed(received);
        if (const std::optional<QByteArray> content = reader.takeFrame()) {
            reply = mllpTestMessage(*content, reply.bytes);
            exchange.isNegative = isNegativeAcknowledgment(*content);
            return {};
        }
    }

    reply.content = reply.bytes;
    exchange.problem = missingReplyText(outcome, *socket, reply, request.timeout);
    return {};
}

Result<void> exchangeByHttp(const TestRequest &request, const std::stop_token &stop,
                            TestExchange &exchange)
{
    const QUrl url(request.address, QUrl::StrictMode);
    if (!url.isValid() || url.host().isEmpty()
        || (url.scheme() != "http"_L1 && url.scheme() != "https"_L1))
        return Error{ErrorCode::Invalid,
                     u"The address is not a URL such as http://127.0.0.1:8081/"_s};

    HttpRequest http;
    http.method = request.method.toUpper();
    http.url = url.toEncoded();
    for (const QByteArray &line : request.headers) {
        const qsizetype colon = line.indexOf(':');
        if (colon < 1)
            return Error{
                ErrorCode::Invalid,
                u"Header %1 does not have the form \"Name: value\""_s.arg(http.headers.size() + 1)};
        http.headers.emplace_back(line.left(colon).trimmed(), line.mid(colon + 1).trimmed());
    }

    if (http.method != "GET" && http.method != "HEAD") {
        http.body = request.content;
        if (!hasHeader(http.headers, "Content-Type"))
            http.headers.emplace_back("Content-Type", "text/plain; charset=UTF-8");
    } else if (!request.content.isEmpty()) {
        return Error{ErrorCode::Invalid,
                     u"A %1 request cannot have content"_s.arg(QLatin1String(http.method))};
    }

    http.connectTimeout = http.idleTimeout = request.timeout;
    http.maxResponseBytes = maxTestMessageBytes;
    exchange.peer = url.adjusted(QUrl::RemoveUserInfo).authority();
    exchange.message = httpTestMessage(QString::fromLatin1(http.method),
                                       http.method + ' ' + url.toEncoded(QUrl::RemoveUserInfo),
                                       http.headers, request.content);
    const Result<HttpResponse> response = HttpClient().send(std::move(http), {stop});
    if (!response && response.error().code == ErrorCode::Invalid)
        return response.error();
    if (!response) {
        exchange.problem = response.error().message;
        return {};
    }

    exchange.reply = httpTestMessage(QString::number(response->statusCode), response->statusLine,
                                     response->headers, response->body);
    exchange.isNegative = response->statusCode >= 400 || isNegativeAcknowledgment(response->body);
    return {};
}

// Hands out the messages of a request to its connections, and keeps the exchange to report.
class TestSeries
{
public:
    TestSeries(const TestRequest &request, std::stop_token stop)
        : m_request(request), m_stop(std::move(stop))
    {}

    void sendRemaining()
    {
        while (const int number = takeNumber())
            record(send(number));
    }

    const Result<TestExchange> &result() const { return m_result; }

private:
    bool hasFailed() const { return !m_result || !m_result->problem.isEmpty(); }

    // Returns 0 at the end.
    int takeNumber()
    {
        const std::lock_guard lock(m_mutex);
        if (hasFailed() || m_begun == m_request.count)
            return 0;
        if (m_stop.stop_requested()) {
            m_result->problem = u"canceled"_s;
            return 0;
        }
        return ++m_begun;
    }

    Result<TestExchange> send(int number) const
    {
        TestRequest request = m_request;
        if (request.count > 1)
            request.content.replace("${n}", QByteArray::number(number));

        TestExchange exchange;
        const auto exchangeBy = request.protocol == TestProtocol::Mllp ? exchangeByMllp
                                                                       : exchangeByHttp;
        RETURN_IF_ERROR(exchangeBy(request, m_stop, exchange));
        return exchange;
    }

    void record(const Result<TestExchange> &exchange)
    {
        const std::lock_guard lock(m_mutex);
        if (!exchange)
            m_result = exchange;
        if (!m_result)
            return;

        const bool hasReply = exchange->problem.isEmpty();
        const int replied = m_result->repliedCount + hasReply;
        const int negative = m_result->negativeCount + exchange->isNegative;
        if (!hasFailed() && (!hasReply || !m_result->isNegative))
            m_result = exchange;
        m_result->repliedCount = replied;
        m_result->negativeCount = negative;
    }

    const TestRequest &m_request;
    const std::stop_token m_stop;
    std::mutex m_mutex;
    int m_begun = 0; // Guarded by m_mutex, like m_result.
    Result<TestExchange> m_result = TestExchange();
};

} // namespace

Result<TestExchange> sendTestMessage(const TestRequest &request, const std::stop_token &stop)
{
    if (request.count < 1 || request.count > TestRequest::maxCount || request.connections < 1
        || request.connections > TestRequest::maxConnections)
        return Error{ErrorCode::Invalid,
                     u"The count or the number of connections is out of range"_s};

    const Timestamp began = QDateTime::currentMSecsSinceEpoch();
    QElapsedTimer clock;
    clock.start();

    TestSeries series(request, stop);
    WorkerPool others;
    for (int started = 1; started < std::min(request.connections, request.count); ++started)
        others.run([&series] { series.sendRemaining(); });
    series.sendRemaining();
    others.shutDown();

    Result<TestExchange> exchange = series.result();
    if (exchange) {
        exchange->time = began;
        exchange->milliseconds = clock.elapsed();
    }
    return exchange;
}

} // namespace millrace
