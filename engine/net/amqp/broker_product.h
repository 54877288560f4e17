// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"
#include "engine/model/messaging/broker.h"

namespace millrace::amqp {

/// What a client must know about a broker, because AMQP leaves it open. A plain value whose
/// defaults follow the JMS mapping of AMQP.
struct BrokerProduct
{
    enum class Use { Sending, Receiving };

    /// The properties of a broker's open frame. Those that it lacks are empty.
    struct Announcement
    {
        QString product;
        QString version;
        QString queuePrefix;
        QString topicPrefix;
    };

    /// Returns the entry for a broker.
    static BrokerProduct find(const Announcement &announced);
    /// Fails with Invalid if the broker cannot use `destination` that way.
    Result<QByteArray> addressOf(const broker::DestinationName &destination, Use use) const;

    QString name = QStringLiteral("The broker"); ///< To start a sentence.
    QByteArray queuePrefix = {};
    QByteArray topicPrefix = {};
    bool takesPrefixedNames = false; ///< A name that has either prefix is an address already.
    /// The characters of a name that an address has in percent-encoded form. If null, all but the
    /// unreserved ones of RFC 3986.
    const char *escaped = "";
    bool confirmsSettlement = false; ///< Supports the receiver settlement mode "second".
    bool stopsAfterRefusal = false; ///< It honors the link property "x-ordered".
    bool hasSelectors = true;
    bool hasSubscriptions = true;
    bool hasDurableSubscriptions = true;
    bool acceptsForMissingQueues = false; ///< And discards those messages.
    bool releasesWithoutSubscribers = false;
    bool rejectsWhenFull = false; ///< Without naming a condition.
    /// Its AMQP 0-9-1 clients would get a string body with the bytes of its encoding.
    bool needsTextAsData = false;
};

} // namespace millrace::amqp
