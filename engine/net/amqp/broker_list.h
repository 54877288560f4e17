// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"
#include "engine/net/socket.h"

namespace millrace::amqp {

/// The nodes of a broker, as users write them. A plain value.
struct BrokerList
{
    /// Reads "amqp://host[:port]" or "amqps://host[:port]", several of them separated by commas, or
    /// Qpid JMS's "failover:(amqp://a,amqp://b)". Each address and the parentheses may be followed
    /// by "?options". Fails with Invalid, without quoting `text`, which may contain a password.
    static Result<BrokerList> parse(const QString &text);

    /// Returns a URL without options for each node.
    QStringList urls() const;

    std::vector<SocketAddress> nodes; ///< In the order in which they are tried. Not empty.
    bool usesTls = false;
    /// They apply to all nodes. Those that only tell Qpid JMS when to reconnect are left out.
    QList<std::pair<QString, QString>> options = {};
};

} // namespace millrace::amqp
