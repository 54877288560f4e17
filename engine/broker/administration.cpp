// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/broker/administration.h"

#include "engine/base/literals.h"
#include "engine/broker/components.h"
#include "engine/model/settings/broker_settings.h"
#include "engine/net/amqp/message_codec.h"

#include <QUuid>

namespace millrace::broker {

namespace {

// A page ends after this many messages or bytes, selected or not, so that clients are not held up.
constexpr int maxBrowsedMessages = 5000;
constexpr qint64 maxBrowsedBytes = 32 << 20;

Error noSuchDestination(const DestinationName &name)
{
    return {ErrorCode::NotFound, u"%1 does not exist"_s.arg(name.address())};
}

Error noSuchSubscription(SubscriptionId id)
{
    return {ErrorCode::NotFound, u"There is no subscription %1"_s.arg(id)};
}

Error noSuchMessage(Sequence sequence)
{
    return {ErrorCode::NotFound, u"Message %1 is no longer waiting"_s.arg(sequence)};
}

// Returns the committed entry with the lowest number after `after`, or the end.
Entries::const_iterator nextByNumber(const Entries &entries, Sequence after)
{
    auto next = entries.end();
    for (int priority = 0; priority < priorityLevels; ++priority) {
        const auto entry = entries.upper_bound(placeOf(priority, after));
        if (entry != entries.end() && priorityOf(entry->first) == priority
            && !entry->second.isProvisional
            && (next == entries.end() || sequenceOf(entry->first) < sequenceOf(next->first)))
            next = entry;
    }
    return next;
}

std::optional<Place> placeIn(const Entries &entries, Sequence sequence)
{
    const auto entry = sequence > 0 ? nextByNumber(entries, sequence - 1) : entries.end();
    return entry != entries.end() && sequenceOf(entry->first) == sequence
        ? std::optional(entry->first)
        : std::nullopt;
}

// Returns the first message after `after`, or nothing. Fails with Io.
Result<std::optional<QueuedMessage>> readNext(Components &parts, const Subscription &subscription,
                                              Sequence after, amqp::Sections sections)
{
    const auto ready = nextByNumber(subscription.ready, after);
    const auto delivered = nextByNumber(subscription.delivered, after);
    const bool isDelivered = delivered != subscription.delivered.end()
        && (ready == subscription.ready.end()
            || sequenceOf(delivered->first) < sequenceOf(ready->first));
    if (!isDelivered && ready == subscription.ready.end())
        return std::optional<QueuedMessage>();

    const auto entry = isDelivered ? delivered : ready;
    const Result<QByteArray> encoded = parts.repository.content(
        isDelivered ? subscription.delivered : subscription.ready, entry);
    if (!encoded && encoded.error().code != ErrorCode::Corrupt)
        return encoded.error();

    QueuedMessage queued{sequenceOf(entry->first),
                         parts.catalog.destination(entry->second.destination)->name,
                         entry->second.size, entry->second.expiry, isDelivered};
    if (Result<AmqpMessage> message = encoded ? amqp::decodeMessage(*encoded, sections)
                                              : encoded.error()) {
        queued.message = std::move(*message);
        queued.message.header.deliveryCount = entry->second.deliveryCount;
    } else {
        queued.damage = message.error().message;
    }
    return std::optional(std::move(queued));
}

void select(Selection &selection, Subscription &subscription, const Entries &entries,
            std::optional<DestinationId> destination = {})
{
    for (const auto &[place, entry] : entries) {
        if (!destination || entry.destination == *destination)
            selection.emplace_back(&subscription, place);
    }
}

Result<void> deadLetterAll(Components &parts, Change &change, const Selection &selection,
                           Disposal disposal)
{
    Result<void> state = parts.repository.checkSpaceForDead(selection, disposal);
    const Death death{u"PURGED"_s, u"An administrator removed it"_s, {}, disposal};
    for (auto each = selection.begin(); state && each != selection.end(); ++each)
        state = parts.repository.deadLetter(change, *each->first, each->second, death);
    return state;
}

void purgeSelection(Components &parts, const Selection &selection, Disposal disposal,
                    const Administration::CountCompletion &done)
{
    Change change;
    change.done = [done, count = std::ssize(selection)](const Result<void> &result) {
        done(result ? Result<qint64>(count) : result.error());
    };
    if (const Result<void> moved = deadLetterAll(parts, change, selection, disposal); !moved)
        return MessageRepository::abandon(std::move(change), moved.error());
    parts.repository.submit(std::move(change));
}

// Submits what has been done, and reports `state`.
void finish(Components &parts, Change change, const Result<void> &state, const Completion &done)
{
    change.done = [state, done](const Result<void> &result) { done(result ? state : result); };
    parts.repository.submit(std::move(change));
}

void changeDestination(Components &parts, Destination &destination, const DestinationRow &row,
                       Completion done)
{
    if (destination.origin == Origin::Temporary)
        return done(Error{ErrorCode::Invalid, u"A temporary destination cannot be changed"_s});
    if (destination.origin == Origin::System
        && (row.settings.pause != Pause::None
            || row.settings.limitBehavior == LimitBehavior::FlowControl))
        return done(Error{ErrorCode::Invalid,
                          u"The dead message queue can neither be paused nor use FLOW_CONTROL"_s});
    Change change;
    change.done = std::move(done);
    change.undone.push_back([&parts, before = DestinationRow(destination)] {
        if (Destination *changed = parts.catalog.destination(before.id))
            static_cast<DestinationRow &>(*changed) = before;
    });
    static_cast<DestinationRow &>(destination) = row;
    destination.isSaved = false;
    parts.repository.save(change, destination);
    for (const Subscription *subscription : parts.catalog.subscriptionsOf(destination))
        parts.catalog.wake(*subscription);
    parts.repository.submit(std::move(change));
}

Result<void> resendOne(Components &parts, Change &change, Sequence sequence)
{
    Subscription &dead = *parts.catalog.subscription(parts.catalog.deadMessages().id);
    const std::optional<Place> place = placeIn(dead.ready, sequence);
    if (!place)
        return noSuchMessage(sequence);

    const Result<QByteArray> encoded = parts.repository.content(dead.ready,
                                                                dead.ready.find(*place));
    const Result<AmqpMessage> message = encoded
        ? amqp::decodeMessage(*encoded, amqp::Sections::AllButBody)
        : encoded.error();
    if (!message)
        return message.error();

    const QVariantMap &properties = message->properties;
    const std::optional<DestinationName> name = parseAddress(
        properties.value(DeadProperty::destination).toString());
    if (!name || properties.contains(DeadProperty::bodyTruncated)
        || properties.value(DeadProperty::reason) == u"ERROR"_s)
        return Error{ErrorCode::Invalid,
                     u"Message %1 is incomplete and cannot be resent"_s.arg(sequence)};

    ASSIGN_OR_RETURN(Destination *const destination,
                     parts.catalog.use(*name, parts.repository.now()));
    // The other subscribers of a topic have had the message.
    Subscription *target = parts.catalog.subscription(
        destination->isQueue() ? destination->id
                               : properties.value(DeadProperty::subscription).toLongLong());
    if (!target && properties.contains(deadSubscriptionNameProperty)) {
        target = parts.catalog.subscription(
            properties.value(deadClientIdProperty).toString(),
            properties.value(deadSubscriptionNameProperty).toString(), true);
        if (target && !target->filter.matches(*message))
            return Error{ErrorCode::Invalid,
                         u"The subscription no longer selects message %1"_s.arg(sequence)};
    }

    if (!target || !target->covers(*name))
        return Error{ErrorCode::NotFound,
                     u"The subscription of message %1 no longer exists"_s.arg(sequence)};

    ASSIGN_OR_RETURN(const QByteArray original, withoutDeadProperties(*encoded));
    // Making space could dead-letter other messages, and so push dead ones out.
    const DestinationSettings &settings = destination->settings;
    if ((settings.maxNumMsgs != unlimited && destination->messages >= settings.maxNumMsgs)
        || (settings.maxTotalMsgBytes != unlimited
            && destination->bytes + original.size() > settings.maxTotalMsgBytes))
        return Error{ErrorCode::Exhausted,
                     u"%1 has no space for message %2"_s.arg(name->address()).arg(sequence)};

    parts.repository.remove(change, dead, *place);
    parts.repository.add(change, *destination, {original, message->header}, {target});
    return {};
}

} // namespace

Status Administration::status()
{
    Status status{.time = m_parts.repository.now(), .problem = m_parts.repository.problem()};
    for (const auto &[id, each] : m_parts.catalog.destinations()) {
        DestinationStatus row{each.name,         each.origin,
                              each.settings,     each.messages,
                              each.bytes,        0,
                              each.producers,    0,
                              each.peakMessages, each.messagesIn,
                              each.messagesOut,  each.messagesDead};
        for (const Subscription *subscription : m_parts.catalog.subscriptionsOf(each)) {
            row.consumers += int(subscription->consumers.size());
            row.unacknowledged += std::ranges::count(
                subscription->delivered, each.id,
                [](const auto &entry) { return entry.second.destination; });
        }
        status.destinations.push_back(std::move(row));
    }

    for (const auto &[id, each] : m_parts.catalog.subscriptions()) {
        status.subscriptions.push_back({id, each.destination, each.clientId, each.name,
                                        each.selector, each.isDurable, each.isShared,
                                        std::ssize(each.ready) + std::ssize(each.delivered),
                                        std::ssize(each.delivered), int(each.consumers.size())});
    }

    status.consumers = m_parts.dispatcher.status();
    for (auto [id, connection] : m_parts.connections) {
        connection.producers = m_parts.producers.countOf(id);
        connection.consumers = int(
            std::ranges::count(status.consumers, id, &ConsumerStatus::connection));
        status.connections.push_back(std::move(connection));
    }

    status.transactions = m_parts.transactions.status();
    return status;
}

std::vector<MessageTrace> Administration::traces() const
{
    return m_parts.trace.traces();
}

void Administration::setLimits(const Limits &limits)
{
    m_parts.options.limits = limits;
}

void Administration::saveDestination(const DestinationName &name,
                                     const DestinationSettings &settings, Completion done)
{
    if (const auto valid = withValues(settings, toValues(settings)); !valid)
        return done(valid.error());
    const Result<Destination *> found = m_parts.catalog.use(name, m_parts.repository.now());
    if (!found)
        return done(found.error());
    Destination &destination = **found;
    const Origin origin = destination.origin == Origin::Automatic ? Origin::Administrator
                                                                  : destination.origin;
    changeDestination(m_parts, destination, {destination.id, name, origin, settings},
                      std::move(done));
}

void Administration::pause(const DestinationName &name, Pause pause, Completion done)
{
    Destination *destination = m_parts.catalog.destination(name);
    if (!destination)
        return done(noSuchDestination(name));
    DestinationRow row = *destination;
    row.settings.pause = pause;
    changeDestination(m_parts, *destination, row, std::move(done));
}

void Administration::purge(const DestinationName &name, Disposal disposal, CountCompletion done)
{
    const Destination *destination = m_parts.catalog.destination(name);
    if (!destination)
        return done(noSuchDestination(name));
    Selection selection;
    for (Subscription *subscription : m_parts.catalog.subscriptionsOf(*destination))
        select(selection, *subscription, subscription->ready, destination->id);
    purgeSelection(m_parts, selection, disposal, done);
}

void Administration::removeDestination(const DestinationName &name, Disposal disposal,
                                       Completion done)
{
    Destination *destination = m_parts.catalog.destination(name);
    if (!destination)
        return done(noSuchDestination(name));
    if (destination->origin == Origin::System)
        return done(Error{ErrorCode::Invalid, u"The dead message queue cannot be removed"_s});
    const auto everything = [&] {
        Selection selection;
        for (Subscription *subscription : m_parts.catalog.subscriptionsOf(*destination)) {
            select(selection, *subscription, subscription->delivered, destination->id);
            select(selection, *subscription, subscription->ready, destination->id);
        }
        return selection;
    };
    if (const Result<void> space = m_parts.repository.checkSpaceForDead(everything(), disposal);
        !space)
        return done(space);

    const Error reason{ErrorCode::NotFound, u"%1 has been removed"_s.arg(name.address())};
    m_parts.producers.evict(*destination, reason);
    for (const Subscription *subscription : m_parts.catalog.subscriptionsOf(*destination)) {
        if (subscription->destination == name)
            m_parts.dispatcher.evict(*subscription, reason);
    }
    Change change{Change::OnFailure::Retry};
    Result<void> state = deadLetterAll(m_parts, change, everything(), disposal);
    for (Subscription *subscription : m_parts.catalog.subscriptionsOf(*destination)) {
        if (state && subscription->destination == name)
            state = m_parts.dispatcher.removeSubscription(change, *subscription, disposal);
    }
    if (state) {
        if (destination->origin != Origin::Temporary)
            change.store.operations.emplace_back(StoreChange::DeleteDestination{destination->id});
        m_parts.catalog.erase(*destination);
    }
    finish(m_parts, std::move(change), state, done);
}

void Administration::purgeSubscription(SubscriptionId id, Disposal disposal, CountCompletion done)
{
    Subscription *subscription = m_parts.catalog.subscription(id);
    if (!subscription)
        return done(noSuchSubscription(id));
    Selection selection;
    select(selection, *subscription, subscription->ready);
    purgeSelection(m_parts, selection, disposal, done);
}

void Administration::removeSubscription(SubscriptionId id, Disposal disposal, Completion done)
{
    Subscription *subscription = m_parts.catalog.subscription(id);
    if (!subscription || subscription->destination.kind == DestinationKind::Queue)
        return done(noSuchSubscription(id));
    if (!subscription->consumers.empty())
        return done(Error{ErrorCode::Busy, u"The subscription has consumers"_s});
    Change change{Change::OnFailure::Retry};
    const Result<void> state = m_parts.dispatcher.removeSubscription(change, *subscription,
                                                                     disposal);
    finish(m_parts, std::move(change), state, done);
}

Result<void> Administration::rollBack(TransactionId id)
{
    const std::vector<TransactionStatus> open = m_parts.transactions.status();
    const auto found = std::ranges::find(open, id, &TransactionStatus::id);
    return m_parts.transactions.rollBack(found == open.end() ? 0 : found->connection, id);
}

Result<BrowsePage> Administration::browse(const BrowseRequest &request)
{
    const Subscription *subscription = m_parts.catalog.subscription(request.subscription);
    if (!subscription)
        return noSuchSubscription(request.subscription);

    ASSIGN_OR_RETURN(const Selector selector, Selector::parse(request.selector));
    BrowsePage page;
    Sequence after = std::max<Sequence>(request.after, 0);
    for (qint64 seen = 0, bytes = 0;; ++seen) {
        ASSIGN_OR_RETURN(auto next,
                         readNext(m_parts, *subscription, after, amqp::Sections::AllButBody));
        if (!next)
            return page;
        if (std::ssize(page.messages) >= std::max(request.limit, 1) || seen >= maxBrowsedMessages
            || bytes >= maxBrowsedBytes) {
            page.next = after;
            return page;
        }
        after = next->sequence;
        bytes += next->size;
        if (selector.matches(next->message))
            page.messages.push_back(std::move(*next));
    }
}

Result<QueuedMessage> Administration::message(SubscriptionId id, Sequence sequence)
{
    const Subscription *subscription = m_parts.catalog.subscription(id);
    if (!subscription)
        return noSuchSubscription(id);
    if (!placeIn(subscription->ready, sequence) && !placeIn(subscription->delivered, sequence))
        return noSuchMessage(sequence);
    ASSIGN_OR_RETURN(auto found,
                     readNext(m_parts, *subscription, sequence - 1, amqp::Sections::All));
    return std::move(*found);
}

void Administration::send(const DestinationName &name, const AmqpMessage &message, Completion done)
{
    AmqpMessage complete = message;
    if (complete.messageId.isNull())
        complete.messageId = QString(u"ID:"_s + QUuid::createUuid().toString(QUuid::WithoutBraces));
    if (complete.creationTime == 0)
        complete.creationTime = m_parts.repository.now();
    const Result<QByteArray> encoded = amqp::encodeMessage(complete);
    if (!encoded)
        return done(encoded.error());

    Change change;
    const Result<Sequence> placed = m_parts.producers.place(
        change, {name, *encoded, complete, u"Administrator"_s});
    change.done = [this, placed, done](const Result<void> &result) {
        done(result);
        if (result)
            m_parts.trace.record(*placed, Step::ConfirmedToProducer);
    };

    if (placed)
        m_parts.repository.submit(std::move(change));
    else
        MessageRepository::abandon(std::move(change), placed.error());
}

void Administration::removeMessages(SubscriptionId id, const std::vector<Sequence> &sequences,
                                    Disposal disposal, CountCompletion done)
{
    Subscription *subscription = m_parts.catalog.subscription(id);
    if (!subscription)
        return done(noSuchSubscription(id));
    Selection selection;
    for (const Sequence sequence : std::set(sequences.begin(), sequences.end())) {
        if (const std::optional<Place> place = placeIn(subscription->ready, sequence))
            selection.emplace_back(subscription, *place);
    }
    purgeSelection(m_parts, selection, disposal, done);
}

void Administration::resend(const std::vector<Sequence> &sequences, Completion done)
{
    Change change;
    Result<void> state;
    int count = 0;
    for (const Sequence sequence : std::set(sequences.begin(), sequences.end())) {
        state = resendOne(m_parts, change, sequence);
        if (!state)
            break;
        ++count;
    }
    if (!state && count > 0)
        state = Error{state.error().code,
                      u"%1. Only the %2 with lower numbers were resent."_s.arg(
                          state.error().message, QString::number(count))};
    finish(m_parts, std::move(change), state, done);
}

} // namespace millrace::broker
