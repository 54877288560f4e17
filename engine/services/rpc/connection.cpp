// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/services/rpc/connection.h"

#include "engine/base/log.h"
#include "engine/base/stoppable_sleep.h"
#include "engine/base/thread_name.h"
#include "engine/services/rpc/scalar_codecs.h"

#include <QDeadlineTimer>
#include <QJsonDocument>

#include <poll.h>
#include <sys/eventfd.h>
#include <sys/socket.h>
#include <unistd.h>

namespace millrace::rpc {

namespace {

constexpr qint64 openId = 1;
constexpr qint64 subscribeId = 2;
constexpr std::chrono::seconds silenceBeforePing{5};
constexpr std::chrono::seconds silenceBeforeWarning{20};
constexpr std::chrono::seconds silenceBeforeClosing{45};
// A future does not report its cancellation to a thread without an event loop.
constexpr int cancellationPollMs = 50;

// ssh exits with 255 for an outage too. It does not translate these messages.
bool isRefusedLogin(const QString &sshErrors)
{
    return sshErrors.contains(u"Permission denied (")
        || sshErrors.contains(u"Too many authentication failures")
        || sshErrors.contains(u"Host key verification failed");
}

} // namespace

Connection::Connection() : m_wakeUp(::eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK)), m_lastId(subscribeId)
{}

Connection::~Connection()
{
    stop();
    ::close(m_wakeUp);
}

void Connection::start(Dialer dialer, Events events, std::chrono::milliseconds retryInterval,
                       Subscription subscription, const QStringList &channelNames)
{
    m_subscription = subscription;
    m_channelNames = channelNames;
    m_dialer = std::move(dialer);
    m_events = std::move(events);
    m_thread = std::jthread(
        [this, retryInterval](const std::stop_token &stop) { run(stop, retryInterval); });
}

void Connection::stop()
{
    m_thread = {};
}

void Connection::retry()
{
    const std::lock_guard lock(m_mutex);
    m_mayRetry = true;
    m_retryRequested.notify_all();
}

void Connection::wake() const
{
    ::eventfd_write(m_wakeUp, 1);
}

void Connection::call(const QString &method, const QJsonArray &params, Receiver receiver)
{
    std::unique_lock lock(m_mutex);
    const qint64 id = ++m_lastId;
    const QByteArray line = requestLine(id, method, params);
    if (!m_isOpen || line.size() > maxMessageSize) {
        const Error error = m_isOpen
            ? Error{ErrorCode::Exhausted, u"The request is too large to be sent to an engine"_s}
            : Error{ErrorCode::Io, u"The engine is not connected, so nothing was sent to it"_s};
        lock.unlock();
        return receiver.finish(error);
    }
    m_output.push_back(line);
    m_receivers.emplace(id, std::move(receiver));
    wake();
}

void Connection::notify(const QString &method, const QJsonArray &params)
{
    const std::lock_guard lock(m_mutex);
    if (!m_isOpen)
        return;
    m_output.push_back(requestLine(QJsonValue::Undefined, method, params));
    wake();
}

void Connection::run(const std::stop_token &stop, std::chrono::milliseconds retryInterval)
{
    const ThreadName name(u"Engine Connection Thread"_s);
    const std::stop_callback onStop(stop, [this] { wake(); });
    for (int factor = 1; !stop.stop_requested(); factor = std::min(2 * factor, 8)) {
        const auto transport = m_dialer();
        Error error = transport ? runSession((*transport)->descriptor(), stop) : transport.error();
        if (m_isOpen)
            factor = 1;
        const QString reason = transport ? (*transport)->finish() : QString();
        if (!reason.isEmpty())
            error.message += u": "_s + reason;
        const bool isRefused = !m_isOpen && isRefusedLogin(reason);
        endSession(error.code);
        if (stop.stop_requested())
            return;
        if (!isRefused) {
            m_events.closed(error, Retry::Automatic);
            sleepUnlessStopped(factor * retryInterval, stop);
            continue;
        }
        std::unique_lock lock(m_mutex);
        m_mayRetry = false;
        lock.unlock();
        m_events.closed(error, Retry::OnRequest);
        lock.lock();
        m_retryRequested.wait(lock, stop, [this] { return m_mayRetry; });
    }
}

// Returns why the session has ended.
Error Connection::runSession(int socket, const std::stop_token &stop)
{
    {
        const std::lock_guard lock(m_mutex);
        m_output = {requestLine(openId, u"session.open"_s, QJsonArray{protocolVersion}),
                    requestLine(subscribeId,
                                m_subscription == Subscription::Status
                                    ? u"session.subscribeStatus"_s
                                    : u"session.subscribe"_s,
                                QJsonArray::fromStringList(m_channelNames))};
    }
    LineBuffer input;
    QByteArray buffer(256 << 10, Qt::Uninitialized);
    QDeadlineTimer ping(silenceBeforePing);
    QDeadlineTimer warning(silenceBeforeWarning);
    QDeadlineTimer giveUp(silenceBeforeClosing);
    while (!stop.stop_requested()) {
        passOnCancellations();
        const bool isBlocked = !writePending(socket);
        const bool isWaiting = [this] {
            const std::lock_guard lock(m_mutex);
            return !m_isOpen || !m_receivers.empty();
        }();
        pollfd waits[] = {{socket, short(isBlocked ? POLLIN | POLLOUT : POLLIN), 0},
                          {m_wakeUp, POLLIN, 0}};
        ::poll(waits, 2, isWaiting ? cancellationPollMs : 1000);
        eventfd_t ignored = 0;
        ::eventfd_read(m_wakeUp, &ignored);

        const ssize_t size = ::recv(socket, buffer.data(), size_t(buffer.size()), MSG_DONTWAIT);
        if (size == 0 || (size < 0 && errno != EAGAIN && errno != EINTR))
            return {ErrorCode::Io, u"The connection was closed"_s};
        if (size > 0 || (waits[0].revents & POLLOUT)) {
            ping.setRemainingTime(silenceBeforePing);
            warning.setRemainingTime(silenceBeforeWarning);
            giveUp.setRemainingTime(silenceBeforeClosing);
        }
        if (giveUp.hasExpired())
            return {ErrorCode::Timeout, u"The engine does not respond"_s};
        if (warning.hasExpired()) {
            warning = QDeadlineTimer::Forever;
            Log::warning("app", u"Waiting for the engine, which does not respond"_s);
        }
        if (ping.hasExpired()) {
            ping = QDeadlineTimer::Forever;
            call(u"state.refresh"_s, {}, {[](const Result<QJsonValue> &) {}});
        }
        if (size < 0)
            continue;
        if (!input.append({buffer.constData(), size}))
            return {ErrorCode::Exhausted, u"The engine sent a message that is too large"_s};
        while (const std::optional<QByteArray> line = input.take())
            RETURN_IF_ERROR(handle(*line));
    }
    return {ErrorCode::Stopped, {}};
}

// Returns false if there is more to write. Reading finds out about errors.
bool Connection::writePending(int socket)
{
    const std::lock_guard lock(m_mutex);
    while (!m_output.empty()) {
        QByteArray &line = m_output.front();
        const ssize_t size = ::send(socket, line.constData(), size_t(line.size()),
                                    MSG_DONTWAIT | MSG_NOSIGNAL);
        if (size < 0)
            return errno != EAGAIN && errno != EINTR;
        if (line.remove(0, size).isEmpty())
            m_output.pop_front();
    }
    return true;
}

void Connection::passOnCancellations()
{
    const std::lock_guard lock(m_mutex);
    for (auto &[id, receiver] : m_receivers) {
        if (receiver.isCanceled && receiver.isCanceled()) {
            receiver.isCanceled = {};
            m_output.push_back(
                requestLine(QJsonValue::Undefined, u"call.cancel"_s, QJsonArray{id}));
        }
    }
}

Result<void> Connection::handle(const QByteArray &line)
{
    const QJsonObject message = QJsonDocument::fromJson(line).object();
    if (message.isEmpty()) {
        // Before the session, this is what a login script has printed.
        return m_isOpen ? Error{ErrorCode::Io, u"The engine sent a malformed message"_s}
                        : Result<void>();
    }
    if (const QJsonValue method = message.value("method"_L1); method.isString())
        return handleNotification(method.toString(), message.value("params"_L1));
    const qint64 id = message.value("id"_L1).toInteger();
    const Result<QJsonValue> outcome = outcomeOf(message);
    if (!m_isOpen)
        return finishOpening(id, outcome);

    std::unique_lock lock(m_mutex);
    const auto receiver = m_receivers.extract(id);
    lock.unlock();
    if (!receiver) // The engine could not read a request, so its call would never end.
        return outcome ? Error{ErrorCode::Io, u"The engine sent an unexpected response"_s}
                       : outcome.error();
    if (message["error"_L1]["code"_L1].toInt() != int(Fault::Canceled))
        receiver.mapped().finish(outcome);
    return {};
}

Result<void> Connection::finishOpening(qint64 id, const Result<QJsonValue> &outcome)
{
    if (!outcome)
        return outcome.error();
    if (id != subscribeId)
        return {};
    const References none;
    Conversion conversion{none};
    EngineInfo info;
    if (!Codec<EngineInfo>::decode(*outcome, info, conversion))
        return conversion.error();
    RETURN_IF_ERROR(m_events.accept(info));
    {
        const std::lock_guard lock(m_mutex);
        m_isOpen = true;
    }
    m_events.opened();
    return {};
}

Result<void> Connection::handleNotification(const QString &method, const QJsonValue &params)
{
    const References none;
    Conversion conversion{none};
    if (method == u"state.changed") {
        StateUpdate update;
        return decodeAll(params, conversion, update) ? m_events.updated(std::move(update))
                                                     : Result<void>(conversion.error());
    }
    qint64 id = 0;
    int value = 0;
    int maximum = 0;
    if (method != u"call.progress" || !decodeAll(params, conversion, id, value, maximum))
        return Error{ErrorCode::Io, u"The engine sent an unknown notification"_s};
    const std::lock_guard lock(m_mutex);
    if (const auto found = m_receivers.find(id);
        found != m_receivers.end() && found->second.progress)
        found->second.progress(value, maximum);
    return {};
}

void Connection::endSession(ErrorCode cause)
{
    std::unique_lock lock(m_mutex);
    m_isOpen = false;
    m_output.clear();
    const std::map<qint64, Receiver> unanswered = std::exchange(m_receivers, {});
    lock.unlock();
    const QString reason = cause == ErrorCode::Timeout
        ? u"The engine has not responded for %1 seconds."_s.arg(silenceBeforeClosing.count())
        : u"The connection to the engine was lost."_s;
    const Error error{
        ErrorCode::Io,
        u"%1 The engine may or may not have carried out the request. Check that before you repeat it."_s
            .arg(reason)};
    for (const auto &[id, receiver] : unanswered)
        receiver.finish(error);
}

} // namespace millrace::rpc
