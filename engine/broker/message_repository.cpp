// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/broker/message_repository.h"

#include "engine/base/check.h"
#include "engine/base/literals.h"
#include "engine/base/log.h"
#include "engine/model/settings/broker_settings.h"
#include "engine/net/amqp/message_codec.h"

#include <QDateTime>

namespace millrace::broker {

namespace {

bool exceeds(qint64 value, qint64 limit)
{
    return limit != unlimited && value > limit;
}

Error limitError(const QString &owner, const char *setting, qint64 limit)
{
    const QString place = parseAddress(owner) ? u"Queues and topics"_s : u"Settings"_s;
    return {
        ErrorCode::Exhausted,
        u"%1: the message exceeds %2, which is %3. The limit is on the Broker page, under %4"_s.arg(
            owner, QLatin1String(setting), QString::number(limit), place)};
}

// Unlike a full destination, this does not pass, so a producer must not wait for it.
Error sizeError(const QString &owner, const char *setting, qint64 limit)
{
    return {ErrorCode::Invalid, limitError(owner, setting, limit).message};
}

// Producers can override the broker's settings with these properties.
bool flagOr(const AmqpMessage &message, const char *property, bool otherwise)
{
    return message.properties.value(QLatin1String(property), otherwise).toBool();
}

// Returns the first ready message of a destination that has `priority` and a number after `after`.
std::optional<Sequence> nextOfPriority(const std::vector<Subscription *> &subscriptions,
                                       DestinationId destination, int priority, Sequence after)
{
    std::optional<Sequence> next;
    for (const Subscription *subscription : subscriptions) {
        auto entry = subscription->ready.upper_bound(placeOf(priority, after));
        for (; entry != subscription->ready.end() && priorityOf(entry->first) == priority;
             ++entry) {
            if (entry->second.destination == destination) {
                next = std::min(sequenceOf(entry->first), next.value_or(sequenceOf(entry->first)));
                break;
            }
        }
    }
    return next;
}

} // namespace

Death Death::expired()
{
    return {u"EXPIRED"_s, u"Its time to live has passed"_s};
}

Result<QByteArray> withoutDeadProperties(const QByteArray &encoded)
{
    using namespace DeadProperty;
    return amqp::withProperties(encoded, {},
                                {reason, DeadProperty::time, comment, exception, deliveryCount,
                                 destination, subscription, sequence, expiry, deadClientIdProperty,
                                 deadSubscriptionNameProperty});
}

MessageRepository::MessageRepository(const BrokerOptions &options, Catalog &catalog,
                                     DeliveryTrace &trace)
    : m_options(options), m_catalog(catalog), m_trace(trace),
      m_store(
          options.database, options.writers, options.codec,
          [post = options.post, self = std::weak_ptr(m_self)](std::vector<Result<void>> results) {
              post([self, results = std::move(results)] {
                  if (const auto repository = self.lock())
                      (*repository)->complete(results);
              });
          })
{}

Timestamp MessageRepository::now() const
{
    return m_options.clock ? m_options.clock() : QDateTime::currentMSecsSinceEpoch();
}

Result<std::vector<RecentIdRow>> MessageRepository::load()
{
    Result<BrokerStore::Definitions> definitions = m_store.loadDefinitions();
    RETURN_IF_ERROR(definitions ? m_catalog.load(*definitions) : definitions.error());
    Change repair{Change::OnFailure::Retry};
    std::map<SubscriptionId, Sequence> deliveredThrough;
    Sequence highest = definitions->highestSequence;
    for (const auto &[row, through] : definitions->subscriptions) {
        if (through == 0)
            continue;
        deliveredThrough[row.id] = through;
        highest = std::max(highest, through);
        repair.store.operations.emplace_back(StoreChange::FlagAsDelivered{row.id, through});
    }

    const Result<void> loaded = m_store.loadInterests(
        [&](const InterestRow &row) { loadInterest(row, deliveredThrough, repair); });
    if (!loaded)
        return loaded.error();

    m_lastSequence = std::max(m_lastSequence, highest);
    for (auto &[id, destination] : m_catalog.destinations())
        destination.lastUsed = now();
    submit(std::move(repair));
    return std::move(definitions->recentIds);
}

void MessageRepository::loadInterest(const InterestRow &row,
                                     const std::map<SubscriptionId, Sequence> &deliveredThrough,
                                     Change &repair)
{
    Entry entry{row.expiry, row.size, row.destination, row.deliveryCount, true};
    const auto through = deliveredThrough.find(row.subscription);
    if (through != deliveredThrough.end() && row.sequence <= through->second)
        entry.deliveryCount = std::max(entry.deliveryCount, 1);
    const Place place = placeOf(row.priority, row.sequence);
    Subscription *subscription = m_catalog.subscription(row.subscription);
    if (subscription && m_catalog.destination(row.destination)) {
        link(*subscription, place, entry,
             std::exchange(m_lastSequence, row.sequence) != row.sequence);
        return;
    }

    // A failed commit can leave a message behind whose subscription is removed afterwards.
    Destination &dead = m_catalog.deadMessages();
    Subscription &queue = *m_catalog.subscription(dead.id);
    if (!queue.ready.contains(place)) {
        save(repair, dead);
        repair.store.operations.emplace_back(
            InterestRow{row.sequence, queue.id, dead.id, row.priority, row.size});
        link(queue, place, {0, row.size, dead.id, 0, true},
             std::exchange(m_lastSequence, row.sequence) != row.sequence);
    }

    if (row.subscription != queue.id)
        repair.store.operations.emplace_back(
            StoreChange::DeleteInterest{row.sequence, row.subscription});
}

void MessageRepository::save(Change &change, Destination &destination)
{
    if (destination.isQueue())
        save(change, *m_catalog.subscription(destination.id));
    if (destination.isSaved)
        return;
    change.store.operations.emplace_back(std::make_shared<DestinationRow>(destination));
    change.committed.push_back([this, id = destination.id] {
        if (Destination *saved = m_catalog.destination(id))
            saved->isSaved = true;
    });
}

void MessageRepository::save(Change &change, Subscription &subscription)
{
    if (subscription.isSaved)
        return;
    change.store.operations.emplace_back(std::make_shared<SubscriptionRow>(subscription));
    change.committed.push_back([this, id = subscription.id] {
        if (Subscription *saved = m_catalog.subscription(id))
            saved->isSaved = true;
    });
}

Result<void> MessageRepository::makeSpace(Change &change, Destination &destination, qint64 size)
{
    const DestinationSettings &settings = destination.settings;
    if (exceeds(size, settings.maxBytesPerMsg))
        return sizeError(destination.name.address(), "maxBytesPerMsg", settings.maxBytesPerMsg);
    if (exceeds(size, settings.maxTotalMsgBytes)
        && settings.limitBehavior != LimitBehavior::FlowControl)
        return sizeError(destination.name.address(), "maxTotalMsgBytes", settings.maxTotalMsgBytes);
    const QString broker = u"The broker"_s;
    if (exceeds(size, limits().maxBytes))
        return sizeError(broker, "maxBytes", limits().maxBytes);
    if (exceeds(m_messages + 1, limits().maxMessages))
        return limitError(broker, "maxMessages", limits().maxMessages);
    if (exceeds(m_bytes + size, limits().maxBytes))
        return limitError(broker, "maxBytes", limits().maxBytes);
    // Credit that was granted earlier may take a destination with flow control past its limits.
    return settings.limitBehavior == LimitBehavior::FlowControl ? Result<void>()
                                                                : evict(change, destination, size);
}

Result<void> MessageRepository::evict(Change &change, Destination &destination, qint64 size)
{
    const DestinationSettings &settings = destination.settings;
    qint64 messages = destination.messages + 1;
    qint64 bytes = destination.bytes + size;
    const auto isOver = [&] {
        return exceeds(messages, settings.maxNumMsgs) || exceeds(bytes, settings.maxTotalMsgBytes);
    };
    if (!isOver())
        return {};

    const bool byAge = settings.limitBehavior == LimitBehavior::RemoveOldest;
    const std::vector<Subscription *> subscriptions = m_catalog.subscriptionsOf(destination);
    std::array<Sequence, priorityLevels> passed{};
    Selection victims;
    while (isOver()) {
        std::optional<Place> candidate;
        for (int priority = 0; priority < priorityLevels && (byAge || !candidate); ++priority) {
            const auto next = nextOfPriority(subscriptions, destination.id, priority,
                                             passed[size_t(priority)]);
            if (next && (!candidate || *next < sequenceOf(*candidate)))
                candidate = placeOf(priority, *next);
        }
        if (!candidate || settings.limitBehavior == LimitBehavior::RejectNewest) {
            return exceeds(messages, settings.maxNumMsgs)
                ? limitError(destination.name.address(), "maxNumMsgs", settings.maxNumMsgs)
                : limitError(destination.name.address(), "maxTotalMsgBytes",
                             settings.maxTotalMsgBytes);
        }
        passed[size_t(priorityOf(*candidate))] = sequenceOf(*candidate);
        if (std::ranges::any_of(subscriptions, [&](const Subscription *each) {
                return each->delivered.contains(*candidate);
            }))
            continue;
        for (Subscription *subscription : subscriptions) {
            if (subscription->ready.contains(*candidate))
                victims.emplace_back(subscription, *candidate);
        }
        --messages;
        bytes -= victims.back().first->ready.at(*candidate).size;
    }

    const Death death{byAge ? u"OLDEST"_s : u"LOW_PRIORITY"_s, u"The destination was full"_s};
    for (const auto &[subscription, place] : victims)
        RETURN_IF_ERROR(deadLetter(change, *subscription, place, death));
    return {};
}

Sequence MessageRepository::add(Change &change, Destination &destination, const Arrival &arrival,
                                const std::vector<Subscription *> &targets)
{
    const Sequence sequence = ++m_lastSequence;
    m_trace.begin({sequence, destination.name, arrival.producer, now(), arrival.header.isDurable});
    m_trace.record(sequence, Step::Sent);
    const Place place = placeOf(arrival.header.priority, sequence);
    Entry entry{arrival.expiry, qint32(arrival.encoded.size()), destination.id, 0, false, true};
    std::vector<SubscriptionId> ids;
    bool isStored = false;
    for (Subscription *target : targets) {
        entry.isStored = arrival.header.isDurable && target->isDurable
            && destination.origin != Origin::Temporary;
        if (!entry.isStored) {
            m_cache.pin(sequence, arrival.encoded);
        } else {
            if (!std::exchange(isStored, true)) {
                save(change, destination);
                change.store.operations.emplace_back(
                    StoreChange::InsertContent{sequence, arrival.encoded});
            }
            if (!destination.isQueue())
                save(change, *target);
            change.store.operations.emplace_back(InterestRow{
                sequence, target->id, destination.id, priorityOf(place), entry.size, entry.expiry});
        }
        link(*target, place, entry, ids.empty());
        ids.push_back(target->id);
    }

    m_cache.pin(sequence, arrival.encoded);
    MILLRACE_CHECK(!m_provisional.contains(sequence));
    m_provisional[sequence] = std::make_shared<Fate>(Fate::Pending);
    change.committed.push_back([=, this, id = destination.id] {
        if (isStored)
            m_trace.record(sequence, Step::Stored);
        if (ids.empty())
            m_trace.recordDeath(sequence, noSubscriber);
        if (Destination *owner = m_catalog.destination(id))
            ++owner->messagesIn;
        conclude(sequence, place, ids, Fate::Committed);
    });

    if (change.onFailure == Change::OnFailure::Undo)
        change.undone.push_back([=, this] { conclude(sequence, place, ids, Fate::Failed); });
    m_trace.record(sequence, Step::Placed);
    return sequence;
}

void MessageRepository::conclude(Sequence sequence, Place place,
                                 const std::vector<SubscriptionId> &targets, Fate fate)
{
    MILLRACE_CHECK(m_provisional.contains(sequence));
    *m_provisional.extract(sequence).mapped() = fate;
    bool remains = false;
    for (const SubscriptionId id : targets) {
        Subscription *subscription = m_catalog.subscription(id);
        if (!subscription)
            continue;
        MILLRACE_CHECK(!subscription->delivered.contains(place)); // Not before its commit.
        const auto entry = subscription->ready.find(place);
        if (entry == subscription->ready.end())
            continue;
        m_catalog.wake(*subscription);
        remains = fate == Fate::Committed;
        if (remains)
            entry->second.isProvisional = false;
        else
            unlink(*subscription, subscription->ready, entry);
    }

    m_cache.unpin(sequence);
    if (!remains)
        m_cache.forget(sequence);
}

void MessageRepository::link(Subscription &subscription, Place place, const Entry &entry,
                             bool isFirst)
{
    subscription.ready.emplace_hint(subscription.ready.end(), place, entry);
    if (entry.expiry != 0
        && (subscription.earliestExpiry == 0 || entry.expiry < subscription.earliestExpiry))
        subscription.earliestExpiry = entry.expiry;
    if (!isFirst) {
        ++m_otherInterests[sequenceOf(place)];
        return;
    }
    Destination &destination = *m_catalog.destination(entry.destination);
    destination.peakMessages = std::max(destination.peakMessages, ++destination.messages);
    destination.bytes += entry.size;
    ++m_messages;
    m_bytes += entry.size;
}

void MessageRepository::unlink(Subscription &subscription, Entries &entries,
                               Entries::iterator entry)
{
    const Sequence sequence = sequenceOf(entry->first);
    const Entry removed = entry->second;
    entries.erase(entry);
    m_catalog.wake(subscription);
    if (!removed.isStored)
        m_cache.unpin(sequence);
    if (const auto others = m_otherInterests.find(sequence); others != m_otherInterests.end()) {
        if (--others->second == 0)
            m_otherInterests.erase(others);
        return;
    }
    m_cache.forget(sequence);
    Destination &destination = *m_catalog.destination(removed.destination);
    --destination.messages;
    destination.bytes -= removed.size;
    MILLRACE_CHECK(m_messages > 0);
    --m_messages;
    m_bytes -= removed.size;
}

void MessageRepository::remove(Change &change, Subscription &subscription, Place place)
{
    const bool isDelivered = subscription.delivered.contains(place);
    Entries &entries = isDelivered ? subscription.delivered : subscription.ready;
    const auto found = entries.find(place);
    MILLRACE_CHECK(found != entries.end());
    Entry entry = found->second;
    if (entry.isStored)
        change.store.operations.emplace_back(
            StoreChange::DeleteInterest{sequenceOf(place), subscription.id});
    if (change.onFailure == Change::OnFailure::Undo) {
        entry.deliveryCount += isDelivered ? 1 : 0;
        if (isDelivered && entry.isStored) {
            change.undone.push_back([this,
                                     update = StoreChange::SetDeliveryCount{
                                         sequenceOf(place), subscription.id, entry.deliveryCount}] {
                submit({Change::OnFailure::Retry, {{update}}});
            });
        }
        change.undone.push_back(
            std::bind(&MessageRepository::restore, this, subscription.id, place, entry,
                      entry.isStored ? QByteArray() : *content(entries, found),
                      entry.isProvisional ? m_provisional.at(sequenceOf(place)) : nullptr));
    }
    unlink(subscription, entries, found);
}

void MessageRepository::restore(SubscriptionId id, Place place, Entry entry,
                                const QByteArray &encoded, const std::shared_ptr<Fate> &fate)
{
    Subscription *subscription = m_catalog.subscription(id);
    const Destination *destination = m_catalog.destination(entry.destination);
    if (!subscription || !destination || (fate && *fate == Fate::Failed))
        return;
    MILLRACE_CHECK(!subscription->ready.contains(place)
                   && !subscription->delivered.contains(place));
    entry.isProvisional = fate && *fate == Fate::Pending;
    if (!entry.isStored)
        m_cache.pin(sequenceOf(place), encoded);
    const bool isFirst = std::ranges::none_of(
        m_catalog.subscriptionsOf(*destination), [place](const Subscription *each) {
            return each->ready.contains(place) || each->delivered.contains(place);
        });
    link(*subscription, place, entry, isFirst);
    ++subscription->returns; // The next tick delivers it. Doing so now could repeat the failure.
}

Result<void> MessageRepository::deadLetter(Change &change, Subscription &subscription, Place place,
                                           const Death &death)
{
    const Entries &entries = subscription.delivered.contains(place) ? subscription.delivered
                                                                    : subscription.ready;
    const auto found = entries.find(place);
    MILLRACE_CHECK(found != entries.end());
    const Entry entry = found->second;
    Destination &origin = *m_catalog.destination(entry.destination);
    const bool wasDead = origin.origin == Origin::System;
    const bool isDiscarded = wasDead || death.disposal == Disposal::Discard;

    // Producers are refused at twice the limit, so only pending dead copies can get this far.
    if (!isDiscarded && memoryBytes() > 3 * limits().maxMemoryBytes)
        return Error{ErrorCode::Exhausted, u"The broker's memory is full (maxMemoryBytes)"_s};

    Result<QByteArray> encoded = isDiscarded ? QByteArray() : content(entries, found);
    if (!encoded && encoded.error().code != ErrorCode::Corrupt)
        return encoded.error();
    if (!encoded) // The copy then only records the loss.
        encoded = amqp::encodeMessage({.header = {.isDurable = true}});
    const Result<AmqpMessage> decoded = isDiscarded
        ? AmqpMessage()
        : amqp::decodeMessage(*encoded, amqp::Sections::AllButBody);
    const AmqpMessage message = decoded ? *decoded
                                        : AmqpMessage{.header = {.isDurable = entry.isStored}};

    QVariantMap properties{{DeadProperty::reason, death.reason},
                           {DeadProperty::time, now()},
                           {DeadProperty::comment, death.comment},
                           {DeadProperty::destination, origin.name.address()},
                           {DeadProperty::sequence, sequenceOf(place)}};
    if (subscription.isDurable)
        properties.insert(DeadProperty::subscription, subscription.id);
    if (subscription.isDurable && !subscription.name.isEmpty()) {
        properties.insert(deadClientIdProperty, subscription.clientId);
        properties.insert(deadSubscriptionNameProperty, subscription.name);
    }
    if (!death.exception.isEmpty())
        properties.insert(DeadProperty::exception, death.exception);
    if (entry.deliveryCount > 0)
        properties.insert(DeadProperty::deliveryCount, qint64(entry.deliveryCount));
    if (entry.expiry != 0)
        properties.insert(DeadProperty::expiry, entry.expiry);

    const bool isKept = !isDiscarded
        && (death.disposal
            || flagOr(message, "JMS_SUN_PRESERVE_UNDELIVERED", origin.settings.useDMQ));
    const bool isLost = !death.disposal && (wasDead || (!isKept && entry.isStored));
    if (isLost || flagOr(message, "JMS_SUN_LOG_DEAD_MESSAGES", limits().logsDeadMessages)) {
        Log::warning("broker",
                     isKept ? u"A message was moved to the dead message queue"_s
                            : u"A message was discarded"_s,
                     {{"destination", origin.name.address()},
                      {"messageId", QString::number(sequenceOf(place))},
                      {"status", death.reason}});
    }
    if (m_options.onFailure && (isLost || (isKept && death.reason != u"PURGED"_s))) {
        using enum LateFailure::Kind;
        m_options.onFailure({isKept ? DeadMessage : DiscardedMessage,
                             reportedName(origin.name, origin.origin), sequenceOf(place),
                             death.reason});
    }
    ++origin.messagesDead;
    m_trace.recordDeath(sequenceOf(place), death.reason);
    remove(change, subscription, place);
    if (isKept)
        addDeadCopy(change, *encoded, std::move(properties), message);
    return {};
}

void MessageRepository::addDeadCopy(Change &change, QByteArray encoded, QVariantMap properties,
                                    const AmqpMessage &message)
{
    // A copy that could not be annotated is better than none.
    const auto apply = [&encoded](const Result<QByteArray> &edited) {
        if (edited)
            encoded = *edited;
    };

    if (flagOr(message, "JMS_SUN_TRUNCATE_MSG_BODY", limits().truncatesDeadMessages)) {
        apply(amqp::withoutBody(encoded));
        properties.insert(DeadProperty::bodyTruncated, true);
    }

    const AmqpHeader header{message.header.isDurable, message.header.priority};
    apply(withoutDeadProperties(encoded)); // Those of a producer could misdirect a resend.
    apply(amqp::withProperties(encoded, properties));
    apply(amqp::withoutExpiryTime(encoded));
    apply(amqp::withHeader(encoded, header));
    Destination &dead = m_catalog.deadMessages();

    // A message that exceeds the limit on its own goes first, or it would push out all others.
    if (const qint64 limit = dead.settings.maxTotalMsgBytes;
        exceeds(dead.bytes, limit) && dead.settings.limitBehavior != LimitBehavior::RejectNewest) {
        Subscription &queue = *m_catalog.subscription(dead.id);
        const auto oversized = std::ranges::find_if(
            queue.ready, [limit](const auto &entry) { return entry.second.size > limit; });
        if (oversized != queue.ready.end())
            (void)deadLetter(change, queue, oversized->first,
                             {u"OLDEST"_s}); // Discarding cannot fail.
    }

    // If nothing can be removed, exceeding the limit is better than losing the message.
    (void)evict(change, dead, encoded.size());
    // Even a non-persistent message is stored. In memory, dead ones would end up blocking
    // producers.
    add(change, dead, {encoded, {.isDurable = true, .priority = header.priority}},
        m_catalog.subscriptionsOf(dead));
}

Result<void> MessageRepository::checkSpaceForDead(const Selection &selection, Disposal disposal)
{
    if (disposal == Disposal::Discard || selection.empty())
        return {};

    constexpr qint64 addedBytes = 1000; // An upper bound for the properties of a dead message.
    const Destination &dead = m_catalog.deadMessages();
    qint64 bytes = dead.bytes;
    for (const auto &[subscription, place] : selection) {
        if (subscription->id == dead.id)
            return Error{ErrorCode::Invalid,
                         u"These messages are in the dead message queue already"_s};
        const Entries &entries = subscription->ready.contains(place) ? subscription->ready
                                                                     : subscription->delivered;
        bytes += addedBytes + entries.at(place).size;
    }

    if (exceeds(dead.messages + std::ssize(selection), dead.settings.maxNumMsgs)
        || exceeds(bytes, dead.settings.maxTotalMsgBytes))
        return Error{
            ErrorCode::Exhausted,
            u"The dead message queue has no space for %1 more messages. Raise its limits, or discard them."_s
                .arg(selection.size())};
    return {};
}

void MessageRepository::expire()
{
    constexpr size_t maxPerSubscription = 10'000;
    const Timestamp time = now();
    for (auto &[id, subscription] : m_catalog.subscriptions()) {
        if (subscription.earliestExpiry == 0 || subscription.earliestExpiry > time)
            continue;
        std::vector<Place> expired;
        Timestamp earliest = 0;
        for (const Entries *entries : {&subscription.ready, &subscription.delivered}) {
            for (const auto &[place, entry] : *entries) {
                if (entries == &subscription.ready && entry.hasExpired(time) && !entry.isProvisional
                    && expired.size() < maxPerSubscription)
                    expired.push_back(place);
                else if (entry.expiry != 0 && (earliest == 0 || entry.expiry < earliest))
                    earliest = entry.expiry;
            }
        }
        subscription.earliestExpiry = earliest;
        Change change{Change::OnFailure::Retry};
        for (const Place place : expired) {
            if (!deadLetter(change, subscription, place, Death::expired()))
                subscription.earliestExpiry = time;
        }
        submit(std::move(change));
    }
}

void MessageRepository::submit(Change change)
{
    if (change.store.operations.empty() && (!change.store.hasSeriesFailed || m_pending.empty())) {
        for (const auto &function : change.committed)
            function();
        if (change.done)
            change.done({});
        return;
    }
    m_unflushed.push_back(change.onFailure == Change::OnFailure::Retry ? change.store
                                                                       : std::move(change.store));
    m_pending.push_back(std::move(change));
}

void MessageRepository::abandon(Change change, const Error &error)
{
    for (auto function = change.undone.rbegin(); function != change.undone.rend(); ++function)
        (*function)();
    if (change.done)
        change.done(error);
}

void MessageRepository::flush()
{
    if (!m_unflushed.empty())
        m_store.submit(std::exchange(m_unflushed, {}));
}

void MessageRepository::retry()
{
    for (Change &change : std::exchange(m_retries, {}))
        submit(std::move(change));
}

void MessageRepository::complete(const std::vector<Result<void>> &results)
{
    MILLRACE_CHECK(results.size() + m_unflushed.size() <= m_pending.size());
    for (const Result<void> &result : results) {
        Change change = std::move(m_pending.front());
        m_pending.pop_front();
        if (result) {
            m_problem.clear();
            change.store = {};
            submit(std::move(change));
            continue;
        }
        if (result.error().code == ErrorCode::Io
            && std::exchange(m_problem, result.error().message).isEmpty())
            Log::error("broker", u"The broker cannot write to its database"_s,
                       {{"reason", m_problem}});
        if (change.onFailure == Change::OnFailure::Retry)
            m_retries.push_back(std::move(change));
        else
            abandon(std::move(change), result.error());
    }
}

} // namespace millrace::broker
