// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/broker/server/incoming_endpoint.h"

#include "engine/base/literals.h"

namespace millrace::broker::wire {

namespace {

// The limit on a link's credit plus its unsettled messages.
constexpr int incomingWindow = 256;
// Smaller amounts are not worth a frame.
constexpr int minCreditStep = 32;
// A connection may interleave messages on several links, up to this much beyond the size limit.
constexpr qint64 maxInterleavedBytes = 64 << 20;

} // namespace

void IncomingEndpoint::handleDelivery(pn_delivery_t *delivery)
{
    if (pn_delivery_settled(delivery) && m_unsettled.erase(delivery) > 0) {
        pn_delivery_settle(delivery);
        return;
    }
    // Taking one message per event keeps the order of messages across links.
    if (!pn_delivery_readable(delivery))
        return;
    if (pn_link_credit(link()) <= 0)
        fail({"amqp:link:transfer-limit-exceeded", u"a message was sent without credit"_s});
    const bool isAborted = pn_delivery_aborted(delivery);
    if (!isAborted) {
        readFrames(delivery);
        if (pn_delivery_partial(delivery))
            return;
    }
    const QByteArray encoded = takeMessage();
    const std::optional<Condition> refusal = std::exchange(m_refusal, std::nullopt);
    pn_link_advance(link());
    if (isAborted) {
        pn_delivery_settle(delivery);
        return;
    }

    const Ticket ticket = ++m_lastTicket;
    m_unanswered.emplace(ticket, delivery);
    const std::optional<TransactionId> transaction = remoteState(delivery).transaction;
    if (isActive() && !refusal) {
        handleMessage(ticket, encoded, transaction);
        return;
    }
    handleRefusal();
    DeliveryState state = refusal ? rejection(*refusal) : DeliveryState();
    state.transaction = transaction;
    answer(ticket, state);
}

void IncomingEndpoint::open(qint64 maxMessageBytes)
{
    m_maxMessageBytes = maxMessageBytes;
    pn_link_set_max_message_size(link(), quint64(maxMessageBytes));
    pn_link_set_snd_settle_mode(link(), pn_link_remote_snd_settle_mode(link()));
    pn_link_open(link());
}

void IncomingEndpoint::answer(Ticket ticket, const DeliveryState &state)
{
    pn_delivery_t *delivery = takeDelivery(ticket);
    if (state.condition && state.outcome && pn_delivery_settled(delivery))
        fail({state.condition, state.outcome->error});
    if (pn_link_rcv_settle_mode(link()) == PN_RCV_SECOND && !pn_delivery_settled(delivery)) {
        sendState(delivery, state);
        m_unsettled.insert(delivery);
    } else {
        settleAs(delivery, state);
    }
}

pn_delivery_t *IncomingEndpoint::takeDelivery(Ticket ticket)
{
    return m_unanswered.extract(ticket).mapped();
}

void IncomingEndpoint::updateCredit()
{
    const int credit = std::clamp(pn_link_credit(link()), 0, incomingWindow);
    const int space = incomingWindow - credit - int(m_unanswered.size() + m_unsettled.size());
    if (space >= minCreditStep && acceptsMore())
        pn_link_flow(link(), space);
}

void IncomingEndpoint::readFrames(pn_delivery_t *delivery)
{
    const qsizetype start = m_message.size();
    const auto count = qsizetype(pn_delivery_pending(delivery));
    m_message.resize(start + count);
    pn_link_recv(link(), m_message.data() + start, size_t(count));
    connection().incompleteBytes += count;

    if (isActive() && !m_refusal) {
        if (m_message.size() > m_maxMessageBytes) {
            m_refusal = {"amqp:link:message-size-exceeded",
                         u"the message is larger than %1 bytes"_s.arg(m_maxMessageBytes)};
        } else if (pn_delivery_partial(delivery)
                   && connection().incompleteBytes - m_maxMessageBytes > maxInterleavedBytes) {
            m_refusal = {"amqp:resource-limit-exceeded",
                         u"too many large messages are arriving at once"_s};
        }
    }
    if (!isActive() || m_refusal)
        takeMessage();
}

QByteArray IncomingEndpoint::takeMessage()
{
    connection().incompleteBytes -= m_message.size();
    return std::exchange(m_message, {});
}

} // namespace millrace::broker::wire
