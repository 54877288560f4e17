// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/broker/broker_store.h"
#include "engine/broker/links.h"
#include "engine/broker/selector.h"

#include <algorithm>
#include <map>
#include <set>

namespace millrace::broker {

/// A message's place in a subscription: higher priority first, then lower number.
using Place = quint64;

/// Priorities above 9 count as 9, as AMQP 1.0 allows (section 3.2.1).
inline constexpr int priorityLevels = 10;

constexpr Place placeOf(int priority, Sequence sequence)
{
    return Place(priorityLevels - 1 - std::clamp(priority, 0, priorityLevels - 1)) << 56
        | Place(sequence);
}
constexpr int priorityOf(Place place)
{
    return priorityLevels - 1 - int(place >> 56);
}
constexpr Sequence sequenceOf(Place place)
{
    return Sequence(place << 8 >> 8);
}

/// A message in a subscription. It is small, because a backlog has millions.
struct Entry
{
    Timestamp expiry = 0;
    qint32 size = 0;
    DestinationId destination = 0;
    qint32 deliveryCount = 0;
    bool isStored = false;
    bool isProvisional =
        false; ///< Its commit is pending. It holds its place, but cannot be delivered.

    bool hasExpired(Timestamp now) const { return expiry != 0 && expiry <= now; }
};
using Entries = std::map<Place, Entry>;

/// A queue or topic.
struct Destination : DestinationRow
{
    bool isSaved = false;
    ConnectionId owner = 0; ///< Of a temporary destination.
    Timestamp lastUsed = 0;
    int producers = 0;
    qint64 messages = 0; ///< A message counts once, however many subscriptions have it.
    qint64 bytes = 0;
    qint64 peakMessages = 0;
    qint64 messagesIn = 0;
    qint64 messagesOut = 0;
    qint64 messagesDead = 0;

    bool isQueue() const { return name.kind == DestinationKind::Queue; }
    bool pauses(Pause clients) const
    {
        return settings.pause == clients || settings.pause == Pause::All;
    }
};

/// The messages that wait for one group of consumers.
struct Subscription : SubscriptionRow
{
    Selector filter = {};
    bool isDurable = false;
    bool isSaved = false;
    Entries ready = {};
    Entries delivered = {}; ///< With a consumer or in a transaction.
    std::vector<ConsumerId> consumers = {}; ///< In the order of their arrival.
    size_t nextConsumer = 0;
    Timestamp delayedUntil = 0;
    Timestamp earliestExpiry = 0; ///< No entry expires earlier. 0 if none does.
    /// Rises when an entry returns to `ready`, where a consumer's search may have passed it.
    qint64 returns = 0;
    /// A stored message may be delivered only if the store knows that it might have been. A crash
    /// then flags all messages up to this number.
    Sequence deliverableThrough = 0;
    Sequence requestedThrough = 0; ///< The same, once the pending commits are done.
    qint64 resets = 0; ///< How often the two were set back to 0.

    /// Returns whether messages of `topic` or the queue of that name come here.
    bool covers(const DestinationName &topic) const;
};

/// The destinations and subscriptions in memory. References stay valid until the item is erased.
/// Use it on the broker's thread.
class Catalog
{
public:
    /// Takes what the store has, and adds the dead message queue. Fails with Corrupt.
    Result<void> load(const BrokerStore::Definitions &definitions);

    std::map<DestinationId, Destination> &destinations() { return m_destinations; }
    std::map<SubscriptionId, Subscription> &subscriptions() { return m_subscriptions; }
    /// These return null if there is no such item.
    Destination *destination(DestinationId id);
    Destination *destination(const DestinationName &name);
    Subscription *subscription(SubscriptionId id);
    Subscription *subscription(const QString &clientId, const QString &name, bool isDurable);
    Destination &deadMessages() { return m_destinations.at(deadMessagesId); }
    /// Returns the subscriptions that cover `destination`.
    std::vector<Subscription *> subscriptionsOf(const Destination &destination);

    DestinationName resolve(const Address &address);
    /// Returns the destination, which is created if necessary. Fails with Invalid for a bad name,
    /// NotFound for a reserved one, or Exhausted.
    Result<Destination *> use(const DestinationName &name, Timestamp now);
    Destination &addTemporary(DestinationKind kind, ConnectionId owner);
    /// Gives `row` its ID. Fails with Exhausted.
    Result<Subscription *> addSubscription(SubscriptionRow row, Selector filter, bool isDurable);
    /// The destination or subscription must be empty.
    void erase(const Destination &destination);
    void erase(const Subscription &subscription);

    /// Notes that the subscription may have something to deliver.
    void wake(const Subscription &subscription) { m_awake.insert(subscription.id); }
    std::set<SubscriptionId> takeAwake() { return std::exchange(m_awake, {}); }

    /// Returns whether a topic's name has the wildcard `*`, `**` or `>`.
    static bool isPattern(const DestinationName &name);
    /// Fails with Invalid unless a client may use `name` for a subscription, client or pattern.
    static Result<void> checkName(const QString &name);

private:
    static constexpr DestinationId deadMessagesId = 1;

    Destination &add(const DestinationRow &row);

    std::map<DestinationId, Destination> m_destinations;
    std::map<DestinationName, DestinationId> m_names;
    std::map<SubscriptionId, Subscription> m_subscriptions;
    std::set<SubscriptionId> m_awake;
    qint64 m_lastId = deadMessagesId;
};

} // namespace millrace::broker
