// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runtime/monitoring/undelivered_monitor.h"

#include "engine/as4/transfer_store.h"
#include "engine/base/literals.h"
#include "engine/base/shared_promise.h"
#include "engine/base/thread_name.h"
#include "engine/broker/administration.h"
#include "engine/db/sql_connection.h"
#include "engine/model/errors/error_cause.h"
#include "engine/publisher/document_store.h"
#include "engine/publisher/publisher.h"
#include "engine/runtime/messaging/embedded_broker.h"
#include "engine/runtime/monitoring/status_reporter.h"
#include "engine/store/outcomes/failures.h"
#include "engine/store/outcomes/problem_queries.h"
#include "engine/store/sql_message_store.h"

#include <algorithm>
#include <future>

namespace millrace {

namespace {

constexpr std::chrono::seconds undeliveredCountTimeout{3};
// For all places together, so that the first count does not take too long.
constexpr size_t maxSampledErrors = 4000;
constexpr qsizetype maxSampledErrorLength = 2000;
constexpr size_t maxNamedBrokerParts = 50;

// A destination that was deleted can leave queued messages behind.
QString connectorQueueName(const ChannelSnapshot &channel, MetaDataId id)
{
    const auto connector = std::ranges::find(channel.connectors, id,
                                             &ConnectorSnapshot::metaDataId);
    return u"%1 / %2"_s.arg(
        channel.name, connector == channel.connectors.end() ? u"#%1"_s.arg(id) : connector->name);
}

} // namespace

// Reads the stores. It lives on the counting thread, to which its connections are tied.
class UndeliveredMonitor::Counter
{
public:
    Counter(SqlMessageStore &store, EmbeddedBroker &broker, publisher::Publisher &publisher)
        : m_store(store), m_broker(broker), m_publisher(publisher)
    {}

    const StoredProblems &problems() const { return m_problems; }

    UndeliveredWork count(const std::vector<ChannelSnapshot> &channels)
    {
        UndeliveredWork work;
        // A part that cannot be read keeps its last figures, and does not hide the others.
        const auto add = [&](const QString &part, const Result<Items> &counted) {
            Items &known = m_lastKnown[part];
            if (counted)
                known = *counted;
            else
                work.problem = counted.error().message;
            std::ranges::copy_if(known, std::back_inserter(work.items),
                                 [](const auto &item) { return item.waiting + item.failed > 0; });
        };

        const Result<void> connected = connect();
        (void)m_store.applyJournal(); // If this fails, the count is only a little behind.
        for (const ChannelSnapshot &channel : channels) {
            add(u"source "_s + channel.id, unprocessedMessages(channel, connected));
            add(u"destinations "_s + channel.id, destinationQueues(channel));
        }

        add(u"broker"_s, connected ? brokerDestinations() : connected.error());
        add(u"publisher"_s,
            connected ? publisher::DocumentStore::undelivered(*m_connection) : connected.error());
        add(u"as4"_s,
            connected ? as4::TransferStore::undelivered(*m_connection) : connected.error());
        if (const Result<void> counted = connected ? updateAttention() : connected; !counted)
            work.problem = counted.error().message;
        else if (const Result<void> read = updateQueueHeads(work.items); !read)
            work.problem = read.error().message;
        work.channels = m_attention;
        if (const Result<void> read = connected ? updateDiscarded() : connected; !read)
            work.problem = read.error().message;

        broker::Status listener;
        m_broker.describe(listener);
        m_problems.brokerProblem = listener.problem;
        return work;
    }

private:
    using Items = std::vector<UndeliveredItem>;
    using SamplePlace = std::tuple<ChannelId, MetaDataId, ErrorKind>;

    Result<void> connect()
    {
        if (m_connection && m_connection->execute("SELECT 1"))
            return {};
        m_reader.reset();
        m_countedVersion.reset();
        ASSIGN_OR_RETURN(auto opened,
                         SqlConnection::open(m_store.database(), DatabaseAccess::ReadOnly));
        m_connection = std::move(opened);
        return {};
    }

    // This takes a query for each channel, which an idle workspace is spared.
    Result<void> updateAttention()
    {
        std::optional<qint64> version;
        if (m_connection->isSqlite()) {
            ASSIGN_OR_RETURN(QSqlQuery row, m_connection->query(u"PRAGMA data_version"_s));
            version = row.next() ? std::optional(row.value(0).toLongLong()) : std::nullopt;
        }
        if (version && version == m_countedVersion)
            return {};
        ASSIGN_OR_RETURN(m_attention, countAttention(*m_connection, m_warnings));
        ASSIGN_OR_RETURN(m_problems, readProblems());
        m_countedVersion = m_warnings.takeHasReused() ? std::nullopt : version;
        return {};
    }

    Result<void> updateDiscarded()
    {
        constexpr Timestamp day = 24 * 3'600'000;
        ASSIGN_OR_RETURN(m_problems.discarded,
                         publisher::DocumentStore::discardedSince(
                             *m_connection, QDateTime::currentMSecsSinceEpoch() - day));
        return {};
    }

    // The result is empty if the message is gone or damaged, which must not hide the incident.
    ConnectorSummary summaryAt(const ChannelId &id, MessageId messageId, MetaDataId connector)
    {
        if (!m_reader)
            m_reader = m_store.openReader();
        MessageQuery query;
        query.channelId = id;
        query.ids = {messageId};
        const Result<MessagePage> page = m_reader->find(query);
        if (!page || page->messages.empty())
            return {};
        const std::vector<ConnectorSummary> &all = page->messages.front().connectors;
        const auto found = std::ranges::find(all, connector, &ConnectorSummary::metaDataId);
        return found == all.end() ? ConnectorSummary() : *found;
    }

    // Adds the errors to `sample`. Only those that the last count has not seen are read.
    void readErrors(const ChannelId &id, MetaDataId connector, const FailureSample &known,
                    FailureSample &sample)
    {
        MessageQuery query;
        query.channelId = id;
        std::map<MessageId, SampledFailure *> unread;
        for (SampledFailure &each : sample) {
            const auto seen = std::ranges::lower_bound(known, each.id, std::greater(),
                                                       &SampledFailure::id);
            // A repair can change an error and keep its time, so the newest is always read.
            const bool isKnown = seen != known.end() && seen->id == each.id
                && seen->time == each.time && !seen->cause.isEmpty() && !unread.empty();
            if (isKnown) {
                each = *seen;
            } else {
                unread[each.id] = &each;
                query.ids.push_back(each.id);
            }
        }
        if (unread.empty())
            return;

        if (!m_reader)
            m_reader = m_store.openReader();
        query.limit = int(unread.size());
        const Result<MessagePage> page = m_reader->find(query);
        if (!page) // Damage must not hide the incident.
            return;

        for (const MessageSummary &message : page->messages) {
            const auto failed = std::ranges::find(message.connectors, connector,
                                                  &ConnectorSummary::metaDataId);
            if (failed == message.connectors.end())
                continue;
            SampledFailure &each = *unread.at(message.messageId);
            each.error = failed->error.left(maxSampledErrorLength);
            each.cause = failed->cause;
            each.isUnreachable = connector != sourceMetaDataId && failed->sendAttempts > 0
                && (failed->sendResult == SendResult::NotSent
                    || failed->sendResult == SendResult::MayHaveArrived);
        }
    }

    Result<StoredProblems> readProblems()
    {
        ASSIGN_OR_RETURN(StoredProblems problems, readStoredProblems(*m_connection, m_attention));
        const size_t places = problems.failures.size() + problems.postprocessors.size();
        auto known = std::exchange(m_samples, {});
        const auto complete = [&](auto &failures, MetaDataId connector, ErrorKind kind) {
            FailureSample &sample = failures.sample;
            sample.resize(std::min(sample.size(), std::max<size_t>(1, maxSampledErrors / places)));
            const SamplePlace place{failures.channelId, connector, kind};
            readErrors(failures.channelId, connector, known[place], sample);
            m_samples[place] = sample;
        };

        for (ConnectorFailures &each : problems.failures) {
            complete(each, each.metaDataId, ErrorKind::Processing);
            each.isUnreachable = !each.sample.empty() && each.sample.front().isUnreachable;
        }
        for (PostprocessorFailures &each : problems.postprocessors)
            complete(each, sourceMetaDataId, ErrorKind::Postprocessor);

        problems.queues = m_problems.queues;
        problems.failedTransfers = m_problems.failedTransfers;
        return problems;
    }

    Result<FailureSample> readFailedTransfers(const QString &profile)
    {
        constexpr int maxSize = 50;
        ASSIGN_OR_RETURN(const auto ids,
                         as4::TransferStore::newestFailures(*m_connection, profile, maxSize));
        FailureSample sample;
        for (const as4::TransferId id : ids) {
            ASSIGN_OR_RETURN(const QString error,
                             readTransferError(*m_connection, m_store.codec(), id));
            sample.push_back(
                {.id = id, .error = error, .cause = errorSignature(ParsedError::of(error))});
        }
        return sample;
    }

    Result<void> updateQueueHeads(Items &items)
    {
        decltype(m_problems.queues) queues;
        for (UndeliveredItem &item : items) {
            if (item.store == UndeliveredStore::As4 && item.failed > 0) {
                ASSIGN_OR_RETURN(m_problems.failedTransfers[item.name],
                                 readFailedTransfers(item.name));
            }
            if (item.waiting == 0)
                continue;
            ASSIGN_OR_RETURN(std::optional<QueueHead> head, readQueueHead(*m_connection, item));
            if (!head)
                continue;
            if (item.store == UndeliveredStore::DestinationQueue && head->hasFailed)
                head->error = summaryAt(item.channelId, head->id, item.metaDataId).error;
            if (item.store == UndeliveredStore::As4 && head->hasFailed) {
                ASSIGN_OR_RETURN(head->error,
                                 readTransferError(*m_connection, m_store.codec(), head->id));
            }
            if (item.store == UndeliveredStore::OutboundStore) {
                ASSIGN_OR_RETURN(const auto connections, m_publisher.status());
                const auto found = std::ranges::find(connections, item.name,
                                                     &publisher::ConnectionStatus::name);
                head->hasFailed = found != connections.end()
                    && found->state == publisher::DispatcherState::Offline;
                head->error = head->hasFailed ? found->lastError : QString();
            }
            if (item.channelId.isEmpty())
                item.oldest = head->received;
            queues.emplace_back(item, *head);
        }

        m_problems.queues = std::move(queues);
        return {};
    }

    Result<Items> unprocessedMessages(const ChannelSnapshot &channel, const Result<void> &connected)
    {
        UndeliveredItem queue{UndeliveredStore::SourceQueue,
                              connectorQueueName(channel, sourceMetaDataId),
                              channel.connectors.front().statistics.current.queued, 0, channel.id};

        // Only a running channel knows the size of its source queue.
        if (channel.state != ChannelState::Undeployed && channel.state != ChannelState::Stopped
            && channel.state != ChannelState::Starting)
            return Items{queue};
        RETURN_IF_ERROR(connected);
        ASSIGN_OR_RETURN(const qint64 unfinished, countUnfinished(*m_connection, channel.id));
        queue.waiting = 0;
        if (unfinished > 0 && channel.hasSourceQueue) {
            if (!m_reader)
                m_reader = m_store.openReader();
            ASSIGN_OR_RETURN(
                const QueueExtent extent,
                m_reader->queueExtent(channel.id, sourceMetaDataId, MessageStatus::Received));
            queue.waiting = std::min<qint64>(extent.count, unfinished);
        }

        return Items{queue,
                     {UndeliveredStore::Unfinished, channel.name, unfinished - queue.waiting, 0,
                      channel.id}};
    }

    Result<Items> destinationQueues(const ChannelSnapshot &channel)
    {
        Items items;
        const ChannelStatistics statistics = m_store.statistics(channel.id);
        if (!statistics.isKnown)
            return Error{ErrorCode::Io,
                         u"The counters of channel \"%1\" can't be read."_s.arg(channel.name)};
        for (const auto &[id, connector] : statistics.connectors) {
            if (id != sourceMetaDataId) {
                items.push_back({UndeliveredStore::DestinationQueue,
                                 connectorQueueName(channel, id), connector.current.queued, 0,
                                 channel.id, id});
            }
        }
        return items;
    }

    // Loads the broker only if it has messages, since most workspaces never use it.
    Result<broker::Status> brokerStatus()
    {
        if (!m_broker.isLoaded()) {
            ASSIGN_OR_RETURN(QSqlQuery any,
                             m_connection->query(u"SELECT 1 FROM broker_interest LIMIT 1"_s));
            if (!any.next())
                return broker::Status();
        }
        ASSIGN_OR_RETURN(broker::Server *const server, m_broker.server());
        const auto promise = std::make_shared<std::promise<broker::Status>>();
        std::future<broker::Status> status = promise->get_future();
        server->post([promise](broker::Broker &running) {
            promise->set_value(running.administration().status());
        });
        if (status.wait_for(undeliveredCountTimeout) != std::future_status::ready)
            return Error{ErrorCode::Timeout, u"The broker does not answer."_s};
        return status.get();
    }

    Result<Items> brokerDestinations()
    {
        ASSIGN_OR_RETURN(const broker::Status status, brokerStatus());
        Items items;
        std::map<QString, qint64> waiting;
        std::map<QString, std::map<QString, qint64>> parts;
        for (const broker::DestinationStatus &each : status.destinations) {
            const QString name = reportedName(each.name, each.origin);
            if (each.origin == broker::Origin::System)
                items.push_back({UndeliveredStore::DeadMessageQueue, name, 0, each.messages});
            else
                waiting[name] += each.messages;
            if (name != each.name.address() && each.messages > 0
                && parts[name].size() < maxNamedBrokerParts)
                parts[name][each.name.address()] = each.messages;
        }
        for (const auto &[name, messages] : waiting)
            items.push_back({.store = UndeliveredStore::Broker,
                             .name = name,
                             .waiting = messages,
                             .parts = parts[name]});
        return items;
    }

    SqlMessageStore &m_store;
    EmbeddedBroker &m_broker;
    publisher::Publisher &m_publisher;
    std::unique_ptr<SqlConnection> m_connection;
    std::unique_ptr<MessageReader> m_reader;
    std::map<QString, Items> m_lastKnown;
    std::vector<ChannelAttention> m_attention;
    WarningCounter m_warnings;
    StoredProblems m_problems;
    std::map<SamplePlace, FailureSample> m_samples;
    std::optional<qint64> m_countedVersion; // Of the SQLite database, when m_attention was read.
};

QFuture<Result<UndeliveredWork>> UndeliveredMonitor::read()
{
    const auto deadline = std::chrono::steady_clock::now() + undeliveredCountTimeout;
    qint64 request = 0;
    {
        const std::lock_guard lock(m_mutex);
        request = ++m_lastRequest;
        if (!m_thread.joinable())
            m_thread = std::jthread([this](const std::stop_token &stop) { countOnRequest(stop); });
    }

    m_changed.notify_all();
    const SharedPromise<Result<UndeliveredWork>> promise;
    const std::future<void> waiter = m_waiters.run([this, request, deadline, promise] {
        std::unique_lock lock(m_mutex);
        const bool isAnswered = m_changed.wait_until(lock, deadline,
                                                     [&] { return m_lastAnswered >= request; });
        UndeliveredWork work = m_work;
        lock.unlock();
        if (!isAnswered)
            work.problem = u"The database has not answered in time."_s;
        promise(std::move(work));
    });

    if (!waiter.valid())
        promise(UndeliveredWork{.problem = u"No thread is available for counting."_s});
    return promise.future();
}

std::pair<UndeliveredWork, StoredProblems> UndeliveredMonitor::latest()
{
    const std::lock_guard lock(m_mutex);
    return {m_work, m_problems};
}

void UndeliveredMonitor::countOnRequest(const std::stop_token &stop)
{
    const ThreadName name(u"Undelivered Count Thread"_s);
    Counter counter(m_store, m_broker, m_publisher);
    std::unique_lock lock(m_mutex);
    while (m_changed.wait(lock, stop, [this] { return m_lastRequest > m_lastAnswered; })) {
        const qint64 request = m_lastRequest;
        lock.unlock();
        UndeliveredWork work = counter.count(m_status.snapshots());
        lock.lock();
        m_work = std::move(work);
        m_problems = counter.problems();
        m_lastAnswered = request;
        m_changed.notify_all();
    }
}

} // namespace millrace
