// SPDX-License-Identifier: GPL-3.0-or-later
// Sends durable messages of 1 KB to a queue of any AMQP broker, and prints how many per second it
// has confirmed.
//
// broker_load URL QUEUE COUNT IN_FLIGHT [USER PASSWORD]

#include "engine/net/amqp/client.h"
#include "engine/net/amqp/message_codec.h"

#include <QCoreApplication>

#include <cstdio>
#include <random>

using namespace millrace;

namespace {

Result<double> measure(const QStringList &arguments)
{
    const qint64 count = arguments[3].toLongLong();
    const qint64 inFlight = std::max(1, arguments[4].toInt());
    const auto client = amqp::Client::connect(
        {.url = arguments[1], .user = arguments.value(5), .password = arguments.value(6)}, {});
    const Result<amqp::Client::LinkId> sender = client
        ? (*client)->openSender({{broker::DestinationKind::Queue, arguments[2]}}, {})
        : client.error();
    if (!sender)
        return sender.error();
    // Random, so that compression does not help.
    QByteArray body(1024, Qt::Uninitialized);
    std::generate(
        body.begin(), body.end(),
        [random = std::mt19937(std::random_device()())]() mutable { return char(random()); });
    const Result<QByteArray> encoded = amqp::encodeMessage(
        {.header = {.isDurable = true}, .bodyKind = AmqpMessage::BodyKind::Binary, .body = body});
    if (!encoded)
        return encoded.error();

    const auto start = std::chrono::steady_clock::now();
    for (qint64 sent = 0; sent < count; sent += inFlight) {
        const std::vector<amqp::Client::Outgoing> batch(size_t(std::min(inFlight, count - sent)),
                                                        {*sender, *encoded});
        for (const amqp::SendOutcome &outcome : (*client)->send(batch, {})) {
            if (outcome.kind != amqp::SendOutcome::Kind::Accepted)
                return Error{ErrorCode::Io, outcome.error};
        }
    }
    const std::chrono::duration<double> elapsed = std::chrono::steady_clock::now() - start;
    return double(count) / elapsed.count();
}

} // namespace

int main(int argc, char *argv[])
{
    const QCoreApplication app(argc, argv);
    if (argc != 5 && argc != 7) {
        std::fputs("usage: broker_load URL QUEUE COUNT IN_FLIGHT [USER PASSWORD]\n", stderr);
        return 2;
    }
    const Result<double> rate = measure(QCoreApplication::arguments());
    if (rate)
        std::printf("%.0f\n", *rate);
    else
        std::fprintf(stderr, "broker_load: %s\n", qPrintable(rate.error().message));
    return rate ? 0 : 1;
}
