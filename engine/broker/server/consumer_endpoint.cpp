// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/broker/server/consumer_endpoint.h"

#include "engine/base/literals.h"
#include "engine/broker/server/delivery_state.h"
#include "engine/broker/server/terminus.h"

#include <proton/connection.h>

namespace millrace::broker::wire {

namespace {

constexpr qsizetype outputStepBytes = 60 << 10; // Fits into one frame.
constexpr qint64 maxUnsentBytesPerLink = 256 << 10;
constexpr qint64 maxUnsentBytesPerConnection = 32 << 20;

} // namespace

void ConsumerEndpoint::attach()
{
    const Result<ConsumerOptions> options = negotiate();
    if (!options) {
        fail(conditionFor(options.error()));
        return;
    }
    m_isDurable = options->isDurable;
    m_presettles = options->mode != ConsumerOptions::Mode::Acknowledged;
    pn_link_set_snd_settle_mode(link(), m_presettles ? PN_SND_SETTLED : PN_SND_UNSETTLED);
    pn_link_set_rcv_settle_mode(link(), pn_link_remote_rcv_settle_mode(link()));

    const Result<ConsumerId> consumer = broker().openConsumer(
        *options, *this, guarded([this](const Result<void> &result) {
            if (!result)
                closed(result.error());
            else if (isActive())
                pn_link_open(link());
        }));
    if (!consumer)
        fail(conditionFor(consumer.error()));
    else if (isActive())
        m_consumer = *consumer;
}

Result<ConsumerOptions> ConsumerEndpoint::negotiate()
{
    pn_terminus_t *requested = pn_link_remote_source(link());
    const std::optional<Address> address = pn_terminus_is_dynamic(requested)
        ? createTemporary(requested)
        : addressOf(requested);
    if (address) {
        ConsumerOptions options = negotiateSource(link(), *address);
        options.connection = connection().id;
        return options;
    }

    for (ConsumerOptions &name : subscriptionsNamedBy(link())) {
        name.connection = connection().id;
        if (std::optional<ConsumerOptions> found = broker().findDurable(name)) {
            found->connection = connection().id;
            describeSubscription(link(), *found);
            return *found;
        }
    }

    return Error{ErrorCode::NotFound,
                 u"there is no durable subscription named %1"_s.arg(
                     QString::fromUtf8(pn_link_name(link())))};
}

void ConsumerEndpoint::handleDelivery(pn_delivery_t *delivery)
{
    const pn_delivery_tag_t tagBytes = pn_delivery_tag(delivery);
    const qint64 tag = idFromBytes({tagBytes.start, qsizetype(tagBytes.size)});
    const auto found = m_unsettled.find(tag);
    if (!isActive() || found == m_unsettled.end() || found->second.hasOutcome)
        return;

    DeliveryState state = remoteState(delivery);
    if (!state.outcome && !pn_delivery_settled(delivery))
        return;

    // Settling without an outcome must neither lose the message nor repeat it forever.
    const Outcome outcome = state.outcome.value_or(Outcome{Outcome::Kind::Modified, true});
    state.outcome = outcome;
    found->second.hasOutcome = true;
    broker().settle(m_consumer, tag, outcome, state.transaction,
                    guarded([this, tag, state](const Result<void> &result) {
                        // There is no negative confirmation, other than closing the link.
                        if (!result)
                            fail(conditionFor(result.error()));
                        else
                            settleAs(m_unsettled.extract(tag).mapped().delivery, state);
                    }));
}

bool ConsumerEndpoint::produceOutput()
{
    // Proton holds output back while the session's window is closed.
    pn_delivery_t *current = pn_link_current(link());
    if (pn_link_queued(link()) > 0 || (current && pn_delivery_pending(current) > 0))
        return false;

    qsizetype space = outputStepBytes;
    while (isActive() && space > 0 && !m_unsent.empty() && pn_link_credit(link()) > 0) {
        Unsent &message = m_unsent.front();
        const qsizetype rest = message.encoded.size() - message.written;
        if (rest > space && space < outputStepBytes)
            break;
        if (message.written == 0) {
            const QByteArray tag = idToBytes(message.tag);
            pn_delivery(link(), pn_dtag(tag.constData(), size_t(tag.size())));
        }
        const qsizetype count = std::min(rest, space);
        pn_link_send(link(), message.encoded.constData() + message.written, size_t(count));
        message.written += count;
        space -= count;
        if (count == rest)
            finishTransfer();
    }
    return space < outputStepBytes;
}

void ConsumerEndpoint::finishTransfer()
{
    const qint64 tag = m_unsent.front().tag;
    addUnsentBytes(-m_unsent.front().encoded.size());
    m_unsent.pop_front();
    pn_delivery_t *delivery = pn_link_current(link());
    pn_link_advance(link());
    if (m_presettles) {
        pn_delivery_settle(delivery);
        return;
    }
    m_unsettled.emplace(tag, Unsettled{delivery});
    if (pn_delivery_updated(delivery)) // The peer has not waited for the last frame.
        handleDelivery(delivery);
}

void ConsumerEndpoint::updateCredit()
{
    if (!(pn_link_state(link()) & PN_LOCAL_ACTIVE) || isFull())
        return;
    const qint64 credit = std::max<qint64>(0, pn_link_credit(link()) - qint64(m_unsent.size()));
    if (m_credit != credit) {
        m_credit = credit;
        broker().setCredit(m_consumer, credit);
    }
    if (isActive() && pn_link_get_drain(link()) && credit > 0 && m_unsent.empty()
        && !std::exchange(m_isDraining, true)) {
        broker().drain(m_consumer);
    }
}

void ConsumerEndpoint::leaveBroker(Ending ending, const Completion &done)
{
    addUnsentBytes(-m_unsentBytes);
    m_unsent.clear();
    if (pn_delivery_t *incomplete = pn_link_current(link()))
        pn_delivery_abort(incomplete);
    if (m_consumer == 0) {
        done({});
        return;
    }
    const bool unsubscribes = m_isDurable && ending == Ending::Closed;
    broker().closeConsumer(std::exchange(m_consumer, 0),
                           unsubscribes ? Broker::Leaving::Unsubscribe : Broker::Leaving::Detach,
                           done);
}

void ConsumerEndpoint::deliver(qint64 tag, const QByteArray &encoded)
{
    if (m_credit)
        --*m_credit;
    m_unsent.push_back({tag, encoded});
    addUnsentBytes(encoded.size());
    connection().needsService = true;
}

bool ConsumerEndpoint::isFull()
{
    const bool isFull = m_unsentBytes >= maxUnsentBytesPerLink
        || connection().unsentBytes >= maxUnsentBytesPerConnection;
    if (isFull)
        m_credit.reset();
    return isFull;
}

void ConsumerEndpoint::drained()
{
    m_isDraining = false;
    // Otherwise more may be available, and updateCredit() asks again when the output has gone.
    if (m_credit && m_unsent.empty())
        pn_link_drained(link());
    m_credit = 0;
    connection().needsService = true;
}

void ConsumerEndpoint::closed(const Error &reason)
{
    m_consumer = 0;
    fail(conditionFor(reason));
}

void ConsumerEndpoint::addUnsentBytes(qint64 count)
{
    m_unsentBytes += count;
    connection().unsentBytes += count;
}

} // namespace millrace::broker::wire
