// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/broker/server/coordinator.h"

#include "engine/base/literals.h"

namespace millrace::broker::wire {

namespace {

constexpr qint64 maxCommandBytes = 4096;

// Returns the content of the message's value section, or null.
amqp::EncodedValue commandOf(QByteArrayView message)
{
    while (const std::optional<amqp::EncodedValue> section = amqp::takeValue(message)) {
        if (isDescribedAs(*section, 0x77, "amqp:amqp-value:*")) {
            QByteArrayView content = section->bytes.sliced(1 + section->descriptor.size());
            return amqp::takeValue(content).value_or(amqp::EncodedValue());
        }
    }
    return {};
}

} // namespace

void Coordinator::attach()
{
    pn_terminus_t *target = pn_link_target(link());
    pn_terminus_set_type(target, PN_COORDINATOR);
    setSymbols(
        pn_terminus_capabilities(target),
        {u"amqp:local-transactions"_s, u"amqp:multi-txns-per-ssn"_s, u"amqp:multi-ssns-per-txn"_s});
    open(maxCommandBytes);
}

void Coordinator::handleMessage(Ticket ticket, const QByteArray &encoded,
                                std::optional<TransactionId>)
{
    const amqp::EncodedValue command = commandOf(encoded);
    if (isDescribedAs(command, 0x31, "amqp:declare:list"))
        declare(ticket, encodedItems(command.bytes));
    else if (isDescribedAs(command, 0x32, "amqp:discharge:list"))
        discharge(ticket, encodedItems(command.bytes));
    else
        answer(ticket, rejection({"amqp:decode-error", u"expected declare or discharge"_s}));
}

void Coordinator::leaveBroker(Ending, const Completion &done)
{
    for (const TransactionId transaction : std::exchange(m_transactions, {}))
        (void)broker().rollBack(connection().id, transaction); // Fails only if it is already gone.
    done({});
}

void Coordinator::declare(Ticket ticket, const std::vector<amqp::EncodedValue> &fields)
{
    if (!fields.empty() && !fields.front().isNull()) {
        answer(
            ticket,
            rejection({"amqp:not-implemented", u"distributed transactions are not supported"_s}));
        return;
    }
    const Result<TransactionId> transaction = broker().begin(connection().id);
    if (!transaction) {
        answer(ticket, stateFor(transaction.error()));
        return;
    }
    m_transactions.insert(*transaction);
    settleAsDeclared(takeDelivery(ticket), *transaction);
}

void Coordinator::discharge(Ticket ticket, const std::vector<amqp::EncodedValue> &fields)
{
    const TransactionId transaction = idFromBytes(itemAt(fields, 0).toByteArray());
    if (m_transactions.erase(transaction) == 0) {
        answer(ticket,
               rejection({"amqp:transaction:unknown-id", u"there is no such transaction"_s}));
        return;
    }
    const Completion done = guarded([this, ticket](const Result<void> &result) {
        answer(ticket,
               result ? stateFor(result)
                      : rejection({"amqp:transaction:rollback", result.error().message}));
    });
    if (itemAt(fields, 1).toBool())
        done(broker().rollBack(connection().id, transaction));
    else
        broker().commit(connection().id, transaction, done);
}

} // namespace millrace::broker::wire
