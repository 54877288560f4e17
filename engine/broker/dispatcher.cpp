// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/broker/dispatcher.h"

#include "engine/base/check.h"
#include "engine/base/literals.h"
#include "engine/base/log.h"
#include "engine/net/amqp/message_codec.h"

namespace millrace::broker {

namespace {

// How far Subscription::deliverableThrough is set ahead. A crash flags up to this many messages
// that were never delivered, and in return a delivery rarely waits for a commit.
constexpr Sequence deliveryHorizon = 1000;

using Mode = ConsumerOptions::Mode;

} // namespace

Result<Destination *> Dispatcher::useSource(const DestinationName &name, ConnectionId connection)
{
    const Result<Destination *> destination = m_catalog.use(name, m_repository.now());
    if (destination && (*destination)->origin == Origin::Temporary
        && (*destination)->owner != connection)
        return Error{ErrorCode::Busy, u"%1 belongs to another connection"_s.arg(name.address())};
    return destination;
}

Result<Subscription *> Dispatcher::joinQueue(const ConsumerOptions &options,
                                             const DestinationName &name)
{
    ASSIGN_OR_RETURN(Destination *const queue, useSource(name, options.connection));
    Subscription *subscription = m_catalog.subscription(queue->id);
    const DestinationSettings &settings = queue->settings;
    const qint64 count = std::ranges::count_if(subscription->consumers, [this](ConsumerId id) {
        return m_consumers.at(id).mode != Mode::Browse;
    });
    if (options.mode != Mode::Browse && settings.maxNumActiveConsumers != unlimited
        && settings.maxNumBackupConsumers != unlimited
        && count >= settings.maxNumActiveConsumers + settings.maxNumBackupConsumers)
        return Error{ErrorCode::Exhausted,
                     u"%1 allows no more consumers (maxNumActiveConsumers)"_s.arg(name.address())};
    return subscription;
}

Result<Subscription *> Dispatcher::joinTopic(Change &change, const ConsumerOptions &options,
                                             const DestinationName &name, const QString &clientId,
                                             const Selector &selector)
{
    const bool isNamed = options.isDurable || options.isShared;
    const SubscriptionRow row{0,
                              name,
                              options.isGlobal ? QString() : clientId,
                              isNamed ? options.subscriptionName : QString(),
                              selector.text(),
                              options.isShared,
                              options.noLocal};
    Result<void> valid = Catalog::checkName(name.name);
    if (valid && isNamed)
        valid = Catalog::checkName(row.name);
    if (valid && isNamed && !row.clientId.isEmpty())
        valid = Catalog::checkName(row.clientId);
    if (valid && !Catalog::isPattern(name)) {
        ASSIGN_OR_RETURN(Destination *const topic, useSource(name, options.connection));
        if (options.isDurable && topic->origin == Origin::Temporary)
            return Error{ErrorCode::Invalid,
                         u"A temporary topic cannot have a durable subscription"_s};
    }
    if (!valid)
        return valid.error();

    if (Subscription *existing = m_catalog.subscription(row.clientId, row.name,
                                                        options.isDurable)) {
        const bool isSame = existing->destination == name && existing->selector == row.selector
            && existing->noLocal == row.noLocal;
        if (existing->isShared != row.isShared
            || (!existing->consumers.empty() && !(isSame && row.isShared)))
            return Error{ErrorCode::Busy, u"The subscription \"%1\" is in use"_s.arg(row.name)};
        if (isSame)
            return existing;
        RETURN_IF_ERROR(removeSubscription(change, *existing, Disposal::DeadMessageQueue));
    }
    return m_catalog.addSubscription(row, selector, options.isDurable);
}

Result<ConsumerId> Dispatcher::open(const ConsumerOptions &options, const QString &clientId,
                                    ConsumerLink &link, Completion done)
{
    ASSIGN_OR_RETURN(const Selector selector, Selector::parse(options.selector));
    const DestinationName name = m_catalog.resolve(options.source);
    const bool isQueue = name.kind == DestinationKind::Queue;
    Change change{Change::OnFailure::Retry};
    const Result<Subscription *> joined = isQueue
        ? joinQueue(options, name)
        : joinTopic(change, options, name, clientId, selector);
    if (!joined) {
        m_repository.submit(std::move(change));
        return joined.error();
    }

    Subscription &subscription = **joined;
    if (!isQueue && subscription.isDurable)
        m_repository.save(change, subscription);

    // Some clients mark every subscription to a topic as a copy, which they need not settle.
    const Mode mode = !isQueue && options.mode == Mode::Browse ? Mode::Presettled : options.mode;
    const ConsumerId id = ++m_lastId;
    m_consumers.emplace(id,
                        Consumer{id, options.connection, &subscription, &link, mode,
                                 isQueue ? selector : Selector()});
    subscription.consumers.push_back(id);
    change.done = [this, id, done = std::move(done)](const Result<void> &result) {
        done(result);
        if (const auto consumer = m_consumers.find(id); consumer != m_consumers.end()) {
            consumer->second.isOpening = false;
            m_catalog.wake(*consumer->second.subscription);
        }
    };

    m_repository.submit(std::move(change));
    return id;
}

void Dispatcher::detach(ConsumerId id, Broker::Departure departure)
{
    const auto node = m_consumers.extract(id);
    const Consumer &consumer = node.mapped();
    Subscription &subscription = *consumer.subscription;
    std::erase(subscription.consumers, id);
    m_catalog.wake(subscription);
    Change change{Change::OnFailure::Retry};
    if (subscription.destination.kind == DestinationKind::Topic && !subscription.isDurable
        && subscription.consumers.empty()) {
        (void)removeSubscription(change, subscription, Disposal::Discard); // It reads nothing.
        return m_repository.submit(std::move(change));
    }

    // The others were only prefetched. Counting them too would dead-letter a whole window at once.
    Redelivery redelivery = departure == Broker::Departure::Lost ? Redelivery::Counted
                                                                 : Redelivery::FlagOnly;
    for (const auto &[tag, place] : consumer.unsettled)
        giveBack(change, subscription.id, place, std::exchange(redelivery, Redelivery::FlagOnly));

    // All that was delivered now has its count on disk, so a crash need not flag anything.
    if (subscription.consumers.empty() && subscription.delivered.empty()
        && subscription.requestedThrough > 0 && !m_repository.isBehind()) {
        subscription.deliverableThrough = subscription.requestedThrough = 0;
        ++subscription.resets;
        // Not retried, since it could then overwrite the number of a later consumer.
        Change reset{Change::OnFailure::Undo, change.store};
        reset.store.operations.emplace_back(StoreChange::SetDeliveredThrough{subscription.id, 0});
        m_repository.submit(std::move(reset));
    }
    m_repository.submit(std::move(change));
}

void Dispatcher::close(ConsumerId id, Broker::Leaving leaving, Completion done)
{
    const auto consumer = m_consumers.find(id);
    if (consumer == m_consumers.end())
        return done({});
    const SubscriptionId subscriptionId = consumer->second.subscription->id;
    detach(id, Broker::Departure::Closed);
    Subscription *subscription = m_catalog.subscription(subscriptionId);
    if (leaving == Broker::Leaving::Detach || !subscription || !subscription->isDurable
        || subscription->name.isEmpty())
        return done({});
    if (!subscription->consumers.empty())
        return done(
            Error{ErrorCode::Busy, u"The subscription \"%1\" is in use"_s.arg(subscription->name)});
    Change change{Change::OnFailure::Retry};
    const Result<void> removed = removeSubscription(change, *subscription,
                                                    Disposal::DeadMessageQueue);
    change.done = [removed, done = std::move(done)](const Result<void> &) { done(removed); };
    m_repository.submit(std::move(change));
}

void Dispatcher::closeAll(ConnectionId connection, Broker::Departure departure)
{
    for (auto next = m_consumers.begin(); next != m_consumers.end();) {
        if (const auto consumer = next++; consumer->second.connection == connection)
            detach(consumer->first, departure);
    }
}

void Dispatcher::evict(const Subscription &subscription, const Error &reason)
{
    for (const ConsumerId id : std::vector(subscription.consumers)) {
        ConsumerLink &link = *m_consumers.at(id).link;
        detach(id, Broker::Departure::Closed);
        link.closed(reason);
    }
}

Result<void> Dispatcher::removeSubscription(Change &change, Subscription &subscription,
                                            Disposal disposal)
{
    MILLRACE_CHECK(change.onFailure == Change::OnFailure::Retry && subscription.consumers.empty());
    const bool isQueue = subscription.destination.kind == DestinationKind::Queue;
    const Death death{
        isQueue ? u"PURGED"_s : u"SUBSCRIPTION_REMOVED"_s,
        isQueue ? u"Its queue was removed"_s
                : u"The subscription \"%1\" was removed or redefined"_s.arg(subscription.name),
        {},
        disposal};
    Selection backlog;
    for (const Entries *entries : {&subscription.delivered, &subscription.ready}) {
        for (const auto &[place, entry] : *entries)
            backlog.emplace_back(&subscription, place);
    }

    RETURN_IF_ERROR(m_repository.checkSpaceForDead(backlog, disposal));
    if (subscription.isDurable && !backlog.empty() && disposal == Disposal::DeadMessageQueue) {
        Log::warning("broker",
                     u"The messages of a removed or redefined subscription are now dead"_s,
                     {{"destination", subscription.destination.address()},
                      {"count", QString::number(backlog.size())}});
    }

    for (const auto &[owner, place] : backlog) {
        if (!subscription.isDurable)
            m_repository.remove(change, subscription, place);
        else
            RETURN_IF_ERROR(m_repository.deadLetter(change, subscription, place, death));
    }

    if (subscription.isDurable)
        change.store.operations.emplace_back(StoreChange::DeleteSubscription{subscription.id});
    m_catalog.erase(subscription);
    return {};
}

bool Dispatcher::isActive(const Consumer &consumer)
{
    const Subscription &subscription = *consumer.subscription;
    if (consumer.mode == Mode::Browse || subscription.destination.kind == DestinationKind::Topic)
        return true;
    qint64 places =
        m_catalog.destination(DestinationId(subscription.id))->settings.maxNumActiveConsumers;
    if (places == unlimited)
        return true;
    for (auto id = subscription.consumers.begin(); *id != consumer.id; ++id)
        places -= m_consumers.at(*id).mode == Mode::Browse ? 0 : 1;
    return places > 0;
}

std::optional<ConnectionId> Dispatcher::connectionOf(ConsumerId id) const
{
    const auto found = m_consumers.find(id);
    return found == m_consumers.end() ? std::nullopt : std::optional(found->second.connection);
}

std::vector<ConsumerStatus> Dispatcher::status()
{
    std::vector<ConsumerStatus> all;
    for (const auto &[id, consumer] : m_consumers) {
        const Subscription &subscription = *consumer.subscription;
        all.push_back(
            {id, consumer.connection, subscription.id, subscription.destination,
             consumer.selector.selectsAll() ? subscription.selector : consumer.selector.text(),
             isActive(consumer), consumer.credit, std::ssize(consumer.unsettled),
             consumer.acknowledged});
    }
    return all;
}

void Dispatcher::setCredit(ConsumerId id, qint64 credit)
{
    if (const auto consumer = m_consumers.find(id); consumer != m_consumers.end()) {
        consumer->second.credit = credit;
        m_catalog.wake(*consumer->second.subscription);
    }
}

void Dispatcher::drain(ConsumerId id)
{
    if (const auto consumer = m_consumers.find(id); consumer != m_consumers.end()) {
        consumer->second.isDraining = true;
        m_catalog.wake(*consumer->second.subscription);
    }
}

void Dispatcher::dispatch()
{
    for (auto awake = m_catalog.takeAwake(); !awake.empty(); awake = m_catalog.takeAwake()) {
        for (const SubscriptionId id : awake) {
            if (Subscription *subscription = m_catalog.subscription(id))
                dispatch(*subscription);
        }
    }
}

// Consumers take turns, one message each.
void Dispatcher::dispatch(Subscription &subscription)
{
    const size_t count = subscription.consumers.size();
    for (size_t turn = subscription.nextConsumer, idle = 0; idle < count; ++turn) {
        Consumer &consumer = m_consumers.at(subscription.consumers[turn % count]);
        const Attempt attempt = deliverNext(consumer);
        idle = attempt == Attempt::Delivered ? 0 : idle + 1;
        if (attempt == Attempt::Delivered) {
            subscription.nextConsumer = (turn + 1) % count;
        } else if (attempt == Attempt::Nothing && std::exchange(consumer.isDraining, false)) {
            consumer.credit = 0;
            consumer.link->drained();
        }
    }
}

Dispatcher::Attempt Dispatcher::deliverNext(Consumer &consumer)
{
    Subscription &subscription = *consumer.subscription;
    if (consumer.isOpening)
        return Attempt::Waiting;
    if (consumer.credit <= 0 || consumer.link->isFull() || !isActive(consumer)
        || subscription.delayedUntil > m_repository.now())
        return Attempt::Nothing;

    if (consumer.mode != Mode::Browse
        && std::exchange(consumer.returnsSeen, subscription.returns) != subscription.returns)
        consumer.passed = {};
    Entries &ready = subscription.ready;
    for (auto entry = ready.begin(); entry != ready.end();) {
        const Place place = entry->first;
        const int priority = priorityOf(place);
        if (const Sequence passed = consumer.passed[size_t(priority)];
            sequenceOf(place) <= passed) {
            entry = ready.upper_bound(placeOf(priority, passed));
        } else if (entry->second.isProvisional) { // Those behind it must wait for it.
            entry = priority == 0 ? ready.end() : ready.lower_bound(placeOf(priority - 1, 0));
        } else if (const std::optional<Attempt> attempt = offer(consumer, entry)) {
            return *attempt;
        } else {
            consumer.passed[size_t(priority)] = sequenceOf(place);
            entry = ready.upper_bound(place);
        }
    }
    return Attempt::Nothing;
}

// Returns nothing if the search should go on behind `entry`, which may have been removed.
std::optional<Dispatcher::Attempt> Dispatcher::offer(Consumer &consumer, Entries::iterator entry)
{
    Subscription &subscription = *consumer.subscription;
    const auto [place, state] = *entry;
    const Sequence sequence = sequenceOf(place);
    const Timestamp now = m_repository.now();
    const bool browses = consumer.mode == Mode::Browse;
    if (state.hasExpired(now)) {
        deadLetterNow(subscription, place, Death::expired());
        return std::nullopt;
    }
    const Destination &destination = *m_catalog.destination(state.destination);
    if (!browses
        && (destination.pauses(Pause::Consumers)
            || std::ssize(consumer.unsettled) >= destination.settings.consumerFlowLimit))
        return Attempt::Nothing;
    if (consumer.refused.contains(place))
        return std::nullopt;

    const Result<QByteArray> encoded = m_repository.content(subscription.ready, entry);
    if (!encoded && encoded.error().code != ErrorCode::Corrupt)
        return Attempt::Waiting; // The next tick tries again.
    const auto sections = consumer.selector.selectsAll() ? amqp::Sections::Routing
                                                         : amqp::Sections::AllButBody;
    Result<AmqpMessage> message = encoded ? amqp::decodeMessage(*encoded, sections)
                                          : encoded.error();
    if (message && !consumer.selector.matches(*message))
        return std::nullopt;
    if (message) {
        message->header.deliveryCount = state.deliveryCount;
        message->header.isFirstAcquirer = state.deliveryCount == 0;
        message->header.timeToLive = state.expiry == 0
            ? 0
            : std::min<qint64>(state.expiry - now, 0xffffffff);
    }
    const Result<QByteArray> outgoing = message ? amqp::withHeader(*encoded, message->header)
                                                : message.error();
    if (!outgoing) {
        deadLetterNow(subscription, place,
                      {u"ERROR"_s, u"The broker could not read it"_s, outgoing.error().message});
        return std::nullopt;
    }
    if (!browses && state.isStored && !mayDeliver(subscription, sequence))
        return Attempt::Waiting;

    --consumer.credit;
    const qint64 tag = ++consumer.lastTag;
    if (browses) {
        consumer.passed[size_t(priorityOf(place))] = sequence;
        consumer.link->deliver(tag, *outgoing);
        return Attempt::Delivered;
    }
    subscription.delivered.insert(subscription.ready.extract(entry));
    m_trace.record(sequence, Step::Routed, consumer.id);
    consumer.link->deliver(tag, *outgoing);
    m_trace.record(sequence, Step::WrittenOut, consumer.id);
    if (consumer.mode == Mode::Presettled) {
        Change change{Change::OnFailure::Retry};
        apply(change, {subscription.id, place, consumer.id});
        m_repository.submit(std::move(change));
    } else {
        consumer.unsettled.emplace(tag, place);
    }
    return Attempt::Delivered;
}

bool Dispatcher::mayDeliver(Subscription &subscription, Sequence sequence)
{
    if (sequence + deliveryHorizon / 2 > subscription.requestedThrough) {
        const Sequence through = subscription.requestedThrough = sequence + deliveryHorizon;
        Change change;
        change.store.operations.emplace_back(
            StoreChange::SetDeliveredThrough{subscription.id, through});
        // Even if the commit fails, because a full disk must not stop the consumers that empty it.
        change.done = [this, id = subscription.id, resets = subscription.resets,
                       through](const Result<void> &result) {
            if (Subscription *same = m_catalog.subscription(id); same && same->resets == resets) {
                same->deliverableThrough = through;
                if (!result)
                    same->requestedThrough = 1; // The next delivery asks again.
                m_catalog.wake(*same);
            }
        };
        m_repository.submit(std::move(change));
    }
    return sequence <= subscription.deliverableThrough;
}

void Dispatcher::deadLetterNow(Subscription &subscription, Place place, const Death &death)
{
    Change change{Change::OnFailure::Retry};
    if (m_repository.deadLetter(change, subscription, place,
                                death)) // Otherwise it stays where it is.
        m_repository.submit(std::move(change));
}

Result<Settled> Dispatcher::take(ConsumerId id, qint64 tag, const Outcome &outcome)
{
    const auto consumer = m_consumers.find(id);
    if (consumer == m_consumers.end() || !consumer->second.unsettled.contains(tag))
        return Error{ErrorCode::NotFound, u"The consumer does not hold this message"_s};
    const Settled settled{consumer->second.subscription->id,
                          consumer->second.unsettled.extract(tag).mapped(), id, outcome};
    m_catalog.wake(*consumer->second.subscription);
    if (outcome.kind == Outcome::Kind::Accepted) {
        m_trace.record(sequenceOf(settled.place), Step::HandedOver, id);
        m_trace.record(sequenceOf(settled.place), Step::Acknowledged, id);
    }
    return settled;
}

void Dispatcher::apply(Change &change, const Settled &settled)
{
    Subscription *subscription = m_catalog.subscription(settled.subscription);
    if (!subscription || !subscription->delivered.contains(settled.place))
        return;
    Entry &entry = subscription->delivered.at(settled.place);
    const Outcome &outcome = settled.outcome;
    if (outcome.kind == Outcome::Kind::Accepted) {
        change.committed.push_back([this, settled, id = entry.destination] {
            if (Destination *destination = m_catalog.destination(id))
                ++destination->messagesOut;
            if (const auto consumer = m_consumers.find(settled.consumer);
                consumer != m_consumers.end())
                ++consumer->second.acknowledged;
            m_trace.record(sequenceOf(settled.place), Step::Deleted, settled.consumer);
        });
        return m_repository.remove(change, *subscription, settled.place);
    }

    std::optional<Death> death;
    if (outcome.kind == Outcome::Kind::Rejected)
        death = {u"UNDELIVERABLE"_s, u"A consumer rejected it"_s, outcome.error.left(2000)};
    const bool isModified = outcome.kind == Outcome::Kind::Modified;
    if (const auto consumer = m_consumers.find(settled.consumer);
        isModified && outcome.undeliverableHere && consumer != m_consumers.end()) {
        std::set<Place> &refused = consumer->second.refused;
        std::erase_if(refused, [subscription](Place place) {
            return !subscription->ready.contains(place) && !subscription->delivered.contains(place);
        });
        refused.insert(settled.place);
        if (std::ranges::all_of(subscription->consumers, [&](ConsumerId id) {
                return m_consumers.at(id).mode == Mode::Browse
                    || m_consumers.at(id).refused.contains(settled.place);
            }))
            death = entry.hasExpired(m_repository.now())
                ? Death::expired()
                : Death{u"UNDELIVERABLE"_s, u"No consumer can take it"_s};
    }
    if (death) {
        ++entry.deliveryCount;
        if (m_repository.deadLetter(change, *subscription, settled.place, *death))
            return;
    }
    giveBack(change, settled.subscription, settled.place,
             isModified && outcome.deliveryFailed ? Redelivery::Counted : Redelivery::Unmarked);
}

void Dispatcher::giveBack(Change &change, SubscriptionId id, Place place, Redelivery redelivery)
{
    Subscription *subscription = m_catalog.subscription(id);
    if (!subscription || !subscription->delivered.contains(place))
        return;

    Entry &entry = subscription->delivered.at(place);
    const DestinationSettings &settings = m_catalog.destination(entry.destination)->settings;
    const qint32 before = entry.deliveryCount;
    if (redelivery == Redelivery::Counted || (redelivery == Redelivery::FlagOnly && before == 0))
        ++entry.deliveryCount;
    if (redelivery == Redelivery::Counted) {
        if (settings.maxRedeliveries != unlimited && entry.deliveryCount > settings.maxRedeliveries
            && m_repository.deadLetter(
                change, *subscription, place,
                {u"UNDELIVERABLE"_s, u"It failed %1 times"_s.arg(entry.deliveryCount)}))
            return;
        if (settings.redeliveryDelay > 0)
            subscription->delayedUntil = m_repository.now() + settings.redeliveryDelay;
    }

    if (entry.isStored && entry.deliveryCount != before)
        change.store.operations.emplace_back(
            StoreChange::SetDeliveryCount{sequenceOf(place), id, entry.deliveryCount});
    subscription->ready.insert(subscription->delivered.extract(place));
    ++subscription->returns;
    m_catalog.wake(*subscription);
}

void Dispatcher::confirmed(const Settled &settled)
{
    if (settled.outcome.kind == Outcome::Kind::Accepted)
        m_trace.record(sequenceOf(settled.place), Step::ConfirmedToConsumer, settled.consumer);
}

} // namespace millrace::broker
