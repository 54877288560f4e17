// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/stoppable_sleep.h"
#include "engine/net/cancellation.h"
#include "engine/publisher/broker_link.h"
#include "engine/publisher/discard_watch.h"

#include <QSet>

#include <QDateTime>

#include <deque>
#include <set>
#include <thread>

namespace millrace::publisher {

/// The number of failed attempts after which a document leaves the outbound store.
inline constexpr int maxAttempts = 4;

/// What the publisher needs from its surroundings. The functions must be thread-safe.
struct PublisherOptions
{
    std::function<Result<std::unique_ptr<amqp::Client>>(const Connection &,
                                                        const std::stop_token &)>
        connect;
    /// Waits before a retry. It must return when the token is triggered.
    std::function<void(std::chrono::milliseconds, std::stop_token)> pause = sleepUnlessStopped;
    std::function<Timestamp()> now = QDateTime::currentMSecsSinceEpoch;
    /// How long a publisher waits for space in a full outbound store.
    std::chrono::milliseconds blockTimeout = std::chrono::seconds(30);
    qint64 maxStoredBytes = qint64(8) << 30; ///< For each connection.
    AuditRetention retention = {};
    LateFailureSink onFailure = {}; ///< Learns of parked documents. Optional.
    std::function<void()> onTypeSaved = {}; ///< Called without a lock. Optional.
    DiscardWatch *discards = nullptr; ///< Optional. Must outlive the publisher.
};

/// Sends the documents of one connection to its broker in the order of publication, through the
/// outbound store when necessary. docs/reference/publisher.md describes the states.
///
/// One thread, started on first use, talks to the broker. Publishers write to the store themselves,
/// so that they share commits and do not wait for a broker that is slow to fail. Thread-safe.
class Dispatcher
{
public:
    /// The references must outlive this object.
    Dispatcher(Connection connection, DocumentStore::Backlog backlog, DocumentStore &store,
               const PublisherOptions &options)
        : m_store(store), m_options(options), m_name(connection.name),
          m_connection(std::move(connection)), m_backlog(backlog),
          m_hasBacklog(backlog.documents > 0)
    {}
    ~Dispatcher() { stop(); }

    /// Starts draining if the store has documents.
    void resume();
    /// Disconnects for good, and acts as Offline from then on. Not concurrently with itself.
    void stop();
    /// Reconnects with new settings.
    void configure(const Connection &connection);
    /// Fails with Busy if there are documents. Otherwise calls `remove`, and if that succeeds, all
    /// later publishing fails with NotFound.
    Result<void> retire(const std::function<Result<void>()> &remove);

    /// Numbers the document, and blocks until the broker or the store has it. Fails like
    /// PublisherService::publish(), or with Stopped if it is canceled.
    Result<Receipt> publish(Document document, const Cancellation &cancellation);
    /// Moves the document of an audit entry to the end of the store, in one transaction.
    Result<Receipt> resubmit(Document document, qint64 entryId, const Cancellation &cancellation);
    ConnectionStatus status() const;

private:
    using Lock = std::unique_lock<std::mutex>;
    enum class Route { Undecided, Broker, NoSubscriber, Store, Discard };
    // A document whose publisher is waiting for the thread.
    struct Direct
    {
        Document document;
        Route route = Route::Undecided;
        std::optional<QString> failure = {};
        bool isAbandoned = false;
    };

    // These run on a publisher's thread, with m_mutex locked.
    Result<void> waitForSpace(Lock &lock, const std::function<bool()> &needsSpace,
                              const Cancellation &cancellation);
    Result<Receipt> storeReserved(Lock &lock, StoreChanges changes);

    // These require that m_mutex is locked.
    void startThread();
    Route indirectRoute(const Document &document) const;
    void reserve(const Document &document);
    void release(const Document &document);
    void storeOrDiscard(Direct &direct);
    void setState(DispatcherState state);

    // These run on m_thread, without the lock.
    void run(const std::stop_token &stop);
    void runSession(const Connection &connection, const std::stop_token &stop);
    bool connect(const Connection &connection, const std::stop_token &stop);
    std::vector<amqp::SendOutcome> send(std::span<const Document> documents,
                                        QSet<QString> &discarded, const std::stop_token &stop);
    void sendDirectly(size_t batchSize, const std::stop_token &stop);
    bool fillPage(size_t batchSize, const std::stop_token &stop);
    void drainBatch(const Connection &connection, const std::stop_token &stop);
    void noteFailure(const amqp::SendOutcome &outcome);
    void recordAttempt(const QString &error, const std::stop_token &stop);
    void commitUntilStopped(StoreChanges changes, const std::stop_token &stop);
    void noteStoreError(const Error &error, const std::stop_token &stop);

    DocumentStore &m_store;
    const PublisherOptions &m_options;
    const QString m_name;

    mutable std::mutex m_mutex;
    std::condition_variable_any m_work; // Wakes m_thread.
    std::condition_variable m_progress; // Wakes publishers.
    // Guarded by m_mutex:
    Connection m_connection;
    DocumentStore::Backlog m_backlog; // Includes m_storing.
    bool m_hasBacklog; // Until the thread has seen the store empty.
    DispatcherState m_state = DispatcherState::Idle;
    std::deque<std::shared_ptr<Direct>> m_direct;
    std::set<qint64> m_storing; // Numbers that are not committed yet, which a drain must not pass.
    qint64 m_lastReserved = 0;
    qint64 m_sent = 0;
    int m_publishers = 0;
    int m_blocked = 0;
    QString m_lastError;
    bool m_isStopped = false;
    bool m_isRetired = false;
    std::optional<std::stop_source> m_session; // Triggered by stop() and configure().

    // Used only by m_thread:
    std::optional<BrokerLink> m_link;
    std::deque<Document> m_page; // The front of the store.
    int m_failures = 0; // Since a document last left the store.
    qint64 m_suspectThrough = 0; // Documents up to this number are sent one at a time.
    // Documents that were under way when the connection broke, without using an attempt.
    std::set<qint64> m_interrupted;

    std::jthread m_thread;
};

} // namespace millrace::publisher
