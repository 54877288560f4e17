// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/net/amqp/client.h"
#include "engine/publisher/document_store.h"

#include <span>

namespace millrace::publisher {

/// One connection to a broker, with a sender for each destination in use. Use it from one thread,
/// and replace it after any outcome other than Accepted.
class BrokerLink
{
public:
    explicit BrokerLink(std::unique_ptr<amqp::Client> client) : m_client(std::move(client)) {}

    /// Returns false if the connection has failed, or has collected too many senders.
    bool isUsable() const;
    /// Sends at least the first of `documents`, and returns the outcomes of those that it got to.
    /// A document that is damaged, or whose destination the broker refuses, counts as rejected.
    std::vector<amqp::SendOutcome> send(std::span<const Document> documents,
                                        const std::stop_token &stop);

private:
    Result<amqp::Client::LinkId> senderFor(const Document &document, const std::stop_token &stop);

    const std::unique_ptr<amqp::Client> m_client;
    std::map<broker::DestinationName, amqp::Client::LinkId> m_senders;
};

} // namespace millrace::publisher
