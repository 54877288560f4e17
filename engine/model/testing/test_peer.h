// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The settings and results of the test sender and listener, as plain values. See
/// docs/reference/testing.md.

#include "engine/base/ids.h"
#include "engine/base/literals.h"

#include <QByteArray>

#include <chrono>
#include <vector>

namespace millrace {

/// The protocols of the test sender and listener.
enum class TestProtocol { Mllp, Http };

/// A message to send to any server.
struct TestRequest
{
    TestProtocol protocol = TestProtocol::Mllp;
    QString address; ///< "host:port" for MLLP, or a URL for HTTP.
    QByteArray content;
    QByteArray method = "POST"; ///< HTTP only.
    QByteArrayList headers = {}; ///< HTTP only. Each is "Name: value".
    /// For connecting, and for each period of silence while waiting for the reply.
    std::chrono::milliseconds timeout{10'000};
    /// How often to send it. If more than once, `${n}` in the content becomes 1, 2, 3 and so on.
    int count = 1;
    int connections = 1; ///< How many of those messages are under way at a time.

    static constexpr int maxCount = 10'000;
    static constexpr int maxConnections = 64;
};

/// A message or a reply as it was transferred.
struct TestMessage
{
    /// The HL7 message type or acknowledgment code, or the HTTP method or status.
    QString summary;
    QByteArray head; ///< The start line and headers of HTTP, with credentials masked.
    QByteArray content;
    /// For MLLP, all bytes including the frame and anything outside it. For HTTP, the content.
    QByteArray bytes;
};

/// A message and its reply.
struct TestExchange
{
    qint64 number = 0; ///< Counts the messages of a listener, from 1.
    Timestamp time = 0;
    QString peer;
    TestMessage message;
    TestMessage reply;
    bool isFinished = true; ///< False while the message is incomplete or its reply is delayed.
    bool isNegative = false; ///< The reply is a NACK or has an HTTP error status.
    QString problem; ///< Why the message or the reply is missing or incomplete.
    qint64 milliseconds = 0; ///< From `time` to the end of the exchange.
    int repliedCount = 0; ///< How many messages of a TestRequest have got a reply.
    int negativeCount = 0; ///< How many of those replies were negative.
};

/// What the test listener does with each message.
struct TestReply
{
    enum class Kind {
        Ack, ///< AA, and HTTP status 200.
        Nack, ///< AE, and HTTP status 500.
        Reject, ///< AR, and HTTP status 400.
        Text,
        Silence, ///< Keeps the connection open without replying.
        Drop, ///< Closes the connection without replying.
    };
    Kind kind = Kind::Ack;
    QByteArray text = {}; ///< The content for Kind::Text.
    std::chrono::milliseconds delay{0};
};

/// Where the test listener accepts connections.
struct TestListenerAddress
{
    TestProtocol protocol = TestProtocol::Mllp;
    QString host = u"127.0.0.1"_s;
    int port = 0;
};

/// The exchanges of the test listener that are new or have changed.
struct TestListenerNews
{
    std::vector<TestExchange> exchanges; ///< In the order of their last change.
    qint64 revision = 0; ///< Pass this to the next call.
    qint64 finishedCount = 0; ///< Of all exchanges since the listener started.
};

} // namespace millrace
