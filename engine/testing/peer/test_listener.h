// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/net/http_server.h"
#include "engine/testing/peer/exchange_log.h"

namespace millrace {

/// An MLLP or HTTP server that records what arrives and replies as it is told. Each connection has
/// its own thread. Destroying it closes them all, without waiting for delayed replies.
///
/// Call start() once. The other methods are thread-safe.
class TestListener
{
public:
    /// `reply` is called for each message, on the thread of its connection.
    explicit TestListener(std::function<TestReply()> reply) : m_reply(std::move(reply)) {}
    ~TestListener();

    /// Fails with Invalid for a bad address, or as Socket::listenOn() does.
    Result<void> start(const TestListenerAddress &address);
    const ExchangeLog &log() const { return m_log; }

private:
    void serveMllp(TcpConnection &connection);
    bool answerMllp(Socket &socket, TestExchange &exchange);
    void answerHttp(HttpExchange &http);
    bool waitBeforeReply(TestExchange &exchange, const TestReply &reply);
    void finish(TestExchange &exchange, const QString &problem = {});

    const std::function<TestReply()> m_reply;
    ExchangeLog m_log;
    StopSignal m_stop;
    // Declared last because their threads use the other members.
    HttpServer m_httpServer;
    TcpServer m_mllpServer{m_stop};
};

} // namespace millrace
