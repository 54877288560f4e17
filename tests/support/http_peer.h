// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "tests/support/wait.h"

#include <QByteArray>
#include <QList>

#include <atomic>
#include <functional>
#include <mutex>
#include <thread>
#include <vector>

namespace millrace::test {

/// A scripted HTTP server on a loopback port chosen by the system. It shares no code with the
/// engine's client. The script runs on each connection's thread, and socket waits give up after ten
/// seconds.
class HttpPeer
{
public:
    struct Request
    {
        QByteArray method;
        QByteArray target; // "/path?query"
        QList<std::pair<QByteArray, QByteArray>> headers; // names in lower case
        QByteArray body;
        int connection = 0; ///< Numbered from 1.
        QByteArray header(const QByteArray &name) const;
    };
    struct Answer
    {
        /// What to do after answering. Stall stays silent until the client disconnects.
        enum class Then { GoOn, Close, Stall };
        QByteArray bytes; // sent as they are
        Then then = Then::GoOn;
    };
    using Script = std::function<Answer(const Request &)>;

    explicit HttpPeer(Script script);
    ~HttpPeer();
    HttpPeer(const HttpPeer &) = delete;
    HttpPeer &operator=(const HttpPeer &) = delete;

    /// Returns a complete response with a Content-Length.
    static Answer reply(const QByteArray &statusLine, const QByteArrayList &headers,
                        const QByteArray &body);
    static Script always(const Answer &answer);

    quint16 port() const { return m_port; }
    QByteArray url(const QByteArray &target = "/") const
    {
        return "http://127.0.0.1:" + QByteArray::number(m_port) + target;
    }
    QList<Request> requests() const;
    int connections() const { return m_connections; }
    /// Blocks until `count` requests have arrived. Returns false on timeout.
    bool waitForRequests(int count) const;

private:
    void accept();
    void talk(int fd, int connection);
    bool readRequest(int fd, QByteArray &buffer, Request &request) const;

    const Script m_script;
    int m_listener = -1;
    quint16 m_port = 0;
    std::atomic<bool> m_isStopping = false;
    std::atomic<int> m_connections = 0;
    Waitable<int> m_requestCount;
    mutable std::mutex m_mutex;
    QList<Request> m_requests; // guarded by m_mutex
    std::vector<std::jthread> m_talking; // guarded by m_mutex
    std::jthread m_accepting;
};

} // namespace millrace::test
