// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"
#include "engine/model/messaging/broker.h"

#include <atomic>
#include <condition_variable>
#include <functional>
#include <memory>
#include <mutex>
#include <span>
#include <thread>
#include <variant>

namespace millrace {
class ContentCodec;
class SqlConnection;
class WriterPool;
} // namespace millrace

namespace millrace::broker {

using DestinationId = qint32;

struct DestinationRow
{
    DestinationId id = 0;
    DestinationName name;
    Origin origin = Origin::Automatic;
    DestinationSettings settings = {};
};

/// What defines a subscription. A queue's has the ID and name of the queue, and nothing else.
struct SubscriptionRow
{
    SubscriptionId id = 0;
    DestinationName destination;
    QString clientId = {};
    QString name = {};
    QString selector = {};
    bool isShared = false;
    bool noLocal = false;
};

/// One subscription's claim on a message.
struct InterestRow
{
    Sequence sequence = 0;
    SubscriptionId subscription = 0;
    DestinationId destination = 0;
    int priority = 0;
    qint32 size = 0;
    Timestamp expiry = 0;
    qint32 deliveryCount = 0;
};

/// One place in the ring of a producer's recent message IDs.
struct RecentIdRow
{
    QString producer;
    int slot = 0;
    Sequence sequence = 0;
    QByteArray digest;
};

/// Changes that are committed together or not at all. Applying them twice does no harm.
struct StoreChange
{
    struct DeleteDestination
    {
        DestinationId id;
    };
    struct DeleteSubscription
    {
        SubscriptionId id;
    };
    struct InsertContent
    {
        Sequence sequence;
        QByteArray encoded;
    };
    /// Also deletes the content with the last interest.
    struct DeleteInterest
    {
        Sequence sequence;
        SubscriptionId subscription;
    };
    struct SetDeliveryCount
    {
        Sequence sequence;
        SubscriptionId subscription;
        qint32 count;
    };
    /// Records that messages up to this number may be with a consumer.
    struct SetDeliveredThrough
    {
        SubscriptionId subscription;
        Sequence sequence;
    };
    /// Gives the messages up to this number a delivery count of at least 1.
    struct FlagAsDelivered
    {
        SubscriptionId subscription;
        Sequence through;
    };
    /// A row is inserted or replaced. The large ones are rare, so they are held by pointer.
    using Operation =
        std::variant<std::shared_ptr<DestinationRow>, std::shared_ptr<SubscriptionRow>, InterestRow,
                     RecentIdRow, DeleteDestination, DeleteSubscription, InsertContent,
                     DeleteInterest, SetDeliveryCount, SetDeliveredThrough, FlagAsDelivered>;

    std::vector<Operation> operations = {};
    /// If set, it is raised when this change fails, and later ones with the same flag then fail
    /// with Stopped.
    std::shared_ptr<std::atomic<bool>> hasSeriesFailed = {};
};

/// The broker's tables. A thread of its own encrypts content and waits for commits, and all changes
/// that arrive meanwhile share the next one.
///
/// Create, use and destroy it on one thread. Methods fail with Io or Corrupt.
class BrokerStore
{
public:
    /// Receives the results of changes in the order of their submission, on the store's thread.
    using Listener = std::function<void(std::vector<Result<void>>)>;

    /// `writers` and `codec` must outlive this object.
    BrokerStore(QString database, WriterPool &writers, const ContentCodec &codec,
                Listener listener);
    /// Commits what was submitted.
    ~BrokerStore();

    struct Definitions
    {
        std::vector<DestinationRow> destinations;
        /// Each with its StoreChange::SetDeliveredThrough.
        std::vector<std::pair<SubscriptionRow, Sequence>> subscriptions;
        std::vector<RecentIdRow> recentIds; ///< Oldest first.
        qint64 highestId = 0; ///< Of any destination or subscription that was ever saved.
        Sequence highestSequence = 0; ///< Likewise.
    };
    /// Call it before submit().
    Result<Definitions> loadDefinitions();
    /// Visits all interests in the order of their messages.
    Result<void> loadInterests(const std::function<void(const InterestRow &)> &visit);

    struct ContentRequest
    {
        Sequence sequence;
        qint32 size;
    };
    /// Returns the encoded form of each message. Only an error of the whole query is not Corrupt.
    Result<std::vector<Result<QByteArray>>> loadContents(std::span<const ContentRequest> requests);

    /// Does not block.
    void submit(std::vector<StoreChange> changes);

private:
    Result<SqlConnection *> reader();
    void run();
    std::vector<Result<void>> commitEach(std::span<const StoreChange> changes);
    Result<void> commit(std::span<const StoreChange> changes);

    const QString m_database;
    WriterPool &m_writers;
    const ContentCodec &m_codec;
    const Listener m_listener;
    std::unique_ptr<SqlConnection> m_reader;
    Sequence m_reservedSequence = 0; ///< Used by m_thread.

    std::mutex m_mutex;
    std::condition_variable m_changed;
    std::vector<StoreChange> m_queue; ///< Guarded by m_mutex.
    bool m_isStopping = false; ///< Likewise.
    std::thread m_thread;
};

} // namespace millrace::broker
