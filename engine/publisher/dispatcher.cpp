// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/publisher/dispatcher.h"

#include "engine/base/literals.h"
#include "engine/base/log.h"
#include "engine/base/stop_source.h"
#include "engine/base/thread_name.h"

#include <QScopeGuard>

namespace millrace::publisher {

namespace {

using Outcome = amqp::SendOutcome::Kind;

constexpr std::chrono::milliseconds cancellationInterval(50);
constexpr std::chrono::seconds connectionCheckInterval(1);
constexpr std::chrono::seconds maxRetryDelay(60);
// Short, because volatile documents are discarded until the broker is known to be back.
constexpr std::chrono::seconds maxReconnectDelay(4);
constexpr size_t pageDocuments = 500;

// Returns 1, 2, 4 and so on seconds.
std::chrono::milliseconds backOff(int failures, std::chrono::seconds limit)
{
    return std::min(std::chrono::seconds(1 << std::clamp(failures - 1, 0, 10)), limit);
}

bool isAccepted(const amqp::SendOutcome &outcome)
{
    return outcome.kind == Outcome::Accepted;
}

QString failureText(const amqp::SendOutcome &outcome)
{
    return outcome.error.isEmpty() ? u"The broker did not accept the document"_s : outcome.error;
}

AuditRecord discardRecord(const Document &document)
{
    return {AuditStatus::NoSubscriber, document,
            u"The broker has discarded the document, because no subscriber wants it"_s};
}

} // namespace

void Dispatcher::resume()
{
    const Lock lock(m_mutex);
    if (m_hasBacklog)
        startThread();
}

void Dispatcher::stop()
{
    {
        const Lock lock(m_mutex);
        m_isStopped = true; // From now on, nothing else changes m_thread.
    }
    m_thread = {};
    const Lock lock(m_mutex);
    m_lastError = u"The engine is shutting down"_s;
    setState(DispatcherState::Offline);
}

void Dispatcher::configure(const Connection &connection)
{
    Lock lock(m_mutex);
    m_connection = connection;
    m_progress.notify_all();
    if (!m_session)
        return;
    std::stop_source session = *m_session;
    lock.unlock();
    session.request_stop();
}

Result<void> Dispatcher::retire(const std::function<Result<void>()> &remove)
{
    const Lock lock(m_mutex);
    if (m_backlog.documents > 0 || m_publishers > 0)
        return Error{ErrorCode::Busy, u"The connection %1 has documents to send"_s.arg(m_name)};
    const Result<void> removed = remove();
    m_isRetired = removed.ok();
    return removed;
}

ConnectionStatus Dispatcher::status() const
{
    const Lock lock(m_mutex);
    const bool isStarting = m_state == DispatcherState::Idle && m_hasBacklog;
    return {m_name,
            isStarting ? DispatcherState::Offline : m_state,
            m_backlog.documents,
            m_backlog.bytes,
            m_sent,
            m_blocked,
            m_lastError};
}

Result<Receipt> Dispatcher::publish(Document document, const Cancellation &cancellation)
{
    Lock lock(m_mutex);
    ++m_publishers;
    const auto leave = qScopeGuard([&] {
        if (!lock.owns_lock())
            lock.lock();
        --m_publishers;
    });
    const auto isDirect = [this] {
        return m_state == DispatcherState::Idle || m_state == DispatcherState::Direct;
    };
    const auto needsSpace = [&] {
        return (m_hasBacklog || !isDirect()) && indirectRoute(document) == Route::Store;
    };
    RETURN_IF_ERROR(waitForSpace(lock, needsSpace, cancellation));
    document.number = m_store.takeNumber();
    const auto direct = std::make_shared<Direct>(Direct{document});
    if (isDirect()) {
        m_direct.push_back(direct);
        m_work.notify_all();
    } else {
        storeOrDiscard(*direct);
    }
    const auto isDecided = [&] { return direct->route != Route::Undecided; };
    while (!m_progress.wait_for(lock, cancellationInterval, isDecided)) {
        lock.unlock();
        const bool isCanceled = cancellation.isRequested();
        lock.lock();
        if (isCanceled && !isDecided()) {
            direct->isAbandoned = true;
            return Error{ErrorCode::Stopped,
                         std::erase(m_direct, direct) > 0
                             ? u"Publishing was interrupted"_s
                             : u"Publishing was interrupted; the broker may have the document"_s};
        }
    }
    if (direct->route == Route::Broker)
        return Receipt{document.id, document.number, Receipt::Route::Broker};
    if (direct->route == Route::NoSubscriber) {
        lock.unlock();
        StoreChanges discarded{.audited = {discardRecord(document)}};
        RETURN_IF_ERROR(m_store.commit(discarded)); // Otherwise it would count as delivered.
        return Receipt{document.id, document.number, Receipt::Route::Broker, true};
    }

    StoreChanges changes;
    if (direct->failure)
        changes.audited.push_back({AuditStatus::Failed, document, *direct->failure});
    if (direct->route == Route::Store) {
        changes.added.push_back(document);
        return storeReserved(lock, std::move(changes));
    }
    const Error error{
        ErrorCode::Stopped,
        u"The broker is not available, so the volatile document was discarded: %1"_s.arg(
            m_lastError)};
    lock.unlock();
    changes.audited.push_back({AuditStatus::DiscardedVolatile, document, error.message});
    (void)m_store.commit(changes); // The publisher learns of the loss in any case.
    return error;
}

Result<Receipt> Dispatcher::resubmit(Document document, qint64 entryId,
                                     const Cancellation &cancellation)
{
    Lock lock(m_mutex);
    if (const Result<void> space = waitForSpace(lock, [] { return true; }, cancellation); !space)
        return space.error();
    if (m_state == DispatcherState::Direct)
        setState(DispatcherState::Draining);
    document.number = m_store.takeNumber();
    reserve(document);
    return storeReserved(lock,
                         {.added = {document},
                          .audited = {{AuditStatus::Resubmitted, document}},
                          .clearedEntry = entryId});
}

Result<void> Dispatcher::waitForSpace(Lock &lock, const std::function<bool()> &needsSpace,
                                      const Cancellation &cancellation)
{
    const auto mayProceed = [&] {
        return !needsSpace()
            || (m_backlog.documents < m_connection.storeCapacity
                && m_backlog.bytes < m_options.maxStoredBytes);
    };

    const auto deadline = std::chrono::steady_clock::now() + m_options.blockTimeout;
    while (!mayProceed()) {
        if (std::chrono::steady_clock::now() >= deadline)
            return Error{ErrorCode::Busy, u"The outbound store of %1 is full"_s.arg(m_name)};
        ++m_blocked;
        m_progress.wait_for(lock, cancellationInterval, mayProceed);
        lock.unlock();
        const bool isCanceled = cancellation.isRequested();
        lock.lock();
        --m_blocked;
        if (isCanceled)
            return Error{ErrorCode::Stopped, u"Publishing was interrupted"_s};
    }

    if (m_isRetired)
        return Error{ErrorCode::NotFound, u"There is no connection named %1"_s.arg(m_name)};
    startThread();
    return {};
}

Result<Receipt> Dispatcher::storeReserved(Lock &lock, StoreChanges changes)
{
    const Document &document = changes.added.front();
    Result<void> committed;
    {
        // A number that stayed in m_storing would hold up the drain forever.
        const auto finish = qScopeGuard([&] {
            lock.lock();
            m_storing.erase(document.number);
            m_work.notify_all();
        });
        lock.unlock();
        committed = m_store.commit(changes);
    }
    if (committed)
        return Receipt{document.id, document.number, Receipt::Route::OutboundStore};
    release(document);
    // Invalid would tell the publisher that the document is at fault.
    return Error{ErrorCode::Io, committed.error().message};
}

void Dispatcher::startThread()
{
    if (!m_isStopped && !m_thread.joinable())
        m_thread = std::jthread([this](const std::stop_token &stop) { run(stop); });
}

Dispatcher::Route Dispatcher::indirectRoute(const Document &document) const
{
    return m_state == DispatcherState::Offline && document.storage == StorageType::Volatile
        ? Route::Discard
        : Route::Store;
}

void Dispatcher::reserve(const Document &document)
{
    m_storing.insert(document.number);
    m_lastReserved = std::max(m_lastReserved, document.number);
    m_hasBacklog = true;
    ++m_backlog.documents;
    m_backlog.bytes += document.size;
}

void Dispatcher::release(const Document &document)
{
    // A commit that was reported as failed can have taken effect, so a row may not be counted.
    m_backlog = {std::max<qint64>(0, m_backlog.documents - 1),
                 std::max<qint64>(0, m_backlog.bytes - document.size)};
    m_progress.notify_all();
}

void Dispatcher::storeOrDiscard(Direct &direct)
{
    direct.route = direct.isAbandoned ? Route::Discard : indirectRoute(direct.document);
    if (direct.route == Route::Store)
        reserve(direct.document);
}

void Dispatcher::setState(DispatcherState state)
{
    m_state = state;
    if (state == DispatcherState::Direct) {
        m_lastError.clear();
    } else {
        for (const std::shared_ptr<Direct> &direct : std::exchange(m_direct, {}))
            storeOrDiscard(*direct);
    }
    m_progress.notify_all();
    m_work.notify_all();
}

void Dispatcher::run(const std::stop_token &stop)
{
    const ThreadName name(u"Publisher "_s + m_name);
    while (!stop.stop_requested()) {
        std::stop_source session = newStopSource();
        const std::stop_callback onStop(stop, [&session] { session.request_stop(); });
        Lock lock(m_mutex);
        m_session = session;
        const Connection connection = m_connection;
        lock.unlock();
        runSession(connection, session.get_token());
        m_link.reset();
    }
}

void Dispatcher::runSession(const Connection &connection, const std::stop_token &stop)
{
    int failedConnects = 0;
    while (!stop.stop_requested()) {
        if ((!m_link || !m_link->isUsable()) && !connect(connection, stop)) {
            m_options.pause(backOff(++failedConnects, maxReconnectDelay), stop);
            continue;
        }
        failedConnects = 0;
        Lock lock(m_mutex);
        if (m_state == DispatcherState::Draining) {
            lock.unlock();
            drainBatch(connection, stop);
        } else if (!m_direct.empty()) {
            lock.unlock();
            sendDirectly(size_t(connection.batchSize), stop);
        } else {
            m_work.wait_for(lock, stop, connectionCheckInterval, [this] {
                return m_state != DispatcherState::Direct || !m_direct.empty();
            });
        }
    }
}

bool Dispatcher::connect(const Connection &connection, const std::stop_token &stop)
{
    m_link.reset();
    Result<std::unique_ptr<amqp::Client>> client = m_options.connect(connection, stop);
    const Lock lock(m_mutex);
    if (client) {
        if (m_state == DispatcherState::Offline)
            Log::info("publisher", u"The broker is available again"_s, {{"connection", m_name}});
        m_link.emplace(std::move(*client));
        setState(m_hasBacklog ? DispatcherState::Draining : DispatcherState::Direct);
    } else if (!stop.stop_requested()) {
        if (m_lastError != client.error().message) {
            Log::warning("publisher", u"The broker is not available"_s,
                         {{"connection", m_name}, Log::reason(client.error())});
        }
        m_lastError = client.error().message;
        setState(DispatcherState::Offline);
    }
    return client.ok();
}

// Adds the IDs of the documents that have found no subscriber to `discarded`.
std::vector<amqp::SendOutcome> Dispatcher::send(std::span<const Document> documents,
                                                QSet<QString> &discarded,
                                                const std::stop_token &stop)
{
    if (!m_options.discards)
        return m_link->send(documents, stop);

    for (const Document &document : documents)
        m_options.discards->begin(document.id);
    std::vector<amqp::SendOutcome> outcomes = m_link->send(documents, stop);
    for (const Document &document : documents) {
        if (m_options.discards->end(document.id))
            discarded += document.id;
    }
    return outcomes;
}

void Dispatcher::sendDirectly(size_t batchSize, const std::stop_token &stop)
{
    Lock lock(m_mutex);
    std::vector<std::shared_ptr<Direct>> batch;
    std::vector<Document> documents;
    for (; !m_direct.empty() && batch.size() < batchSize; m_direct.pop_front()) {
        batch.push_back(m_direct.front());
        documents.push_back(batch.back()->document);
    }
    lock.unlock();
    std::vector<amqp::SendOutcome> outcomes;
    QSet<QString> discarded;
    while (outcomes.size() < documents.size() && std::ranges::all_of(outcomes, isAccepted)) {
        std::ranges::copy(send(std::span(documents).subspan(outcomes.size()), discarded, stop),
                          std::back_inserter(outcomes));
    }
    outcomes.resize(batch.size());
    const auto failure = std::ranges::find_if_not(outcomes, isAccepted);
    if (failure != outcomes.end())
        noteFailure(*failure);

    // The drain starts only after this, so these keep their places ahead of newer documents.
    lock.lock();
    for (size_t i = 0; i < batch.size(); ++i) {
        if (isAccepted(outcomes[i])) {
            batch[i]->route = discarded.contains(documents[i].id) ? Route::NoSubscriber
                                                                  : Route::Broker;
            ++m_sent;
            continue;
        }
        if (&outcomes[i] == &*failure || outcomes[i].kind == Outcome::Unknown)
            batch[i]->failure = failureText(outcomes[i]);
        storeOrDiscard(*batch[i]);
        if (outcomes[i].kind == Outcome::Unknown && batch[i]->route == Route::Store) {
            m_interrupted.insert(documents[i].number);
            m_suspectThrough = documents[i].number;
        }
    }
    m_progress.notify_all();
}

// Returns false if there is nothing to send yet, or any more.
bool Dispatcher::fillPage(size_t batchSize, const std::stop_token &stop)
{
    if (!m_page.empty())
        return true;

    Lock lock(m_mutex);
    const qint64 last = m_storing.empty() ? m_store.lastNumber() : *m_storing.begin() - 1;
    lock.unlock();
    const size_t batches = std::max<size_t>(pageDocuments / batchSize, 1);
    const auto documents = m_store.read(m_name, 0, last, int(batches * batchSize));
    if (!documents) {
        noteStoreError(documents.error(), stop);
        return false;
    }

    m_page.assign(documents->begin(), documents->end());
    if (!m_page.empty())
        return true;

    lock.lock();
    if (m_storing.empty() && m_lastReserved <= last) {
        m_backlog = {};
        m_hasBacklog = false;
        setState(DispatcherState::Direct);
    } else {
        m_work.wait(lock, stop, [&] { return !m_storing.contains(last + 1); });
    }
    return false;
}

void Dispatcher::drainBatch(const Connection &connection, const std::stop_token &stop)
{
    if (!fillPage(size_t(connection.batchSize), stop))
        return;
    const bool isSuspect = m_page.front().number <= m_suspectThrough || m_page.front().attempts > 0;
    const auto count = std::min<qsizetype>(isSuspect ? 1 : connection.batchSize,
                                           std::ssize(m_page));
    const std::vector<Document> batch(m_page.begin(), m_page.begin() + count);
    QSet<QString> discarded;
    const std::vector<amqp::SendOutcome> outcomes = send(batch, discarded, stop);
    const auto failure = std::ranges::find_if_not(outcomes, isAccepted);

    StoreChanges changes;
    for (size_t i = 0; i < outcomes.size(); ++i) {
        if (!isAccepted(outcomes[i]))
            continue;
        changes.removed.push_back(batch[i].number);
        if (discarded.contains(batch[i].id))
            changes.audited.push_back(discardRecord(batch[i]));
    }
    if (!changes.removed.empty()) {
        m_failures = 0;
        commitUntilStopped(std::move(changes), stop);
    }
    if (failure == outcomes.end())
        return;
    noteFailure(*failure);
    if (stop.stop_requested())
        return;
    m_suspectThrough = std::max(m_suspectThrough, batch[outcomes.size() - 1].number);

    // Some brokers refuse a document by dropping the connection. That is the document's fault only
    // if it was sent alone and the broker is still there. An earlier break then counts as well.
    const bool isReachable = connect(connection, stop);
    Document &failed = m_page.front();
    if (failure->kind == Outcome::Rejected) {
        ++failed.attempts;
    } else if (failure->kind == Outcome::Unknown && isReachable && outcomes.size() == 1) {
        failed.attempts += 1 + int(m_interrupted.erase(failed.number));
    } else if (isReachable) {
        for (size_t i = 0; i < outcomes.size(); ++i) {
            if (outcomes[i].kind == Outcome::Unknown)
                m_interrupted.insert(batch[i].number);
        }
    }
    ++m_failures;
    if (failure->kind != Outcome::NotSent)
        recordAttempt(failureText(*failure), stop);
    if (isReachable && m_failures > 0)
        m_options.pause(backOff(m_failures, maxRetryDelay), stop);
}

void Dispatcher::noteFailure(const amqp::SendOutcome &outcome)
{
    const bool hasAnswered = outcome.kind == Outcome::Rejected || outcome.kind == Outcome::Released;
    {
        const Lock lock(m_mutex);
        m_lastError = failureText(outcome);
        m_hasBacklog = true;
        setState(hasAnswered ? DispatcherState::Draining : DispatcherState::Offline);
    }
    m_link.reset();
}

void Dispatcher::recordAttempt(const QString &error, const std::stop_token &stop)
{
    const Document &document = m_page.front();
    StoreChanges changes{.audited = {{AuditStatus::Failed, document, error}}};
    if (document.attempts >= maxAttempts) {
        changes.audited.push_back({AuditStatus::TooManyTries, document, error});
        changes.removed.push_back(document.number);
        m_failures = 0;
        Log::error("publisher", u"A document could not be sent and is now in the audit log"_s,
                   {{"connection", m_name},
                    {"document", document.id},
                    Log::confidential("reason", error)});
    }
    commitUntilStopped(std::move(changes), stop);
}

// Repeats the commit rather than the send.
void Dispatcher::commitUntilStopped(StoreChanges changes, const std::stop_token &stop)
{
    for (Result<void> committed = m_store.commit(changes); !committed;
         committed = m_store.commit(changes)) {
        noteStoreError(committed.error(), stop);
        if (stop.stop_requested()) {
            m_page.clear();
            return;
        }
    }
    const Lock lock(m_mutex);
    for (const qint64 number : changes.removed) {
        const auto document = std::ranges::find(m_page, number, &Document::number);
        release(*document);
        m_page.erase(document);
        m_interrupted.erase(number);
    }
    if (std::ranges::count(changes.audited, AuditStatus::Failed, &AuditRecord::status) == 0)
        m_sent += std::ssize(changes.removed);
}

void Dispatcher::noteStoreError(const Error &error, const std::stop_token &stop)
{
    Lock lock(m_mutex);
    if (std::exchange(m_lastError, error.message) != error.message) {
        Log::error("publisher", u"The outbound document store cannot be used"_s,
                   {{"connection", m_name}, Log::reason(error)});
    }
    lock.unlock();
    m_options.pause(std::chrono::seconds(1), stop);
}

} // namespace millrace::publisher
