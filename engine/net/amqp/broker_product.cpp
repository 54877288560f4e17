// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/net/amqp/broker_product.h"

#include "engine/base/literals.h"

namespace millrace::amqp {

BrokerProduct BrokerProduct::find(const Announcement &announced)
{
    const QString &product = announced.product;
    if (product == "Millrace"_L1)
        return {.confirmsSettlement = true, .stopsAfterRefusal = true};

    if (product == "RabbitMQ"_L1 && announced.version.startsWith("3."_L1)) {
        // Any other form of address would create a queue that is not durable.
        return {.name = u"RabbitMQ 3"_s,
                .queuePrefix = "/amq/queue/",
                .topicPrefix = "/exchange/amq.topic/",
                .escaped = "/",
                .hasSelectors = false,
                .hasDurableSubscriptions = false,
                .acceptsForMissingQueues = true,
                .rejectsWhenFull = true,
                .needsTextAsData = true};
    }

    if (product == "RabbitMQ"_L1) {
        return {.name = u"RabbitMQ"_s,
                .queuePrefix = "/queues/",
                .topicPrefix = "/exchanges/amq.topic/",
                .escaped = nullptr,
                .hasSelectors = false,
                .hasSubscriptions = false,
                .hasDurableSubscriptions = false,
                .releasesWithoutSubscribers = true,
                .rejectsWhenFull = true,
                .needsTextAsData = true};
    }

    // Artemis agrees to the settlement mode "second", but then never settles.
    // ActiveMQ Classic takes every address without its topic prefix for a queue.
    return {.queuePrefix = announced.queuePrefix.toUtf8(),
            .topicPrefix = announced.topicPrefix.toUtf8(),
            .takesPrefixedNames = true};
}

Result<QByteArray> BrokerProduct::addressOf(const broker::DestinationName &destination,
                                            Use use) const
{
    const bool isTopic = destination.kind == broker::DestinationKind::Topic;
    if (destination.name.isEmpty() || destination.name.contains(QChar(0)))
        return Error{ErrorCode::Invalid, u"The destination name is empty or contains NUL."_s};
    if (isTopic && use == Use::Receiving && !hasSubscriptions) {
        return Error{ErrorCode::Invalid,
                     u"%1 has no subscriptions to topics. Bind a queue to the exchange amq.topic "
                     "and receive from that."_s.arg(name)};
    }
    QByteArray text = destination.name.toUtf8();
    for (const QByteArray &prefix : {queuePrefix, topicPrefix}) {
        if (takesPrefixedNames && !prefix.isEmpty() && text.startsWith(prefix))
            return text;
    }
    if (!escaped)
        text = text.toPercentEncoding();
    for (const char character : QByteArrayView(escaped))
        text.replace(character, QByteArray(1, character).toPercentEncoding());
    return (isTopic ? topicPrefix : queuePrefix) + text;
}

} // namespace millrace::amqp
