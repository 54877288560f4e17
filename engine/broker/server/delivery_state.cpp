// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/broker/server/delivery_state.h"

#include <proton/disposition.h>

namespace millrace::broker::wire {

namespace {

constexpr quint64 declaredCode = 0x33;
constexpr quint64 transactionalStateCode = 0x34;
constexpr quint64 errorCode = 0x1d;

QString rejectionText(const QString &name, const QString &description)
{
    return description.isEmpty() ? name : description;
}

std::optional<Outcome> plainOutcome(pn_disposition_t *state)
{
    switch (pn_disposition_type(state)) {
    case PN_ACCEPTED: return Outcome{Outcome::Kind::Accepted};
    case PN_RELEASED: return Outcome{Outcome::Kind::Released};
    case PN_MODIFIED:
        return Outcome{Outcome::Kind::Modified, pn_disposition_is_failed(state),
                       pn_disposition_is_undeliverable(state)};
    case PN_REJECTED: {
        pn_condition_t *error = pn_disposition_condition(state);
        return Outcome{
            .kind = Outcome::Kind::Rejected,
            .error = rejectionText(QString::fromUtf8(pn_condition_get_name(error)),
                                   QString::fromUtf8(pn_condition_get_description(error)))};
    }
    default: return std::nullopt;
    }
}

// Proton does not decode the outcome within a transactional state.
std::optional<Outcome> nestedOutcome(const amqp::EncodedValue &value)
{
    if (isDescribedAs(value, PN_ACCEPTED, "amqp:accepted:list"))
        return Outcome{Outcome::Kind::Accepted};
    if (isDescribedAs(value, PN_RELEASED, "amqp:released:list"))
        return Outcome{Outcome::Kind::Released};
    const std::vector<amqp::EncodedValue> items = encodedItems(value.bytes);
    if (isDescribedAs(value, PN_MODIFIED, "amqp:modified:list")) {
        return Outcome{Outcome::Kind::Modified, itemAt(items, 0).toBool(),
                       itemAt(items, 1).toBool()};
    }
    if (isDescribedAs(value, PN_REJECTED, "amqp:rejected:list")) {
        const QVariantList error = itemAt(items, 0).toList();
        return Outcome{
            .kind = Outcome::Kind::Rejected,
            .error = rejectionText(error.value(0).toString(), error.value(1).toString())};
    }
    return std::nullopt;
}

quint64 codeOf(Outcome::Kind kind)
{
    switch (kind) {
    case Outcome::Kind::Accepted: return PN_ACCEPTED;
    case Outcome::Kind::Rejected: return PN_REJECTED;
    case Outcome::Kind::Released: return PN_RELEASED;
    case Outcome::Kind::Modified: break;
    }
    return PN_MODIFIED;
}

QByteArray describedList(quint64 code, const QByteArrayList &items)
{
    return QByteArray("\x00\x53", 2) + char(code) + amqp::encodeList(items);
}

QByteArray encodeOutcome(const Outcome &outcome, const char *condition)
{
    QByteArrayList items;
    if (outcome.kind == Outcome::Kind::Modified) {
        items = {amqp::encodeBool(outcome.deliveryFailed),
                 amqp::encodeBool(outcome.undeliverableHere)};
    } else if (condition) {
        items = {describedList(
            errorCode,
            {amqp::encodeSymbol(condition), amqp::encodeString(outcome.error.toUtf8())})};
    }
    return describedList(codeOf(outcome.kind), items);
}

} // namespace

DeliveryState remoteState(pn_delivery_t *delivery)
{
    pn_disposition_t *state = pn_delivery_remote(delivery);
    if (pn_disposition_type(state) != transactionalStateCode)
        return {plainOutcome(state)};
    const QByteArray encoded = encodedField(pn_disposition_data(state));
    const std::vector<amqp::EncodedValue> items = encodedItems(encoded);
    return {items.size() > 1 ? nestedOutcome(items[1]) : std::nullopt,
            idFromBytes(itemAt(items, 0).toByteArray())};
}

void sendState(pn_delivery_t *delivery, const DeliveryState &state)
{
    const Outcome outcome = state.outcome.value_or(Outcome{Outcome::Kind::Released});
    pn_disposition_t *local = pn_delivery_local(delivery);
    if (state.transaction) {
        setEncodedField(pn_disposition_data(local),
                        amqp::encodeList({amqp::encodeBinary(idToBytes(*state.transaction)),
                                          encodeOutcome(outcome, state.condition)}));
        pn_delivery_update(delivery, transactionalStateCode);
    } else {
        if (state.condition)
            setCondition(pn_disposition_condition(local), {state.condition, outcome.error});
        pn_disposition_set_failed(local, outcome.deliveryFailed);
        pn_disposition_set_undeliverable(local, outcome.undeliverableHere);
        pn_delivery_update(delivery, codeOf(outcome.kind));
    }
}

void settleAs(pn_delivery_t *delivery, const DeliveryState &state)
{
    sendState(delivery, state);
    pn_delivery_settle(delivery);
}

void settleAsDeclared(pn_delivery_t *delivery, TransactionId transaction)
{
    setEncodedField(pn_disposition_data(pn_delivery_local(delivery)),
                    amqp::encodeList({amqp::encodeBinary(idToBytes(transaction))}));
    pn_delivery_update(delivery, declaredCode);
    pn_delivery_settle(delivery);
}

DeliveryState rejection(const Condition &condition)
{
    return {.outcome = Outcome{.kind = Outcome::Kind::Rejected, .error = condition.description},
            .condition = condition.name};
}

DeliveryState stateFor(const Result<void> &result)
{
    if (result)
        return {Outcome{Outcome::Kind::Accepted}};
    if (result.error().code == ErrorCode::Stopped)
        return {Outcome{Outcome::Kind::Released}};
    return rejection(conditionFor(result.error()));
}

} // namespace millrace::broker::wire
