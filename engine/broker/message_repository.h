// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/broker/broker.h"
#include "engine/broker/content_cache.h"
#include "engine/broker/delivery_trace.h"

#include <deque>

namespace millrace::broker {

/// A group of changes that have been made in memory and must be committed together.
struct Change
{
    /// What happens if the commit fails.
    enum class OnFailure {
        Undo, ///< For a request that can be refused.
        Retry, ///< For what has happened in any case, such as an acknowledgement.
    };

    OnFailure onFailure = OnFailure::Undo;
    StoreChange store = {};
    std::vector<std::function<void()>> committed = {};
    std::vector<std::function<void()>> undone = {}; ///< Run in reverse order.
    Completion done = {}; ///< Optional. Called last.
};

/// Why a message is dead.
struct Death
{
    static Death expired();

    QString reason; ///< See DeadProperty::reason.
    QString comment = {};
    QString exception = {};
    /// An administrator's choice. If unset, the message and its destination decide.
    std::optional<Disposal> disposal = {};
};

/// A message on its way into a destination.
struct Arrival
{
    QByteArray encoded;
    AmqpHeader header = {};
    Timestamp expiry = 0;
    QString producer = {};
};

/// Messages in subscriptions.
using Selection = std::vector<std::pair<Subscription *, Place>>;

/// A dead message's properties that name its durable subscription, which a redefinition outlives.
inline const QString deadClientIdProperty = QStringLiteral("x-orig-client-id");
inline const QString deadSubscriptionNameProperty = QStringLiteral("x-orig-subscription-name");

/// Removes the properties that say why and where a message died. Fails with Invalid.
Result<QByteArray> withoutDeadProperties(const QByteArray &encoded);

/// Adds and removes messages, and keeps memory and the store in agreement. Memory changes first, so
/// that limits and order take pending commits into account. Use it on the broker's thread.
///
/// Each operation edits memory and records in a Change what to store and how to undo the edit. A
/// new entry is provisional: it has its place in the order, but is not delivered before its commit.
/// The store reports one result for each change, in the order of submission. A change that has
/// failed is undone if its request can still be refused, and is otherwise submitted again. A
/// message counts once toward the limits, however many subscriptions have an entry for it.
class MessageRepository
{
public:
    /// The arguments must outlive this object.
    MessageRepository(const BrokerOptions &options, Catalog &catalog, DeliveryTrace &trace);

    /// Fills the catalog, and returns the producers' recent IDs. Fails with Io or Corrupt.
    Result<std::vector<RecentIdRow>> load();

    Timestamp now() const;
    const BrokerOptions &options() const { return m_options; }
    const Limits &limits() const { return m_options.limits; }
    /// Returns the size of the messages that exist only in memory.
    qint64 memoryBytes() const { return m_cache.pinnedBytes(); }
    /// Returns the error of the last commit, or an empty string.
    const QString &problem() const { return m_problem; }
    /// Returns whether a failed commit is waiting to be repeated.
    bool isBehind() const { return !m_retries.empty(); }
    /// Returns whether a submitted change has no result yet.
    bool isCommitting() const { return !m_pending.empty(); }
    /// Fails with Io or Corrupt.
    Result<QByteArray> content(const Entries &entries, Entries::const_iterator entry)
    {
        return m_cache.content(entries, entry);
    }

    /// Adds the definition to `change`, unless it is known to be on disk.
    void save(Change &change, Destination &destination);
    void save(Change &change, Subscription &subscription);

    /// Checks the limits for a new message, and removes others if that is the limit behavior. Fails
    /// with Exhausted, or with Invalid if it can never fit, and has then changed nothing.
    Result<void> makeSpace(Change &change, Destination &destination, qint64 size);
    /// Numbers a message and adds it to each of `targets`.
    Sequence add(Change &change, Destination &destination, const Arrival &arrival,
                 const std::vector<Subscription *> &targets);
    /// Removes a ready or delivered message from one subscription.
    void remove(Change &change, Subscription &subscription, Place place);
    /// Like remove(), and puts a copy into the dead message queue if one is wanted. Fails with Io
    /// or Exhausted, and has then changed nothing.
    Result<void> deadLetter(Change &change, Subscription &subscription, Place place,
                            const Death &death);
    /// Fails with Exhausted if keeping all of `selection` would push out other dead messages.
    Result<void> checkSpaceForDead(const Selection &selection, Disposal disposal);
    /// Dead-letters the ready messages whose time has passed, or some of them if there are many.
    void expire();

    /// Queues the change for flush(). One that needs no commit is completed at once.
    void submit(Change change);
    /// Undoes a change that was not submitted, and reports `error`.
    static void abandon(Change change, const Error &error);
    void flush();
    void retry();

private:
    enum class Fate { Pending, Committed, Failed };

    void loadInterest(const InterestRow &row,
                      const std::map<SubscriptionId, Sequence> &deliveredThrough, Change &repair);
    void link(Subscription &subscription, Place place, const Entry &entry, bool isFirst);
    void unlink(Subscription &subscription, Entries &entries, Entries::iterator entry);
    void restore(SubscriptionId id, Place place, Entry entry, const QByteArray &encoded,
                 const std::shared_ptr<Fate> &fate);
    void conclude(Sequence sequence, Place place, const std::vector<SubscriptionId> &targets,
                  Fate fate);
    Result<void> evict(Change &change, Destination &destination, qint64 size);
    void addDeadCopy(Change &change, QByteArray encoded, QVariantMap properties,
                     const AmqpMessage &message);
    void complete(const std::vector<Result<void>> &results);

    const BrokerOptions &m_options;
    Catalog &m_catalog;
    DeliveryTrace &m_trace;
    Sequence m_lastSequence = 0;
    qint64 m_messages = 0;
    qint64 m_bytes = 0;
    /// For a message in several subscriptions, their number less one.
    std::unordered_map<Sequence, int> m_otherInterests;
    std::unordered_map<Sequence, std::shared_ptr<Fate>> m_provisional;
    std::vector<StoreChange> m_unflushed;
    std::deque<Change> m_pending;
    std::vector<Change> m_retries;
    QString m_problem;
    /// Tells posted results whether this object still exists.
    const std::shared_ptr<MessageRepository *> m_self = std::make_shared<MessageRepository *>(this);
    BrokerStore m_store;
    ContentCache m_cache{m_store};
};

} // namespace millrace::broker
