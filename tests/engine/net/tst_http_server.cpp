// SPDX-License-Identifier: GPL-3.0-or-later
// What tests/interop/curl.py cannot observe from outside the process.
#include "engine/base/literals.h"
#include "engine/model/secrets/credential_mask.h"
#include "engine/model/values/multi_map.h"
#include "engine/net/http_content.h"
#include "engine/net/http_parser.h"
#include "engine/net/http_server.h"
#include "tests/support/free_port.h"
#include "tests/support/test_main.h"

#include <future>

namespace tst_http_server {

using namespace millrace;
using namespace millrace::test;

constexpr Socket::Timeout patience{60000};

// A server on loopback, and the means to talk to it.
struct Harness
{
    Result<void> start(std::function<void(HttpExchange &)> handle)
    {
        options.address = {u"127.0.0.1"_s, testing::freePort()};
        options.handle = std::move(handle);
        options.failed = [](const SocketAddress &, const Error &) {};
        options.connected = options.disconnected = [](const SocketAddress &) {};
        return server.start(options);
    }

    Socket send(const QByteArray &bytes) const
    {
        Socket socket = Socket::connectTo(options.address.host, options.address.port, {}, 0,
                                          patience, never)
                            .value();
        socket.send(bytes, patience, never);
        return socket;
    }

    int status(Socket &socket) const
    {
        QByteArray buffer(12, '\0');
        QByteArrayView received;
        socket.receive(buffer, received, patience, never);
        return received.toByteArray().mid(9).toInt();
    }

    HttpServerOptions options{.idleTimeout = Socket::Timeout::zero()};
    StopSignal never;
    HttpServer server;
};

class tst_HttpServer : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void aPasswordFieldInACommentDoesNotCount()
    {
        const auto counts = [](const char *before, const char *after) {
            return hasPasswordField(before + QByteArray("<input type=password>") + after);
        };
        QVERIFY(!counts("<p a='b'><!--\n", "-->"));
        QVERIFY(!counts("<script></script><input name=a><!-- ", " -->"));
        QVERIFY(counts("<!-- a -->", "<!-- b -->"));
        QVERIFY(counts("<!-->", "<!-- b -->"));
        QVERIFY(counts("<!--", ""));
        QVERIFY(counts("<!--[if IE]>", "<![endif]-->"));
        QVERIFY(counts("<SCRIPT>a = '<!--'</script>", "<!-- b -->"));
        QVERIFY(counts("<p title='> <!--'>", "<!-- b -->"));
    }

    void parsesAnyDivisionIntoPackets()
    {
        const QByteArray request = "PUT http://lab:1/a?b HTTP/1.1\r\nhost: x\r\n"
                                   "Transfer-Encoding: chunked\r\n\r\n"
                                   "3;e=f\r\nabc\r\n2\r\nde\r\n0\r\nTrailer: 1\r\n\r\n";
        for (qsizetype size = 1; size <= request.size(); ++size) {
            HttpParser parser(8192);
            HttpRequestHead head;
            QByteArray pending, body;
            bool hasHead = false;
            for (qsizetype at = 0; at < request.size(); at += size) {
                pending += request.mid(at, size);
                QByteArrayView input(pending);
                hasHead = hasHead || parser.parseHead(input, head).value();
                for (char byte = 0; hasHead && parser.parseBody(input, &byte, 1).value() > 0;)
                    body += byte;
                pending = input.toByteArray();
            }
            QVERIFY(parser.keepsAlive());
            QCOMPARE(body, QByteArray("abcde"));
            QCOMPARE(QByteArray(head.origin + head.path + head.query), QByteArray("lab:1/ab"));
            QCOMPARE(head.headers.size(), size_t(2));
        }
    }

    void streamsABodyThatIsStillArriving()
    {
        Harness harness;
        const auto readSome = [](HttpExchange &exchange) {
            QByteArray start;
            if (readMore(exchange.body(), start) && start == "x")
                (void)exchange.respond({.statusCode = 202});
        };
        QVERIFY(harness.start(readSome).ok());
        Socket client = harness.send("PUT / HTTP/1.0\r\nContent-Length: 5000000000\r\n\r\nx");
        QCOMPARE(harness.status(client), 202);
    }

    void stoppingRefusesAnUnfinishedUpload()
    {
        std::promise<void> entered;
        Harness harness;
        const auto readWhole = [&entered](HttpExchange &exchange) {
            entered.set_value();
            if (const auto body = exchange.readBody(10); !body)
                exchange.refuse(body.error());
        };
        QVERIFY(harness.start(readWhole).ok());
        Socket client = harness.send("PUT / HTTP/1.0\r\nContent-Length: 2\r\n\r\nx");
        entered.get_future().wait();
        QVERIFY(harness.server.stop());
        QCOMPARE(harness.status(client), 503);
    }

    void stalledClientMakesRoom()
    {
        Harness harness;
        harness.options.maxConnections = 1;
        QVERIFY(harness.start([](HttpExchange &exchange) { (void)exchange.respond({}); }).ok());
        Socket stalled = harness.send("GET / HT");
        Socket client = harness.send("GET / HTTP/1.0\r\n\r\n");
        QCOMPARE(harness.status(client), 200);
        QVERIFY(harness.status(stalled) != 200);
    }

    void stalledUploadMakesRoom()
    {
        Harness harness;
        harness.options.maxConnections = 1;
        const auto readWhole = [](HttpExchange &exchange) {
            if (const auto body = exchange.readBody(10); !body)
                return exchange.refuse(body.error());
            (void)exchange.respond({});
        };
        QVERIFY(harness.start(readWhole).ok());
        Socket stalled = harness.send("PUT / HTTP/1.0\r\nContent-Length: 2\r\n\r\nx");
        Socket client = harness.send("GET / HTTP/1.0\r\n\r\n");
        QCOMPARE(harness.status(client), 200);
        QVERIFY(harness.status(stalled) != 200);
    }

    void headersSurviveStorageAndMasking()
    {
        const MultiMap::Pairs pairs = {
            {"Authorization", "Basic c2VjcmV0"}, {"X-Id", "1"}, {"x-id", "2"}};
        ConnectorMessage message;
        message.sourceMap.insert(u"headers"_s, MultiMap::fromPairs(MultiMap::Kind::Headers, pairs));
        message.sourceMap = mapFromStored(mapToStored(message.sourceMap)).value();
        QVERIFY(maskCredentials(message));
        const MultiMap *headers = MultiMap::in(message.sourceMap.first());
        QVERIFY(headers);
        QCOMPARE(headers->values(u"X-ID"_s).toText(), u"[\"1\",\"2\"]"_s);
        QVERIFY(!headers->text().contains(u"c2VjcmV0"_s));
    }
};

MILLRACE_TEST(tst_HttpServer)

} // namespace tst_http_server

#include "tst_http_server.moc"
