// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/as4/http/http_transport.h"
#include "engine/base/literals.h"
#include "engine/store/spool/spool.h"
#include "tests/support/free_port.h"
#include "tests/support/http_peer.h"
#include "tests/support/test_main.h"

#include <QTemporaryDir>

namespace tst_as4_transport {

using namespace millrace;
using test::HttpPeer;

struct Client
{
    Result<as4::Reply> post(const QByteArray &url, const Blob &body, qint64 maxBytes = 1 << 20)
    {
        return transport.post({.name = {}, .url = QString::fromUtf8(url)}, {"a/b", body}, maxBytes,
                              {});
    }

    QTemporaryDir folder;
    Spool spool{folder.path(), SecretKey::generate()};
    as4::HttpTransport transport{spool, {}};
};

struct DamagedData : BlobData
{
    qint64 size() const override { return 5; }
    Result<std::unique_ptr<ByteSource>> open(qint64) const override
    {
        return Error{ErrorCode::Corrupt, u"damaged"_s};
    }
};

class As4TransportTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void sendsTheWholeBodyAgainIfAnOpenConnectionCloses()
    {
        std::atomic<int> count = 0;
        const HttpPeer peer([&count](const HttpPeer::Request &) {
            return ++count == 2 ? HttpPeer::Answer{{}, HttpPeer::Answer::Then::Close}
                                : HttpPeer::reply("200 OK", {"Content-Type: c/d"}, "reply");
        });
        Client client;
        Blob body(QByteArray(1 << 20, 'a'));
        body += Blob(QByteArray("end"));
        QVERIFY(client.post(peer.url(), Blob()));
        const Result<as4::Reply> reply = client.post(peer.url(), body);
        QVERIFY(reply);
        QCOMPARE(reply->package.contentType, "c/d");
        QCOMPARE(*reply->package.body.read(100), "reply");
        const HttpPeer::Request last = peer.requests().at(2);
        QVERIFY(last.body == *body.read(2 << 20));
        QCOMPARE(last.header("content-length"), QByteArray::number(body.size()));
        QCOMPARE(last.header("expect"), QByteArray());
    }

    void returnsErrorsAndRedirectsWithTheirBodies()
    {
        for (const QByteArray status : {"307 Moved", "400 Bad", "500 Error"}) {
            const HttpPeer peer(HttpPeer::always(HttpPeer::reply(status, {"Location: /b"}, "why")));
            const Result<as4::Reply> reply = Client().post(peer.url(), Blob(QByteArray("x")));
            QCOMPARE(reply->status, status.left(3).toInt());
            QCOMPARE(*reply->package.body.read(100), "why");
        }
    }

    void onlyAnUnavailablePartnerGivesIo()
    {
        Client client;
        const QByteArray closed = "http://127.0.0.1:" + QByteArray::number(testing::freePort());
        QCOMPARE(client.post(closed, {}).error().code, ErrorCode::Io);
        for (const char *status : {"200 OK", "500 Error"}) {
            const HttpPeer peer(HttpPeer::always(HttpPeer::reply(status, {}, "12345")));
            QCOMPARE(Client().post(peer.url(), {}, 4).error().code, ErrorCode::Invalid);
            QCOMPARE(Client().post(peer.url(), Blob(std::make_shared<DamagedData>())).error().code,
                     ErrorCode::Corrupt);
        }
    }
};

MILLRACE_TEST(As4TransportTest)

} // namespace tst_as4_transport

#include "tst_as4_transport.moc"
