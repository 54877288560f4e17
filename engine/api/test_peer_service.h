// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"
#include "engine/model/testing/test_peer.h"

#include <QFuture>

namespace millrace {

/// Stands in for another system: sends messages to any MLLP or HTTP server, and runs one listener.
/// Nothing is stored. Sends and starts are recorded in the event log, without their content.
///
/// Methods are thread-safe and do not block; see EngineServices.
class TestPeerService
{
public:
    virtual ~TestPeerService() = default;

    /// Sends a message on a new connection and waits for the reply. Canceling the future interrupts
    /// it. Fails with Invalid for a bad request. A network error is the exchange's `problem`.
    ///
    /// Of several messages, returns the first with a problem, after which no more are begun; or
    /// else the first with a negative reply; or else the last. Its time and duration are those of
    /// them all.
    virtual QFuture<Result<TestExchange>> send(const TestRequest &request) = 0;

    /// Starts the listener, which replaces a running one and its exchanges. Fails with Invalid for
    /// a bad address, or with Busy if the port is in use.
    virtual QFuture<Result<void>> startListener(const TestListenerAddress &address) = 0;
    /// Closes the port and all connections, and forgets the exchanges.
    virtual QFuture<Result<void>> stopListener() = 0;
    /// Sets the reply to the messages that arrive from now on.
    virtual void setReply(const TestReply &reply) = 0;
    /// Returns what has changed since `revision`, which is 0 at first. The last 1000 exchanges are
    /// kept, within 64 MB. Fails with Stopped if no listener is running.
    virtual QFuture<Result<TestListenerNews>> listenerNews(qint64 revision) = 0;
};

/// The methods of TestPeerService that work over a socket; see EngineServices.
#define MILLRACE_TEST_PEER_SERVICE_METHODS(X)                                                      \
    X(send, 1, Nothing)                                                                            \
    X(setReply, 1, Nothing)                                                                        \
    X(listenerNews, 1, Nothing)

} // namespace millrace
