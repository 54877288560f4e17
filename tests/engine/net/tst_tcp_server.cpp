// SPDX-License-Identifier: GPL-3.0-or-later
// The listeners' tests and tst_conformance cover the limit and hostile peers.
#include "engine/base/literals.h"
#include "engine/net/tcp_server.h"
#include "tests/support/mllp_peer.h"
#include "tests/support/test_main.h"

namespace tst_tcp_server {

using namespace millrace;
using namespace millrace::test;

class tst_TcpServer : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void idleThreadsEnd()
    {
        const auto threads = [] { return QDir(u"/proc/self/task"_s).count(); };
        const quint16 port = freePort();
        StopSignal stop;
        const auto awaitClose = [&stop](TcpConnection &connection) {
            QByteArray buffer(1, '\0');
            QByteArrayView received;
            connection.socket().receive(buffer, received, {}, stop);
        };
        TcpServer server(stop);
        QVERIFY(server.start(Socket::listenOn(u"127.0.0.1"_s, port).value(),
                             {.maxConnections = 20,
                              .idleThreadLifetime = std::chrono::milliseconds(1),
                              .serve = awaitClose,
                              .failed = [](const SocketAddress &, const Error &) {}}));
        const auto before = threads();
        for (int round = 0; round < 2; ++round) {
            std::list<MllpClient> clients;
            for (int i = 0; i < 20; ++i)
                clients.emplace_back(port);
            QTRY_COMPARE_WITH_TIMEOUT(server.connectionCount(), 20, pollTimeoutMs);
            clients.clear();
            QTRY_VERIFY_WITH_TIMEOUT(threads() <= before, pollTimeoutMs);
        }
    }

    void progressPostponesReplacement()
    {
        auto [own, other] = Socket::connectedPair().value();
        TcpConnection connection(std::move(own));
        const auto silent = connection.replaceableAt();
        connection.noteProgress(1);
        const auto begun = connection.replaceableAt();
        QVERIFY(begun > silent);
        connection.noteProgress(1);
        QVERIFY(connection.replaceableAt() <= begun + std::chrono::milliseconds(10));
        const auto now = TcpConnection::Clock::now();
        connection.noteProgress(1 << 20);
        QVERIFY(connection.replaceableAt() >= now + TcpConnection::maxStall);
        connection.keep();
        QVERIFY(connection.replaceableAt() == TcpConnection::Clock::time_point::max());
    }
};

MILLRACE_TEST(tst_TcpServer)

} // namespace tst_tcp_server

#include "tst_tcp_server.moc"
