// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/broker/server/server.h"

#include "engine/base/literals.h"
#include "engine/base/thread_name.h"
#include "engine/broker/server/connection.h"
#include "engine/broker/server/password_checker.h"
#include "engine/model/settings/broker_settings.h"

#include <future>

#include <poll.h>

namespace millrace::broker {

namespace {

using namespace wire;

constexpr std::chrono::milliseconds tickInterval{100};
constexpr size_t maxConnections = 1000;
constexpr int maxAcceptsPerTurn = 64;

bool isLoopback(const SocketAddress &bound)
{
    return bound.host.startsWith(u"127.") || bound.host == u"::1";
}

class EventLoop final : public Server
{
public:
    ~EventLoop() override;

    Result<void> open(BrokerOptions options);
    void goOnline() override;
    void goOffline() override;
    Result<SocketAddress> listen(const ListenOptions &options) override;
    Result<Socket> connectLocally() override;
    Result<void> closeConnection(ConnectionId connection) override;
    void post(std::function<void(Broker &)> task) override;

private:
    using Clock = wire::Connection::Clock;

    void enqueue(std::function<void()> task);
    template<typename Task>
    auto call(Task task);

    void run();
    void runTasks();
    void tick();
    void serviceConnections();
    void waitForInput();
    wire::Connection *findReplaceable() const;
    bool canAccept() const;
    bool acceptOne();
    void checkPassword(qint64 key, const QString &user, const QString &password);
    void closeAll();

    std::mutex m_mutex; ///< Guards m_tasks, and raising and resetting m_wakeUp.
    std::vector<std::function<void()>> m_tasks;
    StopSignal m_wakeUp;

    // Only the thread uses these.
    std::unique_ptr<Broker> m_broker;
    std::map<qint64, std::shared_ptr<wire::Connection>> m_connections;
    qint64 m_lastKey = 0;
    std::optional<Socket> m_listener;
    ListenOptions m_listenOptions;
    std::optional<PasswordChecker> m_passwordChecker;
    Clock::time_point m_nextTick;
    bool m_isOnline = false;
    bool m_isAcceptingPaused = false;
    bool m_isStopping = false;

    std::thread m_thread;
};

template<typename Task>
auto EventLoop::call(Task task)
{
    const auto packaged = std::make_shared<std::packaged_task<decltype(task())()>>(std::move(task));
    auto result = packaged->get_future();
    enqueue([packaged] { (*packaged)(); });
    return result.get();
}

EventLoop::~EventLoop()
{
    enqueue([this] { m_isStopping = true; });
    if (m_thread.joinable())
        m_thread.join();
}

Result<void> EventLoop::open(BrokerOptions options)
{
    options.post = [this](std::function<void()> task) { enqueue(std::move(task)); };
    std::promise<Result<void>> opened;
    std::future<Result<void>> result = opened.get_future();
    m_thread = std::thread([this, options, opened = std::move(opened)]() mutable {
        const ThreadName name(u"Broker Thread"_s);
        Result<std::unique_ptr<Broker>> broker = Broker::open(std::move(options));
        if (!broker) {
            opened.set_value(broker.error());
            return;
        }
        m_broker = std::move(*broker);
        opened.set_value({});
        run();
    });
    return result.get();
}

void EventLoop::goOnline()
{
    call([this] { m_isOnline = true; });
}

void EventLoop::goOffline()
{
    call([this] { closeAll(); });
}

Result<SocketAddress> EventLoop::listen(const ListenOptions &options)
{
    call([this] {
        m_isOnline = true;
        m_listener.reset();
    });
    // Resolving the host can block, so this is left to the caller's thread.
    ASSIGN_OR_RETURN(Socket socket, Socket::listenOn(options.host, options.port));
    const SocketAddress address = socket.localAddress();
    if (!isLoopback(address) && !(options.tls && options.authenticate)) {
        return Error{
            ErrorCode::Invalid,
            u"listening on %1 requires a certificate and at least one user"_s.arg(address.host)};
    }
    return call([&]() -> Result<SocketAddress> {
        if (!m_isOnline)
            return Error{ErrorCode::Io, offlineError};
        m_listener = std::move(socket);
        m_listenOptions = options;
        return address;
    });
}

Result<Socket> EventLoop::connectLocally()
{
    return call([this]() -> Result<Socket> {
        if (!m_isOnline)
            return Error{ErrorCode::Io, offlineError};
        ASSIGN_OR_RETURN(auto ends, Socket::connectedPair());
        m_connections[++m_lastKey] = std::make_shared<wire::Connection>(
            *m_broker, std::move(ends.first), wire::Connection::Options());
        return std::move(ends.second);
    });
}

Result<void> EventLoop::closeConnection(ConnectionId id)
{
    return call([this, id]() -> Result<void> {
        for (const auto &[key, connection] : m_connections) {
            if (id != 0 && connection->id() == id) {
                connection->close(
                    {"amqp:connection:forced", u"an administrator has closed the connection"_s},
                    Broker::Departure::Closed);
                return {};
            }
        }
        return Error{ErrorCode::NotFound, u"there is no connection %1"_s.arg(id)};
    });
}

void EventLoop::post(std::function<void(Broker &)> task)
{
    enqueue([this, task = std::move(task)] { task(*m_broker); });
}

void EventLoop::enqueue(std::function<void()> task)
{
    const std::lock_guard lock(m_mutex);
    m_tasks.push_back(std::move(task));
    if (!m_wakeUp.isRaised())
        m_wakeUp.raise();
}

void EventLoop::run()
{
    while (!m_isStopping) {
        waitForInput();
        runTasks();
        if (Clock::now() >= m_nextTick)
            tick();
        serviceConnections();
        m_broker->flush();
    }
    closeAll();
    m_connections.clear();
    m_passwordChecker.reset();
    m_broker.reset();
}

void EventLoop::runTasks()
{
    std::vector<std::function<void()>> tasks;
    if (m_wakeUp.isRaised()) {
        const std::lock_guard lock(m_mutex);
        tasks.swap(m_tasks);
        m_wakeUp.reset();
    }
    for (const std::function<void()> &task : tasks)
        task();
}

void EventLoop::tick()
{
    const Clock::time_point now = Clock::now();
    m_nextTick = now + tickInterval;
    m_isAcceptingPaused = false;
    m_broker->tick();
    for (const auto &[key, connection] : m_connections)
        connection->tick(now);
}

void EventLoop::serviceConnections()
{
    std::erase_if(m_connections, [](const auto &entry) {
        if (!entry.second->needsService())
            return false;
        entry.second->service();
        return entry.second->isFinished();
    });
}

void EventLoop::waitForInput()
{
    // Further clients wait in the system's queue. poll() ignores negative descriptors.
    const bool accepts = canAccept();
    std::vector<pollfd> descriptors;
    descriptors.reserve(m_connections.size() + 2);
    qint64 timeout =
        std::chrono::ceil<std::chrono::milliseconds>(m_nextTick - Clock::now()).count();
    for (const auto &[key, connection] : m_connections) {
        descriptors.push_back({connection->descriptor(), connection->wantedEvents(), 0});
        if (connection->needsService())
            timeout = 0;
    }
    descriptors.push_back({m_wakeUp.descriptor(), POLLIN, 0});
    descriptors.push_back({accepts ? m_listener->descriptor() : -1, POLLIN, 0});
    if (::poll(descriptors.data(), descriptors.size(), int(std::max<qint64>(timeout, 0))) <= 0)
        return;

    auto descriptor = descriptors.cbegin();
    for (const auto &[key, connection] : m_connections) {
        if (const short events = (descriptor++)->revents)
            connection->handleReadiness(events);
    }

    // Peers that flood make each turn of the loop slow. If a turn accepted only one client, a new
    // one would wait for as many turns as there are clients before it.
    bool isPending = descriptors.back().revents != 0;
    for (int count = 0; isPending && count < maxAcceptsPerTurn && canAccept(); ++count)
        isPending = acceptOne();
}

bool EventLoop::canAccept() const
{
    return m_listener && !m_isAcceptingPaused
        && (m_connections.size() < maxConnections || findReplaceable());
}

wire::Connection *EventLoop::findReplaceable() const
{
    const Clock::time_point now = Clock::now();
    for (const auto &[key, connection] : m_connections) {
        if (connection->isReplaceable(now))
            return connection.get();
    }
    return nullptr;
}

// Returns false if no client is waiting, or it cannot be accepted.
bool EventLoop::acceptOne()
{
    Result<Socket> socket = m_listener->acceptPending();
    if (!socket) {
        // Without free descriptors, the listener would stay ready and the loop would spin.
        m_isAcceptingPaused = socket.error().code != ErrorCode::NotFound;
        return false;
    }
    if (auto *replaced = m_connections.size() >= maxConnections ? findReplaceable() : nullptr) {
        replaced->close({"amqp:resource-limit-exceeded", u"a new connection replaced this one"_s},
                        Broker::Departure::Lost);
    }
    const qint64 key = ++m_lastKey;
    wire::Connection::Options options{socket->peerAddress().text(), m_listenOptions.tls};
    if (m_listenOptions.authenticate)
        options.checkPassword = std::bind_front(&EventLoop::checkPassword, this, key);
    m_connections[key] = std::make_shared<wire::Connection>(*m_broker, std::move(*socket),
                                                            std::move(options));
    return true;
}

void EventLoop::checkPassword(qint64 key, const QString &user, const QString &password)
{
    if (!m_passwordChecker)
        m_passwordChecker.emplace();
    const auto finish = [this, key](SaslServer::Verdict verdict) {
        if (const auto found = m_connections.find(key); found != m_connections.end())
            found->second->finishLogin(verdict);
    };
    // If the port has been replaced since the client connected, the current users count.
    const auto check = [this, finish, user, password, isValid = m_listenOptions.authenticate] {
        enqueue(std::bind_front(finish,
                                isValid && isValid(user, password) ? SaslServer::Verdict::Accepted
                                                                   : SaslServer::Verdict::Refused));
    };
    m_passwordChecker->enqueue(m_connections.at(key), check);
}

void EventLoop::closeAll()
{
    m_isOnline = false;
    m_listener.reset();
    for (const auto &[key, connection] : m_connections) {
        connection->close({"amqp:connection:forced", u"the broker is going offline"_s},
                          Broker::Departure::Closed);
    }
    serviceConnections();
}

} // namespace

Result<std::unique_ptr<Server>> Server::start(BrokerOptions options)
{
    auto loop = std::make_unique<EventLoop>();
    RETURN_IF_ERROR(loop->open(std::move(options)));
    return std::unique_ptr<Server>(std::move(loop));
}

} // namespace millrace::broker
