// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/ids.h"

#include <QByteArray>
#include <QVariantMap>

namespace millrace {

/// The part of a message that a broker may change (AMQP 1.0, section 3.2.1). A plain value.
struct AmqpHeader
{
    bool isDurable = false; ///< Persistent, in the terms of JMS.
    int priority = 4; ///< From 0, the lowest. JMS uses up to 9, and AMQP allows 255.
    qint64 timeToLive = 0; ///< In milliseconds; 0 means unlimited.
    qint64 deliveryCount = 0; ///< The number of earlier deliveries that failed or may have failed.
    bool isFirstAcquirer = false;

    bool operator==(const AmqpHeader &) const = default;
};

/// A decoded message (AMQP 1.0, section 3.2). A plain value.
///
/// Variants hold null, bool, qint64, quint64 (for ulong only), double, QString, QByteArray, QUuid,
/// QDateTime, QVariantList or QVariantMap. Decoding therefore loses the exact types, and a message
/// is forwarded in its encoded form.
struct AmqpMessage
{
    enum class BodyKind {
        None,
        Text, ///< A string value, as in a JMS text message. `body` is UTF-8.
        Binary, ///< Data sections or a binary value, as in a JMS bytes message.
        Other, ///< Any other value or sequence. `body` is its printed form, in UTF-8.
    };

    AmqpHeader header = {};
    QVariantMap annotations = {}; ///< The message annotations.
    QVariant messageId = {};
    QVariant correlationId = {};
    QString to = {};
    QString subject = {}; ///< JMSType.
    QString replyTo = {};
    QString contentType = {};
    QString groupId = {};
    Timestamp creationTime = 0;
    Timestamp absoluteExpiryTime = 0;
    QVariantMap properties = {}; ///< The application properties.
    BodyKind bodyKind = BodyKind::None;
    QByteArray body = {};

    bool operator==(const AmqpMessage &) const = default;
};

} // namespace millrace
