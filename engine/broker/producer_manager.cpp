// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/broker/producer_manager.h"

#include "engine/base/literals.h"
#include "engine/net/amqp/message_codec.h"

#include <QCryptographicHash>

namespace millrace::broker {

namespace {

constexpr int recentIdsPerProducer = 10'000;
constexpr size_t maxDeduplicationNames = 100;
// Resuming well below the limit keeps a producer from getting its credit one message at a time.
constexpr int resumePercent = 80;

bool isBelow(qint64 value, qint64 limit, int percent)
{
    return limit == unlimited || value * 100 < limit * percent;
}

bool isHeldBack(const Destination &target, int percent)
{
    return target.settings.limitBehavior == LimitBehavior::FlowControl
        && !(isBelow(target.messages, target.settings.maxNumMsgs, percent)
             && isBelow(target.bytes, target.settings.maxTotalMsgBytes, percent));
}

QByteArray digestOf(const QVariant &messageId)
{
    const QByteArray bytes = messageId.typeId() == QMetaType::QByteArray
        ? messageId.toByteArray()
        : messageId.toString().toUtf8();
    return QCryptographicHash::hash(bytes, QCryptographicHash::Sha256).left(16);
}

} // namespace

void ProducerManager::RecentIds::remember(int slot, const QByteArray &digest)
{
    ring.resize(std::max(ring.size(), size_t(slot) + 1));
    digests.remove(std::exchange(ring[size_t(slot)], digest));
    digests.insert(digest);
}

void ProducerManager::loadRecentIds(const std::vector<RecentIdRow> &rows)
{
    for (const RecentIdRow &row : rows) {
        RecentIds &recent = m_recentIds[row.producer];
        const int slot = std::clamp(row.slot, 0, recentIdsPerProducer - 1);
        recent.remember(slot, row.digest);
        recent.nextSlot = (slot + 1) % recentIdsPerProducer;
    }
}

Result<ProducerId> ProducerManager::open(const ProducerOptions &options, const QString &clientId,
                                         ProducerLink &link)
{
    if (!options.deduplicationName.isEmpty()) {
        RETURN_IF_ERROR(Catalog::checkName(options.deduplicationName));
        if (m_recentIds.size() >= maxDeduplicationNames
            && !m_recentIds.contains(options.deduplicationName))
            return Error{ErrorCode::Exhausted,
                         u"The broker already remembers the message IDs of %1 producers"_s.arg(
                             maxDeduplicationNames)};
        m_recentIds.try_emplace(options.deduplicationName);
    }

    Destination *target = nullptr;
    if (options.target) {
        ASSIGN_OR_RETURN(Destination *const found,
                         m_catalog.use(m_catalog.resolve(*options.target), m_repository.now()));
        target = found;
        if (const qint64 limit = target->settings.maxNumProducers;
            limit != unlimited && target->producers >= limit)
            return Error{
                ErrorCode::Exhausted,
                u"%1 already has %2 producers (maxNumProducers)"_s.arg(target->name.address())
                    .arg(limit)};
        ++target->producers;
    }

    m_producers.emplace(++m_lastId, Producer{options, clientId, &link, target});
    return m_lastId;
}

void ProducerManager::close(ProducerId id)
{
    m_waiting.erase(id);
    if (const auto node = m_producers.extract(id); node && node.mapped().target)
        --node.mapped().target->producers;
}

void ProducerManager::closeAll(ConnectionId connection)
{
    for (auto next = m_producers.begin(); next != m_producers.end();) {
        if (const auto producer = next++; producer->second.options.connection == connection)
            close(producer->first);
    }
    m_failedSeries.erase(connection);
    m_refused.erase(connection);
}

void ProducerManager::evict(const Destination &destination, const Error &reason)
{
    for (auto next = m_producers.begin(); next != m_producers.end();) {
        if (const auto producer = next++; producer->second.target == &destination) {
            ProducerLink &link = *producer->second.link;
            close(producer->first);
            link.closed(reason);
        }
    }
}

std::optional<ConnectionId> ProducerManager::connectionOf(ProducerId id) const
{
    const auto found = m_producers.find(id);
    return found == m_producers.end() ? std::nullopt
                                      : std::optional(found->second.options.connection);
}

int ProducerManager::countOf(ConnectionId connection) const
{
    return int(std::ranges::count(m_producers, connection,
                                  [](const auto &each) { return each.second.options.connection; }));
}

bool ProducerManager::hasSpace(const Producer &producer, int percent) const
{
    const Destination *target = producer.target;
    return isBelow(m_repository.memoryBytes(), m_repository.limits().maxMemoryBytes, percent)
        && !(target && (target->pauses(Pause::Producers) || isHeldBack(*target, percent)));
}

bool ProducerManager::acceptsMore(ProducerId id)
{
    const auto producer = m_producers.find(id);
    if (producer == m_producers.end())
        return false;
    if (!hasSpace(producer->second, 100))
        m_waiting.insert(id);
    return !m_waiting.contains(id);
}

void ProducerManager::resume()
{
    for (auto id = m_waiting.begin(); id != m_waiting.end();) {
        const Producer &producer = m_producers.at(*id);
        if (!hasSpace(producer, resumePercent)) {
            ++id;
            continue;
        }
        id = m_waiting.erase(id);
        producer.link->resumed();
    }
}

Result<Submission> ProducerManager::prepare(ProducerId id, const QByteArray &encoded)
{
    const auto found = m_producers.find(id);
    if (found == m_producers.end())
        return Error{ErrorCode::NotFound, u"The producer is closed"_s};
    const Producer &producer = found->second;
    // Properties that cannot be read would get the message past every selector.
    ASSIGN_OR_RETURN(AmqpMessage message, amqp::decodeMessage(encoded, amqp::Sections::AllButBody));
    if (producer.target)
        return Submission{producer.target->name, encoded, std::move(message), producer.clientId};
    if (message.to.isEmpty())
        return Error{ErrorCode::Invalid, u"Neither the link nor the message names a destination"_s};
    Address address{message.to};
    // 0 is a queue, 1 a topic, and 2 and 3 are temporary ones (AMQP JMS mapping, section 5.1).
    if (const QVariant kind = message.annotations.value(u"x-opt-jms-dest"_s); kind.isValid())
        address.kind = kind.toInt() % 2 == 0 ? DestinationKind::Queue : DestinationKind::Topic;
    const DestinationName name = m_catalog.resolve(address);
    // Withholding credit is no way to slow down a producer that has several destinations.
    if (const Destination *target = m_catalog.destination(name); target && isHeldBack(*target, 100))
        return Error{ErrorCode::Exhausted, u"%1 is full"_s.arg(name.address())};
    return Submission{name, encoded, std::move(message), producer.clientId};
}

Result<Sequence> ProducerManager::place(Change &change, const Submission &submission)
{
    if (const qint64 limit = m_repository.limits().maxMessageBytes;
        submission.encoded.size() > limit)
        return Error{ErrorCode::Invalid,
                     u"The message exceeds maxMessageBytes, which is %1"_s.arg(limit)};
    const Timestamp now = m_repository.now();
    ASSIGN_OR_RETURN(Destination *const found, m_catalog.use(submission.destination, now));
    Destination &destination = *found;
    if (destination.origin == Origin::System)
        return Error{ErrorCode::Invalid, u"Only the broker can add to the dead message queue"_s};
    if (destination.pauses(Pause::Producers))
        return Error{ErrorCode::Exhausted, u"%1 is paused"_s.arg(destination.name.address())};
    // Producers stop getting credit at the limit, but they may have had some left.
    if (m_repository.memoryBytes() > 2 * m_repository.limits().maxMemoryBytes)
        return Error{ErrorCode::Exhausted, u"The broker's memory is full (maxMemoryBytes)"_s};

    const AmqpMessage &message = submission.message;
    std::vector<Subscription *> targets = m_catalog.subscriptionsOf(destination);
    std::erase_if(targets, [&](const Subscription *target) {
        return (target->noLocal && target->clientId == submission.clientId)
            || !target->filter.matches(message);
    });
    if (!targets.empty()) {
        RETURN_IF_ERROR(m_repository.makeSpace(change, destination, submission.encoded.size()));
    } else if (const auto &notify = m_repository.options().onNoSubscriber) {
        notify(message.messageId.toString());
    }
    // The time to live takes precedence, because it does not depend on the producer's clock.
    const Timestamp expiry = message.header.timeToLive > 0 ? now + message.header.timeToLive
                                                           : message.absoluteExpiryTime;
    return m_repository.add(change, destination,
                            {submission.encoded, message.header, expiry, submission.clientId},
                            targets);
}

// Leaves `sequence` unchanged for a duplicate.
Result<void> ProducerManager::accept(Change &change, ProducerId id, const QByteArray &encoded,
                                     Sequence &sequence)
{
    ASSIGN_OR_RETURN(const Submission submission, prepare(id, encoded));
    const QString &name = m_producers.at(id).options.deduplicationName;
    const QVariant &messageId = submission.message.messageId;
    const QByteArray digest = name.isEmpty() || messageId.isNull() ? QByteArray()
                                                                   : digestOf(messageId);
    if (!digest.isEmpty() && m_recentIds[name].digests.contains(digest))
        return {};

    // The first copy cannot be confirmed yet, since its commit may still fail.
    if (!digest.isEmpty() && m_recentIds[name].pending.contains(digest))
        return Error{ErrorCode::Stopped, u"A message with this ID is still being stored"_s};

    ASSIGN_OR_RETURN(const Sequence placed, place(change, submission));
    sequence = placed;
    if (!digest.isEmpty() && !change.store.operations.empty()) {
        RecentIds &recent = m_recentIds[name];
        const int slot = std::exchange(recent.nextSlot,
                                       (recent.nextSlot + 1) % recentIdsPerProducer);
        change.store.operations.emplace_back(RecentIdRow{name, slot, sequence, digest});
        recent.pending.insert(digest);
        change.undone.push_back([&recent, digest] { recent.pending.remove(digest); });
        change.committed.push_back([&recent, slot, digest] {
            recent.pending.remove(digest);
            recent.remember(slot, digest);
        });
    }
    return {};
}

void ProducerManager::send(ProducerId id, const QByteArray &encoded, Completion done)
{
    Change change;
    const auto producer = m_producers.find(id);
    const bool isOrdered = producer != m_producers.end() && producer->second.options.isOrdered;
    const ConnectionId connection = isOrdered ? producer->second.options.connection : 0;
    if (isOrdered) {
        auto &hasFailed = m_failedSeries[connection];
        if (!hasFailed)
            hasFailed = std::make_shared<std::atomic<bool>>(false);
        if (*hasFailed || m_refused.contains(connection))
            return done(Error{ErrorCode::Stopped, u"An earlier message was refused"_s});
        change.store.hasSeriesFailed = hasFailed;
    }

    Sequence sequence = 0;
    const Result<void> accepted = accept(change, id, encoded, sequence);
    change.done = [this, sequence, done = std::move(done)](const Result<void> &result) {
        done(result);
        if (result && sequence != 0)
            m_trace.record(sequence, Step::ConfirmedToProducer);
    };
    if (accepted)
        return m_repository.submit(std::move(change));

    if (isOrdered)
        m_refused.insert(connection);
    MessageRepository::abandon(std::move(change), accepted.error());
}

} // namespace millrace::broker
