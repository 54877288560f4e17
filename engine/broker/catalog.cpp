// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/broker/catalog.h"

#include "engine/base/literals.h"
#include "engine/model/settings/broker_settings.h"

#include <QUuid>

namespace millrace::broker {

namespace {

constexpr size_t maxDestinations = 10'000;
// Each message to a topic is compared with all of them.
constexpr size_t maxTopicSubscriptions = 5000;
constexpr qsizetype maxSelectorCharacters = 1 << 20;

bool isReserved(const DestinationName &name)
{
    return name.name.startsWith(u"mq.");
}

template<typename Map>
typename Map::mapped_type *findIn(Map &map, const typename Map::key_type &key)
{
    const auto found = map.find(key);
    return found == map.end() ? nullptr : &found->second;
}

} // namespace

bool Subscription::covers(const DestinationName &topic) const
{
    // A pattern must not reveal the replies that are meant for another connection.
    return destination == topic
        || (topic.kind == DestinationKind::Topic && !isReserved(topic)
            && Catalog::isPattern(destination) && matchesPattern(destination.name, topic.name));
}

Result<void> Catalog::load(const BrokerStore::Definitions &definitions)
{
    m_lastId = std::max(m_lastId, definitions.highestId);
    for (const DestinationRow &row : definitions.destinations)
        add(row).isSaved = true;
    if (!destination(deadMessagesId)) {
        add({deadMessagesId,
             {DestinationKind::Queue, deadMessageQueue},
             Origin::System,
             {.limitBehavior = LimitBehavior::RemoveOldest,
              .maxNumProducers = unlimited,
              .maxRedeliveries = unlimited}});
    }
    for (const auto &[row, deliveredThrough] : definitions.subscriptions) {
        Result<Selector> filter = Selector::parse(row.selector);
        if (!filter)
            return Error{ErrorCode::Corrupt,
                         u"subscription %1: %2"_s.arg(row.id).arg(filter.error().message)};
        m_subscriptions[row.id] = {row, std::move(*filter), true, true};
    }
    return {};
}

Destination *Catalog::destination(DestinationId id)
{
    return findIn(m_destinations, id);
}

Destination *Catalog::destination(const DestinationName &name)
{
    const DestinationId *id = findIn(m_names, name);
    return id ? destination(*id) : nullptr;
}

Subscription *Catalog::subscription(SubscriptionId id)
{
    return findIn(m_subscriptions, id);
}

Subscription *Catalog::subscription(const QString &clientId, const QString &name, bool isDurable)
{
    for (auto &[id, each] : m_subscriptions) {
        if (!name.isEmpty() && each.name == name && each.clientId == clientId
            && each.isDurable == isDurable)
            return &each;
    }
    return nullptr;
}

std::vector<Subscription *> Catalog::subscriptionsOf(const Destination &destination)
{
    if (destination.isQueue())
        return {&m_subscriptions.at(destination.id)};
    std::vector<Subscription *> found;
    for (auto &[id, each] : m_subscriptions) {
        if (each.covers(destination.name))
            found.push_back(&each);
    }
    return found;
}

DestinationName Catalog::resolve(const Address &address)
{
    if (std::optional<DestinationName> name = parseAddress(address.text))
        return *name;
    const DestinationName queue{DestinationKind::Queue, address.text};
    const DestinationName topic{DestinationKind::Topic, address.text};
    if (address.kind)
        return {*address.kind, address.text};
    return !m_names.contains(queue) && (m_names.contains(topic) || isPattern(topic)) ? topic
                                                                                     : queue;
}

Result<Destination *> Catalog::use(const DestinationName &name, Timestamp now)
{
    Destination *found = destination(name);
    if (!found) {
        RETURN_IF_ERROR(checkName(name.name));
        if (isPattern({DestinationKind::Topic, name.name}))
            return Error{
                ErrorCode::Invalid,
                u"%1: only a subscription to a topic can have wildcards"_s.arg(name.address())};
        if (isReserved(name))
            return Error{ErrorCode::NotFound,
                         u"%1 does not exist, and names that start with \"mq.\" are reserved"_s.arg(
                             name.address())};
        if (m_destinations.size() >= maxDestinations)
            return Error{ErrorCode::Exhausted,
                         u"The broker already has %1 destinations"_s.arg(maxDestinations)};
        found = &add({DestinationId(++m_lastId), name, Origin::Automatic});
    }
    found->lastUsed = now;
    return found;
}

Destination &Catalog::addTemporary(DestinationKind kind, ConnectionId owner)
{
    const QString name = u"mq.temp."_s + QUuid::createUuid().toString(QUuid::Id128);
    Destination &added = add(
        {DestinationId(++m_lastId), {kind, name}, Origin::Temporary, {.useDMQ = false}});
    added.owner = owner;
    return added;
}

Destination &Catalog::add(const DestinationRow &row)
{
    m_names[row.name] = row.id;
    if (row.name.kind == DestinationKind::Queue)
        m_subscriptions[row.id] = {{row.id, row.name}, {}, row.origin != Origin::Temporary};
    return m_destinations[row.id] = {row};
}

Result<Subscription *> Catalog::addSubscription(SubscriptionRow row, Selector filter,
                                                bool isDurable)
{
    size_t count = 0;
    qsizetype characters = row.selector.size();
    for (const auto &[id, each] : m_subscriptions) {
        count += each.destination.kind == DestinationKind::Topic ? 1 : 0;
        characters += each.selector.size();
    }
    if (count >= maxTopicSubscriptions || characters > maxSelectorCharacters)
        return Error{ErrorCode::Exhausted,
                     u"The broker has too many subscriptions, or their selectors are too long"_s};
    row.id = ++m_lastId;
    return &(m_subscriptions[row.id] = {row, std::move(filter), isDurable});
}

void Catalog::erase(const Destination &destination)
{
    m_names.erase(destination.name);
    m_destinations.erase(DestinationId(destination.id));
}

void Catalog::erase(const Subscription &subscription)
{
    m_subscriptions.erase(SubscriptionId(subscription.id));
}

bool Catalog::isPattern(const DestinationName &name)
{
    return name.kind == DestinationKind::Topic
        && (name.name.contains(u'*') || name.name.contains(u'>'));
}

Result<void> Catalog::checkName(const QString &name)
{
    const bool hasControls = std::ranges::any_of(
        name, [](QChar c) { return c.category() == QChar::Other_Control; });
    if (name.trimmed().isEmpty() || name.size() > 255 || hasControls)
        return Error{ErrorCode::Invalid,
                     u"A name must have 1 to 255 characters, and no control characters"_s};
    return {};
}

} // namespace millrace::broker
