// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/publisher/broker_link.h"

#include "engine/base/literals.h"
#include "engine/publisher/catalog.h"

namespace millrace::publisher {

namespace {

// Recipients can come from message data, and senders cannot be closed one by one.
constexpr size_t maxSenders = 200;
// Publishers then continue with the outbound store, instead of waiting for a paused destination.
constexpr std::chrono::seconds creditTimeout(2);

broker::DestinationName destinationOf(const Document &document)
{
    if (document.recipient.isEmpty())
        return {broker::DestinationKind::Topic, topicOf(document.documentType)};
    return {broker::DestinationKind::Queue, u"client."_s + document.recipient};
}

} // namespace

bool BrokerLink::isUsable() const
{
    return m_client->isConnected() && m_senders.size() < maxSenders;
}

std::vector<amqp::SendOutcome> BrokerLink::send(std::span<const Document> documents,
                                                const std::stop_token &stop)
{
    using Kind = amqp::SendOutcome::Kind;
    const Document &first = documents.front();
    if (first.encoded.isEmpty())
        return {{Kind::Rejected, u"The stored document is damaged"_s}};
    if (const auto sender = senderFor(first, stop); !sender) {
        return {{sender.error().code == ErrorCode::Invalid ? Kind::Rejected : Kind::NotSent,
                 sender.error().message}};
    }
    // A batch ends before a new destination, so that a refusal concerns only the first document.
    std::vector<amqp::Client::Outgoing> messages;
    for (const Document &document : documents) {
        const auto sender = m_senders.find(destinationOf(document));
        if (sender == m_senders.end() || document.encoded.isEmpty())
            break;
        messages.push_back({sender->second, document.encoded});
    }
    std::vector<amqp::SendOutcome> outcomes = m_client->send(messages, stop);
    outcomes.resize(messages.size());
    return outcomes;
}

Result<amqp::Client::LinkId> BrokerLink::senderFor(const Document &document,
                                                   const std::stop_token &stop)
{
    const broker::DestinationName destination = destinationOf(document);
    if (const auto found = m_senders.find(destination); found != m_senders.end())
        return found->second;
    const auto opened = m_client->openSender(
        {.destination = destination,
         .deduplicationName = u"publisher."_s + document.connection,
         .isOrdered = true,
         .creditTimeout = creditTimeout},
        stop);
    if (opened)
        m_senders[destination] = *opened;
    return opened;
}

} // namespace millrace::publisher
