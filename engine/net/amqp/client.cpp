// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/net/amqp/client.h"

#include "engine/base/literals.h"
#include "engine/base/thread_name.h"
#include "engine/net/amqp/broker_list.h"
#include "engine/net/amqp/broker_product.h"
#include "engine/net/amqp/message_codec.h"
#include "engine/net/amqp/transport.h"

#include <QUuid>

#include <proton/engine.h>
#include <proton/sasl.h>

#include <poll.h>
#include <sys/socket.h>

#include <array>
#include <condition_variable>
#include <deque>
#include <map>
#include <mutex>
#include <thread>

namespace millrace::amqp {

namespace {

using namespace std::chrono_literals;

constexpr uint32_t clientFrameBytes = 128 << 10;
constexpr auto closingTime = 2s;
constexpr quint64 selectorDescriptor = 0x0000468C00000004; // apache.org:selector-filter:string

pn_bytes_t protonBytes(QByteArrayView bytes)
{
    return pn_bytes(size_t(bytes.size()), bytes.data());
}

QString currentText(pn_data_t *data)
{
    const pn_bytes_t bytes = pn_data_type(data) == PN_SYMBOL ? pn_data_get_symbol(data)
                                                             : pn_data_get_string(data);
    return QString::fromUtf8(bytes.start, qsizetype(bytes.size));
}

// Moves to the value of `key` in the map that `data` holds.
bool seekEntry(pn_data_t *data, QLatin1String key)
{
    pn_data_rewind(data);
    if (!pn_data_next(data) || pn_data_type(data) != PN_MAP || !pn_data_enter(data))
        return false;
    while (pn_data_next(data)) {
        const bool matches = currentText(data) == key;
        if (pn_data_next(data) && matches)
            return true;
    }
    return false;
}

void setDestination(pn_terminus_t *terminus, const QByteArray &address,
                    broker::DestinationKind kind)
{
    pn_terminus_set_address(terminus, address.constData());
    pn_data_t *capabilities = pn_terminus_capabilities(terminus);
    pn_data_put_array(capabilities, false, PN_SYMBOL);
    pn_data_enter(capabilities);
    pn_data_put_symbol(capabilities,
                       protonBytes(kind == broker::DestinationKind::Queue ? "queue" : "topic"));
    pn_data_exit(capabilities);
}

void setSelector(pn_terminus_t *source, const QString &selector)
{
    pn_data_t *filter = pn_terminus_filter(source);
    pn_data_put_map(filter);
    pn_data_enter(filter);
    pn_data_put_symbol(filter, protonBytes("jms-selector"));
    pn_data_put_described(filter);
    pn_data_enter(filter);
    pn_data_put_ulong(filter, selectorDescriptor);
    pn_data_put_string(filter, protonBytes(selector.toUtf8()));
    pn_data_exit(filter);
    pn_data_exit(filter);
}

void setSenderProperties(pn_link_t *link, const SenderOptions &options)
{
    if (!options.isOrdered && options.deduplicationName.isEmpty())
        return;
    pn_data_t *properties = pn_link_properties(link);
    pn_data_put_map(properties);
    pn_data_enter(properties);
    if (options.isOrdered) {
        pn_data_put_symbol(properties, protonBytes("x-ordered"));
        pn_data_put_bool(properties, true);
    }
    if (!options.deduplicationName.isEmpty()) {
        pn_data_put_symbol(properties, protonBytes("x-deduplication-name"));
        pn_data_put_string(properties, protonBytes(options.deduplicationName.toUtf8()));
    }
    pn_data_exit(properties);
}

// The broker's own trouble is no fault of the request.
Error refusal(const QString &what, pn_condition_t *condition)
{
    static const QByteArrayList transient = {"amqp:connection:forced",
                                             "amqp:internal-error",
                                             "amqp:link:detach-forced",
                                             "amqp:resource-limit-exceeded",
                                             "amqp:resource-locked",
                                             "amqp:connection:framing-error",
                                             "proton:io"};
    if (!pn_condition_is_set(condition))
        return {ErrorCode::Io, what + u'.'};
    const bool isTransient = transient.contains(QByteArray(pn_condition_get_name(condition)));
    return {isTransient ? ErrorCode::Io : ErrorCode::Invalid,
            u"%1: %2"_s.arg(what, conditionText(condition))};
}

Error stoppedError()
{
    return {ErrorCode::Stopped, u"Stopped while waiting for the broker."_s};
}

// One mutex guards all of Proton's objects. Methods change them and wait for the I/O thread to
// bring the broker's answer. All links share a session, which keeps their messages in order.
class ProtonClient final : public Client
{
public:
    ProtonClient(const ClientOptions &options, Socket socket, const SharedTls &tls,
                 const QString &host)
        : m_timeout(options.timeout), m_maxMessageBytes(options.maxMessageBytes),
          m_transport(std::move(socket), Transport::Role::Client, tls, host)
    {
        pn_connection_t *connection = m_transport.connection();
        const QString id = options.clientId.isEmpty()
            ? QUuid::createUuid().toString(QUuid::WithoutBraces)
            : options.clientId;
        pn_connection_set_container(connection, qUtf8Printable(id));
        const QString &virtualHost = options.virtualHost.isEmpty() ? host : options.virtualHost;
        if (!virtualHost.isEmpty())
            pn_connection_set_hostname(connection, qUtf8Printable(virtualHost));
        pn_sasl_t *sasl = pn_sasl(m_transport.transport());
        pn_sasl_allowed_mechs(sasl, options.user.isEmpty() ? "ANONYMOUS" : "PLAIN");
        pn_sasl_set_allow_insecure_mechs(sasl, true); // Proton does not see our TLS.
        if (!options.user.isEmpty()) {
            pn_connection_set_user(connection, qUtf8Printable(options.user));
            pn_connection_set_password(connection, qUtf8Printable(options.password));
        }
        pn_transport_set_max_frame(m_transport.transport(), clientFrameBytes);
        pn_transport_set_idle_timeout(m_transport.transport(), pn_millis_t(m_timeout.count()));
        pn_connection_open(connection);
        m_thread = std::jthread([this](const std::stop_token &stop) { run(stop); });
    }

    ~ProtonClient() override
    {
        Lock lock(m_mutex);
        if (m_session && !m_failure) {
            for (auto &[link, inbox] : m_inboxes) {
                for (const Received &unread : inbox.messages) {
                    pn_delivery_update(m_unsettled.at(unread.delivery), PN_RELEASED);
                    pn_delivery_settle(m_unsettled.at(unread.delivery));
                }
            }
            m_inboxes.clear();
            // RabbitMQ drops the settlements that it has not processed when the connection closes.
            pn_session_close(m_session);
            (void)await(lock, {}, closingTime, [this] { return hasEnded(m_session); });
            pn_connection_close(m_transport.connection());
            (void)await(lock, {}, closingTime, [] { return false; });
        }
        m_thread.request_stop();
        m_wake.raise();
    }

    Result<void> open(const std::stop_token &stop)
    {
        Lock lock(m_mutex);
        pn_connection_t *connection = m_transport.connection();
        const auto opened = await(lock, stop, m_timeout, [connection] {
            return pn_connection_state(connection) & PN_REMOTE_ACTIVE;
        });
        if (!opened)
            return opened;
        const auto property = [properties = pn_connection_remote_properties(connection)](auto key) {
            return seekEntry(properties, key) ? currentText(properties) : QString();
        };
        m_product = BrokerProduct::find({property("product"_L1), property("version"_L1),
                                         property("queue-prefix"_L1), property("topic-prefix"_L1)});
        m_session = pn_session(connection);
        pn_session_open(m_session);
        // A broker refuses a connection by opening and then closing it.
        return await(lock, stop, m_timeout,
                     [this] { return pn_session_state(m_session) & PN_REMOTE_ACTIVE; });
    }

    bool isConnected() const override
    {
        const Lock lock(m_mutex);
        return !m_failure;
    }

    Result<LinkId> openSender(const SenderOptions &options, const std::stop_token &stop) override
    {
        Lock lock(m_mutex);
        const broker::DestinationName &destination = options.destination;
        ASSIGN_OR_RETURN(const auto address,
                         m_product.addressOf(destination, BrokerProduct::Use::Sending));
        if (m_product.acceptsForMissingQueues
            && destination.kind == broker::DestinationKind::Queue) {
            RETURN_IF_ERROR(checkQueueExists(lock, address, stop));
        }
        pn_link_t *link = pn_sender(m_session, newLinkName().constData());
        setDestination(pn_link_target(link), address, destination.kind);
        setSenderProperties(link, options);
        RETURN_IF_ERROR(attach(lock, link, stop));
        const LinkId id = addLink(link, destination.kind);
        m_links.at(id).creditTimeout = options.creditTimeout;
        m_links.at(id).sendsSingly = options.isOrdered && !m_product.stopsAfterRefusal;
        return id;
    }

    std::vector<SendOutcome> send(const std::vector<Outgoing> &messages,
                                  const std::stop_token &stop) override
    {
        Lock lock(m_mutex);
        Batch batch{messages, std::vector<SendOutcome>(messages.size())};
        Result<void> finished;
        for (bool isDone = false; finished && !isDone;) {
            finished = await(lock, stop, std::nullopt, [&] {
                isDone = advance(batch, stop);
                return isDone || (batch.inFlight.empty() && !m_failure && !stop.stop_requested());
            });
            if (finished && !isDone)
                awaitCredit(lock, batch, stop);
        }

        QString reason = u"An earlier message was not accepted."_s;
        if (!finished)
            reason = finished.error().message;
        for (const auto &[index, delivery] : batch.inFlight) {
            batch.outcomes[index] = outcomeOf(delivery, m_links.at(messages[index].sender))
                                        .value_or(SendOutcome{SendOutcome::Kind::Unknown, reason});
        }

        for (size_t i = batch.next; i < messages.size(); ++i)
            batch.outcomes[i].error = reason;
        if (!batch.inFlight.empty())
            fail({ErrorCode::Io, reason});
        return std::move(batch.outcomes);
    }

    Result<LinkId> openReceiver(const ReceiverOptions &options,
                                const std::stop_token &stop) override
    {
        Lock lock(m_mutex);
        const broker::DestinationKind kind = options.destination.kind;
        const bool isDurable = !options.durableName.isEmpty();
        const bool hasSelector = !options.selector.trimmed().isEmpty();
        const Error noSelectors{ErrorCode::Invalid,
                                m_product.name + u" does not support selectors."_s};
        const Error notDurable{ErrorCode::Invalid,
                               m_product.name
                                   + u" does not support durable subscriptions. Receive from a "
                                     "durable queue that is bound to the topic."_s};
        ASSIGN_OR_RETURN(const auto address,
                         m_product.addressOf(options.destination, BrokerProduct::Use::Receiving));
        if (isDurable && kind != broker::DestinationKind::Topic)
            return Error{ErrorCode::Invalid, u"Only a topic has durable subscriptions."_s};
        if (hasSelector && !m_product.hasSelectors)
            return noSelectors;
        if (isDurable && !m_product.hasDurableSubscriptions)
            return notDurable;

        const QByteArray name = isDurable ? options.durableName.toUtf8() : newLinkName();
        pn_link_t *link = pn_receiver(m_session, name.constData());
        pn_terminus_t *source = pn_link_source(link);
        setDestination(source, address, kind);
        if (hasSelector)
            setSelector(source, options.selector);
        if (isDurable) {
            pn_terminus_set_durability(source, PN_DELIVERIES);
            pn_terminus_set_expiry_policy(source, PN_EXPIRE_NEVER);
        }
        if (m_product.confirmsSettlement)
            pn_link_set_rcv_settle_mode(link, PN_RCV_SECOND);
        RETURN_IF_ERROR(attach(lock, link, stop));

        // The broker answers with what is really in effect (section 3.5.3).
        pn_terminus_t *granted = pn_link_remote_source(link);
        const bool ignoresSelector = hasSelector
            && !seekEntry(pn_terminus_filter(granted), "jms-selector"_L1);
        if (ignoresSelector
            || (isDurable && pn_terminus_get_durability(granted) == PN_NONDURABLE)) {
            pn_link_detach(link);
            flush();
            return ignoresSelector ? noSelectors : notDurable;
        }
        m_inboxes[link].prefetch = std::max(options.prefetch, 1);
        return addLink(link, kind);
    }

    Result<Received> receive(LinkId receiver, const std::stop_token &stop) override
    {
        Lock lock(m_mutex);
        pn_link_t *link = m_links.at(receiver).link;
        Inbox &inbox = m_inboxes.at(link);
        if (stop.stop_requested())
            return stoppedError();
        const int credit = inbox.prefetch - inbox.unsettled - pn_link_credit(link);
        if (credit > 0)
            pn_link_flow(link, credit);
        // After a failure, the broker delivers what is waiting here again.
        const auto arrived = await(lock, stop, std::nullopt,
                                   [&] { return !m_failure && !inbox.messages.empty(); });
        if (!arrived)
            return arrived.error();
        Received message = std::move(inbox.messages.front());
        inbox.messages.pop_front();
        return message;
    }

    Result<void> settle(qint64 id, Settlement settlement, const QString &reason,
                        const std::stop_token &stop) override
    {
        Lock lock(m_mutex);
        const auto entry = m_unsettled.extract(id);
        if (!entry)
            return Error{ErrorCode::Invalid, u"The message has been settled already."_s};
        if (m_failure)
            return *m_failure;

        pn_delivery_t *delivery = entry.mapped();
        pn_link_t *link = pn_delivery_link(delivery);
        if (settlement == Settlement::Keep) {
            --m_inboxes.at(link).unsettled;
            return {};
        }
        if (settlement == Settlement::Reject) {
            pn_condition_t *condition = pn_disposition_condition(pn_delivery_local(delivery));
            pn_condition_set_name(condition, "amqp:precondition-failed");
            pn_condition_set_description(condition, qUtf8Printable(reason));
        }

        pn_delivery_update(delivery,
                           settlement == Settlement::Accept        ? PN_ACCEPTED
                               : settlement == Settlement::Release ? PN_RELEASED
                                                                   : PN_REJECTED);
        Result<void> confirmed;
        if (m_product.confirmsSettlement) {
            confirmed = await(lock, stop, m_timeout,
                              [delivery] { return pn_delivery_settled(delivery); });
        }

        pn_delivery_settle(delivery);
        --m_inboxes.at(link).unsettled;
        flush();
        return confirmed;
    }

private:
    using Lock = std::unique_lock<std::mutex>;

    struct OpenLink
    {
        pn_link_t *link = nullptr;
        broker::DestinationKind kind = broker::DestinationKind::Queue;
        std::optional<std::chrono::milliseconds> creditTimeout = {};
        bool sendsSingly = false; // Or the broker could refuse one message and take the next.
    };

    struct Inbox
    {
        int prefetch = 1;
        int unsettled = 0;
        QByteArray partial;
        std::deque<Received> messages;
        qint64 partialSize = 0; // Also counts what exceeds the limit, which `partial` lacks.
    };

    struct Batch
    {
        const std::vector<Outgoing> &messages;
        std::vector<SendOutcome> outcomes;
        size_t next = 0;
        std::deque<std::pair<size_t, pn_delivery_t *>> inFlight = {};
        bool isRefused = false;
    };

    static bool hasEnded(pn_session_t *session)
    {
        return pn_session_state(session) & PN_REMOTE_CLOSED;
    }

    QByteArray newLinkName() const { return QUuid::createUuid().toByteArray(QUuid::WithoutBraces); }

    LinkId addLink(pn_link_t *link, broker::DestinationKind kind)
    {
        m_links[++m_lastId] = {link, kind};
        return m_lastId;
    }

    // Writes from the calling thread, which saves a thread switch per message.
    void flush()
    {
        if (!m_failure)
            m_transport.write();
        if (m_failure || m_transport.hasWork() || m_transport.wantedEvents() != POLLIN)
            m_wake.raise();
    }

    void fail(const Error &error)
    {
        if (m_failure)
            return;
        m_failure = error;
        m_wake.raise();
    }

    // Sends what is pending, and waits until `isDone`. A timeout fails the connection.
    template<typename Condition>
    Result<void> await(Lock &lock, const std::stop_token &stop,
                       std::optional<std::chrono::milliseconds> timeout, const Condition &isDone)
    {
        bool done = false;
        const auto hasResult = [&] {
            done = isDone();
            flush();
            return done || m_failure;
        };
        if (timeout)
            m_changed.wait_for(lock, stop, *timeout, hasResult);
        else
            m_changed.wait(lock, stop, hasResult);
        if (done)
            return {};
        if (stop.stop_requested())
            return stoppedError();
        const Error silence{ErrorCode::Timeout, u"The broker did not answer in time."_s};
        fail(silence);
        return m_failure.value_or(silence);
    }

    Result<void> attach(Lock &lock, pn_link_t *link, const std::stop_token &stop)
    {
        pn_session_t *session = pn_link_session(link);
        pn_link_set_snd_settle_mode(link, PN_SND_UNSETTLED);
        pn_link_open(link);
        const auto isRefused = [link] { return pn_link_state(link) & PN_REMOTE_CLOSED; };

        // A refusal is an attach without a terminus, followed by a detach (section 2.6.3).
        const auto answered = await(lock, stop, m_timeout, [&] {
            pn_terminus_t *terminus = pn_link_is_sender(link) ? pn_link_remote_target(link)
                                                              : pn_link_remote_source(link);
            return isRefused() || hasEnded(session) || pn_terminus_get_address(terminus);
        });
        if (!answered) {
            fail({ErrorCode::Io, answered.error().message});
            return answered;
        }
        if (hasEnded(session))
            return refusal(u"The broker refused the destination"_s,
                           pn_session_remote_condition(session));
        if (!isRefused())
            return {};

        pn_link_close(link);
        flush();
        return refusal(u"The broker refused the destination"_s, pn_link_remote_condition(link));
    }

    // Attaches a receiver without credit. It has its own session, whose end removes the consumer.
    Result<void> checkQueueExists(Lock &lock, const QByteArray &address,
                                  const std::stop_token &stop)
    {
        pn_session_t *session = pn_session(m_transport.connection());
        pn_session_open(session);
        pn_link_t *link = pn_receiver(session, newLinkName().constData());
        setDestination(pn_link_source(link), address, broker::DestinationKind::Queue);
        const Result<void> attached = attach(lock, link, stop);
        pn_session_close(session);
        if (attached)
            return await(lock, stop, m_timeout, [session] { return hasEnded(session); });
        flush();
        return Error{attached.error().code,
                     u"Could not verify that the queue exists, which takes the permission to read "
                     "it. %1"_s.arg(attached.error().message)};
    }

    std::optional<SendOutcome> outcomeOf(pn_delivery_t *delivery, const OpenLink &sender) const
    {
        using Kind = SendOutcome::Kind;
        const uint64_t state = pn_delivery_remote_state(delivery);
        const bool hadNoSubscriber = state == PN_RELEASED && m_product.releasesWithoutSubscribers
            && sender.kind == broker::DestinationKind::Topic;
        if (state == PN_ACCEPTED || hadNoSubscriber)
            return SendOutcome{Kind::Accepted};

        if (state == PN_REJECTED) {
            pn_condition_t *condition = pn_disposition_condition(pn_delivery_remote(delivery));
            const Error error = refusal(u"The broker rejected the message"_s, condition);
            const bool isTemporary = pn_condition_is_set(condition) ? error.code == ErrorCode::Io
                                                                    : m_product.rejectsWhenFull;
            if (isTemporary)
                return SendOutcome{Kind::Released, error.message};
            return SendOutcome{Kind::Rejected, error.message, pn_condition_get_name(condition)};
        }

        if (state == PN_RELEASED || state == PN_MODIFIED)
            return SendOutcome{Kind::Released, u"The broker did not take the message."_s};
        if (pn_delivery_settled(delivery))
            return SendOutcome{Kind::Unknown, u"The broker gave the message no outcome."_s};
        return std::nullopt;
    }

    void awaitCredit(Lock &lock, Batch &batch, const std::stop_token &stop)
    {
        const auto &sender = m_links.at(batch.messages[batch.next].sender);
        const auto canContinue = [&] { return m_failure || pn_link_credit(sender.link) > 0; };
        if (!sender.creditTimeout) {
            m_changed.wait(lock, stop, canContinue);
        } else if (!m_changed.wait_for(lock, stop, *sender.creditTimeout, canContinue)
                   && !stop.stop_requested()) {
            batch.outcomes[batch.next++] = {
                SendOutcome::Kind::Released,
                u"The broker takes no messages for this destination, which may be paused or full."_s};
            batch.isRefused = true;
        }
    }

    // Collects outcomes and uses the available credit. Returns whether the batch is finished.
    bool advance(Batch &batch, const std::stop_token &stop)
    {
        std::erase_if(batch.inFlight, [&](const std::pair<size_t, pn_delivery_t *> &sent) {
            const auto outcome = outcomeOf(sent.second,
                                           m_links.at(batch.messages[sent.first].sender));
            if (!outcome)
                return false;
            batch.outcomes[sent.first] = *outcome;
            batch.isRefused |= outcome->kind != SendOutcome::Kind::Accepted;
            pn_delivery_settle(sent.second);
            return true;
        });

        const auto hasMore = [&] { return !batch.isRefused && batch.next < batch.messages.size(); };
        while (hasMore() && !m_failure && !stop.stop_requested()) {
            const OpenLink &sender = m_links.at(batch.messages[batch.next].sender);
            if (sender.sendsSingly && !batch.inFlight.empty())
                break;
            pn_link_t *link = sender.link;
            QByteArray encoded = batch.messages[batch.next].encoded;
            if (m_product.needsTextAsData) {
                // The broker refuses a malformed message itself.
                if (const Result<QByteArray> converted = withTextAsData(encoded))
                    encoded = *converted;
            }
            const quint64 limit = pn_link_remote_max_message_size(link);
            if (limit > 0 && quint64(encoded.size()) > limit) {
                batch.outcomes[batch.next++] = {
                    SendOutcome::Kind::Rejected,
                    u"The message exceeds the broker's limit of %1 bytes."_s.arg(limit),
                    "amqp:link:message-size-exceeded"};
                batch.isRefused = true;
                break;
            }
            if (pn_link_credit(link) <= 0)
                break;
            const QByteArray tag = QByteArray::number(++m_lastId);
            batch.inFlight.emplace_back(batch.next++, pn_delivery(link, protonBytes(tag)));
            pn_link_send(link, encoded.constData(), size_t(encoded.size()));
            pn_link_advance(link);
        }
        return !hasMore() && batch.inFlight.empty();
    }

    void run(const std::stop_token &stop)
    {
        const ThreadName name(u"AMQP client"_s);
        Lock lock(m_mutex);
        while (!stop.stop_requested()) {
            bool hasNews = false;
            while (pn_event_t *event = m_transport.nextEvent()) {
                handle(event);
                hasNews = true;
            }
            if (m_failure)
                break;
            const auto now = Transport::Clock::now();
            const auto nextTick = m_transport.tick(now).value_or(now + 1h);
            m_transport.write();
            const auto wait = m_transport.hasWork()
                ? 0ms
                : std::max(std::chrono::ceil<std::chrono::milliseconds>(nextTick - now), 0ms);
            std::array<pollfd, 2> polled = {
                {{m_transport.descriptor(), m_transport.wantedEvents(), 0},
                 {m_wake.descriptor(), POLLIN, 0}}};
            lock.unlock();
            if (hasNews)
                m_changed.notify_all();
            ::poll(polled.data(), polled.size(), int(wait.count()));
            lock.lock();
            if (m_wake.isRaised())
                m_wake.reset();
            m_transport.read();
        }

        // The broker should not wait for this client until its owner replaces it.
        ::shutdown(m_transport.descriptor(), SHUT_RDWR);
        m_changed.notify_all();
    }

    void handle(pn_event_t *event)
    {
        switch (pn_event_type(event)) {
        case PN_DELIVERY: readDeliveries(pn_event_link(event)); break;
        case PN_LINK_REMOTE_CLOSE:
        case PN_LINK_REMOTE_DETACH: {
            pn_link_t *link = pn_event_link(event);
            const auto isIt = [link](const auto &entry) { return entry.second.link == link; };
            if (std::ranges::any_of(m_links, isIt))
                lose(u"The broker closed the link"_s, pn_link_remote_condition(link));
            break;
        }
        case PN_SESSION_REMOTE_CLOSE:
            if (pn_event_session(event) == m_session
                && pn_session_state(m_session) & PN_LOCAL_ACTIVE)
                lose(u"The broker ended the session"_s, pn_session_remote_condition(m_session));
            break;
        case PN_CONNECTION_REMOTE_CLOSE:
            lose(u"The broker closed the connection"_s,
                 pn_connection_remote_condition(m_transport.connection()));
            break;
        case PN_TRANSPORT_ERROR:
        case PN_TRANSPORT_CLOSED:
            lose(u"The connection to the broker failed"_s,
                 pn_transport_condition(m_transport.transport()));
            break;
        default: break;
        }
    }

    // Only a connection that was never established counts as refused.
    void lose(const QString &what, pn_condition_t *condition)
    {
        Error error = refusal(what, condition);
        if (!m_links.empty())
            error.code = ErrorCode::Io;
        fail(error);
    }

    void readDeliveries(pn_link_t *link)
    {
        const auto found = m_inboxes.find(link);
        if (found == m_inboxes.end())
            return;

        Inbox &inbox = found->second;
        while (pn_delivery_t *delivery = pn_link_current(link)) {
            if (pn_delivery_aborted(delivery)) {
                inbox.partial.clear();
                inbox.partialSize = 0;
                pn_delivery_settle(delivery);
                pn_link_flow(link, 1);
                continue;
            }
            const qsizetype offset = inbox.partial.size();
            const size_t count = pn_delivery_pending(delivery);
            inbox.partialSize += qint64(count);
            inbox.partial.resize(offset + qsizetype(count));
            pn_link_recv(link, inbox.partial.data() + offset, count);
            if (inbox.partialSize > m_maxMessageBytes)
                inbox.partial.clear();
            if (pn_delivery_partial(delivery))
                return;
            pn_link_advance(link);
            // RabbitMQ 3 does not subtract the messages that are under way from new credit.
            if (++inbox.unsettled > 2 * inbox.prefetch)
                return fail({ErrorCode::Io, u"The broker sent more messages than requested."_s});
            m_unsettled[++m_lastId] = delivery;
            inbox.messages.push_back(
                {m_lastId, std::exchange(inbox.partial, {}), std::exchange(inbox.partialSize, 0)});
        }
    }

    const std::chrono::milliseconds m_timeout;
    const qint64 m_maxMessageBytes;
    mutable std::mutex m_mutex;
    std::condition_variable_any m_changed;
    StopSignal m_wake;
    Transport m_transport;
    BrokerProduct m_product;
    pn_session_t *m_session = nullptr;
    std::optional<Error> m_failure;
    qint64 m_lastId = 0;
    std::map<LinkId, OpenLink> m_links;
    std::map<pn_link_t *, Inbox> m_inboxes;
    std::map<qint64, pn_delivery_t *> m_unsettled;
    std::jthread m_thread; // Last, so that it ends first.
};

Result<std::unique_ptr<Client>> openClient(const ClientOptions &options, Result<Socket> socket,
                                           const SharedTls &tls, const QString &host,
                                           const std::stop_token &stop)
{
    if (!socket)
        return socket.error();
    auto client = std::make_unique<ProtonClient>(options, std::move(*socket), tls, host);
    RETURN_IF_ERROR(client->open(stop));
    return std::unique_ptr<Client>(std::move(client));
}

Result<std::unique_ptr<Client>> connectToAnyNode(const ClientOptions &options,
                                                 const std::vector<SocketAddress> &nodes,
                                                 const SharedTls &tls, const std::stop_token &stop)
{
    StopSignal signal;
    const std::stop_callback wake(stop, [&signal] { signal.raise(); });
    ErrorCode code = ErrorCode::Invalid; // It is a refusal only if all nodes refuse.
    QStringList reasons;
    for (const SocketAddress &node : nodes) {
        Result<Socket> socket = Socket::connectTo(options.gate, node.host, node.port, {}, 0,
                                                  options.timeout, signal);
        const bool namesNode = !socket || nodes.size() > 1;
        auto client = openClient(options, std::move(socket), tls, node.host, stop);
        if (client || client.error().code == ErrorCode::Stopped)
            return client;

        const Error &error = client.error();
        if (error.code != ErrorCode::Invalid)
            code = error.code;
        reasons << (namesNode ? u"Could not connect to %1: %2"_s.arg(node.text(), error.message)
                              : error.message);
    }
    return Error{code, reasons.join("; "_L1)};
}

} // namespace

Result<std::unique_ptr<Client>> Client::connect(const ClientOptions &options,
                                                const std::stop_token &stop)
{
    if (options.url.isEmpty()) {
        if (!options.connectLocally)
            return Error{ErrorCode::Io, u"The embedded broker is not available here."_s};
        return openClient(options, options.connectLocally(), {}, {}, stop);
    }
    ASSIGN_OR_RETURN(const BrokerList list, BrokerList::parse(options.url));
    if (!list.options.isEmpty())
        return Error{ErrorCode::Invalid, u"The broker URL has an option that is not supported."_s};
    if (options.tls && !list.usesTls) {
        return Error{ErrorCode::Invalid,
                     u"TLS is enabled, but the URL does not start with amqps://"_s};
    }
    const Result<SharedTls> tls = list.usesTls && !options.tls
        ? TlsContext::create({}, TlsRole::Client)
        : options.tls;
    if (!tls)
        return tls.error();
    return connectToAnyNode(options, list.nodes, *tls, stop);
}

} // namespace millrace::amqp
