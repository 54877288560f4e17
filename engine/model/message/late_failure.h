// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/messaging/broker.h"
#include "engine/model/monitoring/undelivered.h"

#include <functional>

namespace millrace {

/// A message that was given up after its sender had been told that it was accepted. A plain value.
struct LateFailure
{
    enum class Kind { FailedTransfer, ParkedDocument, DeadMessage, DiscardedMessage };

    Kind kind = Kind::FailedTransfer;
    QString name = {}; ///< The AS4 profile, publisher connection or broker destination.
    qint64 id = 0; ///< Of the transfer, the audit entry or the broker's message.
    QString reason = {}; ///< May quote the message.
    QString sender = {}; ///< A channel's ID, a PublishRequest::publisher, or empty if unknown.
    MessageId messageId = 0; ///< In the sender's channel. Zero if unknown.
};

/// Receives failures on any thread. It must only take note, because the caller may hold a lock.
using LateFailureSink = std::function<void(const LateFailure &)>;

/// Returns the name of a broker destination for events and metrics. Those that clients create are
/// all "other": they may be named after message data, and there can be any number.
inline QString reportedName(const broker::DestinationName &name, broker::Origin origin)
{
    const bool isConfigured = origin == broker::Origin::Administrator
        || origin == broker::Origin::System;
    return isConfigured ? name.address() : QStringLiteral("other");
}

} // namespace millrace
