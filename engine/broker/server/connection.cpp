// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/broker/server/connection.h"

#include "engine/base/literals.h"
#include "engine/base/log.h"
#include "engine/broker/server/consumer_endpoint.h"
#include "engine/broker/server/coordinator.h"
#include "engine/broker/server/producer_endpoint.h"

#include <proton/connection.h>
#include <proton/event.h>
#include <proton/session.h>
#include <proton/transport.h>

#include <poll.h>

namespace millrace::broker::wire {

namespace {

constexpr quint32 maxFrameBytes = 64 << 10;
constexpr int maxSessions = 256;
constexpr size_t maxLinks = 1024;
constexpr std::chrono::milliseconds idleTimeout = std::chrono::seconds(60);
constexpr std::chrono::seconds openTimeout{30};
constexpr std::chrono::seconds openTimeoutAtLimit{3};
constexpr std::chrono::seconds closeTimeout{5};
// Proton holds kilobytes for each session, link and delivery until the answer has been written.
constexpr int maxUnansweredFrames = 4096;
// Proton can keep the unsent deliveries of a detached link until the session ends.
constexpr int maxAbandonedDeliveries = 4096;
// Lets other connections take turns with one that receives a large backlog.
constexpr int maxWritesPerTurn = 16;

} // namespace

Connection::Connection(Broker &broker, Socket socket, Options options)
    : m_address(options.address),
      m_transport(std::move(socket), amqp::Transport::Role::Server, options.tls),
      m_sasl(m_transport.transport(), std::move(options.checkPassword)), m_state{broker},
      m_deadline(Clock::now() + openTimeout)
{
    pn_transport_t *transport = m_transport.transport();
    pn_transport_set_max_frame(transport, maxFrameBytes);
    pn_transport_set_channel_max(transport, maxSessions - 1);
    if (!m_address.isEmpty())
        pn_transport_set_idle_timeout(transport, pn_millis_t(idleTimeout.count()));
    pn_connection_set_container(m_transport.connection(), "millrace");
    handleEvents(); // Binds the transport to the connection, which must precede any input.
}

Connection::~Connection()
{
    leaveBroker(Broker::Departure::Closed);
}

short Connection::wantedEvents()
{
    const short events = m_transport.wantedEvents();
    return mayRead() ? events : short(events & ~POLLIN);
}

bool Connection::mayRead() const
{
    return !m_sasl.isChecking() && m_unansweredFrames < maxUnansweredFrames;
}

void Connection::handleReadiness(short events)
{
    m_state.needsService = true;
    const bool isBroken = events & (POLLERR | POLLHUP);
    if (mayRead() && (m_transport.wantedEvents() != 0 || !isBroken))
        m_transport.read();
    else if (isBroken)
        m_transport.abort("amqp:connection:forced", u"the client has gone"_s);
}

void Connection::service()
{
    m_state.needsService = false;
    handleEvents();
    serviceLinks();
    writeOutput();
    handleEvents();
}

void Connection::tick(Clock::time_point now)
{
    m_state.needsService = true;
    if (m_deadline && now >= *m_deadline)
        m_transport.abort("amqp:resource-limit-exceeded", u"the handshake took too long"_s);
    else
        m_transport.tick(now);
}

bool Connection::isReplaceable(Clock::time_point now) const
{
    return m_state.id == 0 && !m_isClosing && !m_sasl.isChecking()
        && now >= *m_deadline - openTimeout + openTimeoutAtLimit;
}

void Connection::finishLogin(SaslServer::Verdict verdict)
{
    if (verdict == SaslServer::Verdict::Refused)
        Log::warning("broker", u"A client's login was refused."_s, {{"address", m_address}});
    m_sasl.finish(verdict);
    m_state.needsService = true;
}

void Connection::close(const Condition &condition, Broker::Departure departure)
{
    if (m_isClosing)
        return;
    const bool isOpen = m_state.id != 0;
    leaveBroker(departure);
    if (isOpen) {
        setCondition(pn_connection_condition(m_transport.connection()), condition);
        pn_connection_close(m_transport.connection());
    } else {
        m_transport.abort(condition.name, condition.description);
    }
}

void Connection::handleEvents()
{
    while (pn_event_t *event = m_transport.nextEvent())
        handle(event);
}

void Connection::handle(pn_event_t *event)
{
    switch (pn_event_type(event)) {
    case PN_TRANSPORT_ERROR:
        if (m_state.id != 0) {
            // The description can quote what the client has sent.
            Log::info("broker", u"A client's connection has failed."_s,
                      {{"address", m_address},
                       Log::confidential(
                           "reason",
                           amqp::conditionText(pn_transport_condition(m_transport.transport())))});
        }
        [[fallthrough]];
    case PN_TRANSPORT_CLOSED: leaveBroker(Broker::Departure::Lost); break;
    case PN_TRANSPORT_TAIL_CLOSED: // Proton stops reading at some bad frames, without an error.
        close({"amqp:decode-error", u"a frame could not be decoded"_s}, Broker::Departure::Lost);
        break;
    case PN_CONNECTION_REMOTE_CLOSE:
        leaveBroker(Broker::Departure::Closed);
        pn_connection_close(m_transport.connection());
        break;
    case PN_CONNECTION_REMOTE_OPEN:
        if (!m_isClosing && m_state.id == 0)
            open();
        break;
    case PN_SESSION_REMOTE_OPEN:
    case PN_SESSION_REMOTE_CLOSE:
    case PN_LINK_REMOTE_OPEN:
    case PN_LINK_REMOTE_DETACH:
    case PN_LINK_REMOTE_CLOSE:
    case PN_DELIVERY:
        ++m_unansweredFrames;
        if (m_state.id != 0)
            handleClientEvent(event);
        else
            close({"amqp:illegal-state", u"the connection is not open"_s}, Broker::Departure::Lost);
        break;
    default: break;
    }
}

void Connection::handleClientEvent(pn_event_t *event)
{
    const pn_event_type_t type = pn_event_type(event);
    if (type == PN_SESSION_REMOTE_OPEN) {
        beginSession(pn_event_session(event));
    } else if (type == PN_SESSION_REMOTE_CLOSE) {
        endSession(pn_event_session(event));
    } else if (type == PN_LINK_REMOTE_OPEN) {
        attach(pn_event_link(event));
    } else if (const auto found = m_endpoints.find(pn_event_link(event));
               found != m_endpoints.end()) {
        if (type == PN_DELIVERY) {
            found->second->handleDelivery(pn_event_delivery(event));
        } else {
            found->second->handleDetach(type == PN_LINK_REMOTE_CLOSE ? Endpoint::Ending::Closed
                                                                     : Endpoint::Ending::Detached);
        }
    }
}

void Connection::open()
{
    if (!m_sasl.admitsClient()) {
        close({"amqp:unauthorized-access", u"a login is required"_s}, Broker::Departure::Lost);
        return;
    }
    pn_connection_t *connection = m_transport.connection();
    m_deadline.reset();
    m_state.id = m_state.broker.connect(
        {.clientId = QString::fromUtf8(pn_connection_remote_container(connection)),
         .address = m_address,
         .user = m_sasl.user()});
    setSymbols(pn_connection_offered_capabilities(connection),
               {u"ANONYMOUS-RELAY"_s, u"SHARED-SUBS"_s});
    setEncodedField(
        pn_connection_properties(connection),
        amqp::encodeMap({amqp::encodeSymbol("product"), amqp::encodeString("Millrace")}));
    pn_connection_open(connection);
}

void Connection::beginSession(pn_session_t *session)
{
    if (!(pn_session_state(session) & PN_LOCAL_UNINIT)) {
        close({"amqp:illegal-state", u"the session has already begun"_s}, Broker::Departure::Lost);
    } else if (++m_sessions > maxSessions) {
        close({"amqp:resource-limit-exceeded",
               u"a connection can have at most %1 sessions"_s.arg(maxSessions)},
              Broker::Departure::Lost);
    } else {
        pn_session_open(session);
    }
}

void Connection::endSession(pn_session_t *session)
{
    std::erase_if(m_endpoints, [session](const auto &entry) {
        if (pn_link_session(entry.first) != session)
            return false;
        entry.second->handleSessionEnd();
        return true;
    });
    ++m_endingSessions;
    pn_session_close(session);
    pn_session_free(session);
}

void Connection::attach(pn_link_t *link)
{
    if (m_endpoints.size() >= maxLinks) {
        close({"amqp:resource-limit-exceeded",
               u"a connection can have at most %1 links"_s.arg(maxLinks)},
              Broker::Departure::Lost);
        return;
    }
    std::shared_ptr<Endpoint> endpoint;
    if (pn_link_is_sender(link))
        endpoint = std::make_shared<ConsumerEndpoint>(link, m_state);
    else if (pn_terminus_get_type(pn_link_remote_target(link)) == PN_COORDINATOR)
        endpoint = std::make_shared<Coordinator>(link, m_state);
    else
        endpoint = std::make_shared<ProducerEndpoint>(link, m_state);
    if (m_endpoints.emplace(link, endpoint).second)
        endpoint->attach();
}

void Connection::serviceLinks()
{
    std::erase_if(m_endpoints, [this](const auto &entry) {
        entry.second->service();
        if (!entry.second->isFinished())
            return false;
        if (pn_link_is_sender(entry.first))
            m_abandonedDeliveries += pn_link_queued(entry.first);
        pn_link_free(entry.first);
        return true;
    });
    if (m_abandonedDeliveries > maxAbandonedDeliveries) {
        close({"amqp:resource-limit-exceeded", u"too many links were left with unread messages"_s},
              Broker::Departure::Lost);
    }
}

void Connection::writeOutput()
{
    for (int writes = 0; writes < maxWritesPerTurn; ++writes) {
        const bool wasBlocked = m_isOutputBlocked;
        bool hasProduced = false;
        if (!wasBlocked) {
            for (const auto &[link, endpoint] : m_endpoints)
                hasProduced |= endpoint->produceOutput();
        }
        // The links may have space for more messages now.
        m_state.needsService |= hasProduced;
        m_transport.write();
        m_isOutputBlocked = pn_transport_pending(m_transport.transport()) > 0;
        if (m_isOutputBlocked)
            return;
        m_sessions -= std::exchange(m_endingSessions, 0);
        if (!m_isClosing)
            m_unansweredFrames = 0;
        if (!hasProduced && !wasBlocked)
            return;
    }
}

void Connection::leaveBroker(Broker::Departure departure)
{
    if (std::exchange(m_isClosing, true))
        return;
    if (m_state.id != 0)
        m_state.broker.disconnect(std::exchange(m_state.id, 0), departure);
    m_endpoints.clear();
    m_deadline = Clock::now() + closeTimeout;
    m_state.needsService = true;
}

} // namespace millrace::broker::wire
