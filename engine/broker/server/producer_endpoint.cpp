// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/broker/server/producer_endpoint.h"

#include "engine/base/literals.h"
#include "engine/broker/server/terminus.h"

namespace millrace::broker::wire {

void ProducerEndpoint::attach()
{
    pn_terminus_t *requested = pn_link_remote_target(link());
    const QVariantMap properties = mapOf(pn_link_remote_properties(link()));
    m_isOrdered = properties.value(u"x-ordered"_s).toBool();
    const ProducerOptions options{
        .connection = connection().id,
        .target = pn_terminus_is_dynamic(requested) ? createTemporary(requested)
                                                    : addressOf(requested),
        .isOrdered = m_isOrdered,
        .deduplicationName = properties.value(u"x-deduplication-name"_s).toString()};
    const Result<ProducerId> producer = broker().openProducer(options, *this);
    if (!producer) {
        fail(conditionFor(producer.error()));
        return;
    }
    m_producer = *producer;

    pn_terminus_t *target = pn_link_target(link());
    pn_terminus_copy(target, requested);
    pn_terminus_set_type(target, PN_TARGET);
    if (options.target)
        pn_terminus_set_address(target, qUtf8Printable(options.target->text));
    pn_link_set_rcv_settle_mode(link(), pn_link_remote_rcv_settle_mode(link()));
    open(broker().limits().maxMessageBytes);
}

void ProducerEndpoint::handleMessage(Ticket ticket, const QByteArray &encoded,
                                     std::optional<TransactionId> transaction)
{
    if (m_isOrdered && connection().isOrderBroken) {
        answer(ticket, {Outcome{Outcome::Kind::Released}, transaction});
        return;
    }
    broker().send(m_producer, encoded, transaction,
                  guarded([this, ticket, transaction](const Result<void> &result) {
                      DeliveryState state = stateFor(result);
                      state.transaction = transaction;
                      answer(ticket, state);
                  }));
}

void ProducerEndpoint::handleRefusal()
{
    if (m_isOrdered)
        connection().isOrderBroken = true;
}

bool ProducerEndpoint::acceptsMore()
{
    return broker().acceptsMore(m_producer);
}

void ProducerEndpoint::leaveBroker(Ending, const Completion &done)
{
    if (m_producer != 0)
        broker().closeProducer(std::exchange(m_producer, 0));
    done({});
}

void ProducerEndpoint::resumed()
{
    connection().needsService = true;
}

void ProducerEndpoint::closed(const Error &reason)
{
    m_producer = 0;
    fail(conditionFor(reason));
}

} // namespace millrace::broker::wire
