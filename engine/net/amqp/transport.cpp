// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/net/amqp/transport.h"

#include <proton/connection.h>
#include <proton/transport.h>

#include <poll.h>
#include <sys/socket.h>

#include <cerrno>
#include <cstring>
#include <system_error>

namespace millrace::amqp {

namespace {

// Holds a whole TLS record, so that OpenSSL keeps no input that polling would miss.
constexpr qsizetype readBufferBytes = 64 << 10;

bool wouldBlock()
{
    return errno == EAGAIN || errno == EINTR;
}

QString lastSystemError()
{
    return QString::fromStdString(std::generic_category().message(errno));
}

} // namespace

Transport::Transport(Socket socket, Role role, const SharedTls &tls, const QString &peerHost)
    : m_socket(std::move(socket)), m_tlsContext(tls), m_buffer(readBufferBytes, Qt::Uninitialized),
      m_readEvents(POLLIN), m_writeEvents(POLLOUT)
{
    if (pn_connection_driver_init(&m_driver, nullptr, nullptr) != 0)
        throw std::bad_alloc();
    if (role == Role::Server) {
        pn_transport_set_server(m_driver.transport);
        m_drains.emplace();
    }
    if (tls) {
        m_tls = std::make_unique<TlsSession>(*tls, descriptor(), peerHost);
        m_handshakeEvents = role == Role::Server ? POLLIN : POLLOUT;
    }
}

Transport::~Transport()
{
    if (m_tls)
        m_tls->close();
    pn_connection_driver_destroy(&m_driver);
}

pn_event_t *Transport::nextEvent()
{
    return pn_connection_driver_next_event(&m_driver);
}

short Transport::wantedEvents()
{
    if (m_handshakeEvents != 0)
        return m_handshakeEvents;
    const bool reads = pn_connection_driver_read_buffer(&m_driver).size > 0;
    const bool writes = pn_connection_driver_write_buffer(&m_driver).size > 0
        || (!m_ownOutput.isEmpty() && !pn_connection_driver_write_closed(&m_driver));
    return short((reads ? m_readEvents : 0) | (writes ? m_writeEvents : 0));
}

bool Transport::hasWork()
{
    return pn_connection_driver_has_event(&m_driver)
        || (hasInput() && pn_connection_driver_read_buffer(&m_driver).size > 0);
}

void Transport::read()
{
    if (pn_connection_driver_read_closed(&m_driver) || !finishHandshake())
        return;
    if (!hasInput())
        receive();
    while (!m_checked.isEmpty() || takeFrame()) {
        const pn_rwbytes_t space = pn_connection_driver_read_buffer(&m_driver);
        const size_t count = std::min(space.size, size_t(m_checked.size()));
        if (count == 0)
            return;
        std::memcpy(space.start, m_checked.data(), count);
        m_checked = m_checked.sliced(qsizetype(count));
        pn_connection_driver_read_done(&m_driver, count);
    }
}

bool Transport::takeFrame()
{
    if (m_unread.isEmpty() || pn_connection_driver_read_closed(&m_driver))
        return false;
    const Result<QByteArrayView> frame = m_filter.next(
        m_unread, pn_transport_get_max_frame(m_driver.transport));
    if (!frame) {
        // Closing only the input lets Proton tell the peer why.
        pn_connection_driver_errorf(&m_driver, "amqp:connection:framing-error", "%s",
                                    qUtf8Printable(frame.error().message));
        pn_connection_driver_read_close(&m_driver);
        return false;
    }
    m_checked = *frame;
    if (m_drains && !m_checked.isEmpty())
        m_drains->noteReceived(m_checked);
    return !m_checked.isEmpty();
}

void Transport::write()
{
    if (pn_connection_driver_write_closed(&m_driver) || !finishHandshake())
        return;
    while (writeOwnOutput()) {
        const pn_bytes_t pending = pn_connection_driver_write_buffer(&m_driver);
        if (pending.size == 0) {
            if (m_drains && !pn_connection_driver_write_closed(&m_driver))
                m_ownOutput = m_drains->takeAnswers();
            writeOwnOutput();
            return;
        }
        const qsizetype count = send(QByteArrayView(pending.start, qsizetype(pending.size)));
        if (count == 0)
            return;
        if (m_drains)
            m_drains->noteSent(QByteArrayView(pending.start, count));
        pn_connection_driver_write_done(&m_driver, size_t(count));
    }
}

bool Transport::writeOwnOutput()
{
    while (!m_ownOutput.isEmpty()) {
        const qsizetype count = send(m_ownOutput);
        if (count == 0)
            return false;
        m_ownOutput.remove(0, count);
    }
    return true;
}

std::optional<Transport::Clock::time_point> Transport::tick(Clock::time_point now)
{
    using std::chrono::milliseconds;
    const int64_t next = pn_transport_tick(
        m_driver.transport, duration_cast<milliseconds>(now.time_since_epoch()).count());
    if (next == 0)
        return std::nullopt;
    return Clock::time_point(milliseconds(next));
}

void Transport::abort(const char *condition, const QString &description)
{
    if (!pn_condition_is_set(pn_transport_condition(m_driver.transport)))
        pn_connection_driver_errorf(&m_driver, condition, "%s", qUtf8Printable(description));
    pn_connection_driver_close(&m_driver);
}

bool Transport::isFinished()
{
    return pn_connection_driver_finished(&m_driver);
}

bool Transport::finishHandshake()
{
    // Until the first event has bound the two, Proton would not report a failure.
    if (!pn_connection_transport(m_driver.connection))
        return false;
    if (m_handshakeEvents == 0)
        return true;
    const TlsSession::Step step = m_tls->handshake();
    if (step == TlsSession::Step::Done)
        m_handshakeEvents = 0;
    else if (step == TlsSession::Step::WantsRead)
        m_handshakeEvents = POLLIN;
    else if (step == TlsSession::Step::WantsWrite)
        m_handshakeEvents = POLLOUT;
    else
        failSocket(m_tls->errorText());
    return m_handshakeEvents == 0;
}

void Transport::receive()
{
    if (m_tls) {
        const TlsSession::Step step = m_tls->read(m_buffer, m_unread);
        m_readEvents = step == TlsSession::Step::WantsWrite ? POLLOUT : POLLIN;
        if (step == TlsSession::Step::Closed)
            pn_connection_driver_read_close(&m_driver);
        else if (step == TlsSession::Step::Failed)
            failSocket(m_tls->errorText());
        return;
    }
    const ssize_t count = ::recv(descriptor(), m_buffer.data(), size_t(m_buffer.size()), 0);
    if (count > 0)
        m_unread = QByteArrayView(m_buffer.constData(), count);
    else if (count == 0)
        pn_connection_driver_read_close(&m_driver);
    else if (!wouldBlock())
        failSocket(lastSystemError());
}

qsizetype Transport::send(QByteArrayView bytes)
{
    if (m_tls) {
        QByteArrayView rest = bytes;
        const TlsSession::Step step = m_tls->write(rest);
        m_writeEvents = step == TlsSession::Step::WantsRead ? POLLIN : POLLOUT;
        if (step == TlsSession::Step::Closed || step == TlsSession::Step::Failed)
            failSocket(m_tls->errorText());
        return bytes.size() - rest.size();
    }
    const ssize_t count = ::send(descriptor(), bytes.data(), size_t(bytes.size()), MSG_NOSIGNAL);
    if (count < 0 && !wouldBlock())
        failSocket(lastSystemError());
    return std::max<qsizetype>(count, 0);
}

void Transport::failSocket(const QString &reason)
{
    abort("proton:io", reason);
}

QString conditionText(pn_condition_t *condition)
{
    if (!condition || !pn_condition_is_set(condition))
        return {};
    const QString name = QString::fromUtf8(pn_condition_get_name(condition));
    const QString description = QString::fromUtf8(pn_condition_get_description(condition));
    return description.isEmpty() ? name : QStringLiteral("%1 (%2)").arg(description, name);
}

} // namespace millrace::amqp
