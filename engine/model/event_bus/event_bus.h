// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"
#include "engine/model/monitoring/event.h"

#include <atomic>
#include <functional>
#include <initializer_list>
#include <memory>
#include <mutex>
#include <vector>

namespace millrace {

class EventListener;

/// Delivers engine events to listeners such as alerts and the event log.
///
/// Each listener has its own thread and bounded queue, so publishing never waits for a listener and
/// is safe during message processing. If a handler fails, its error is logged and the events are
/// not delivered again.
///
/// Thread-safe. The bus must outlive its listeners.
class EventBus
{
public:
    /// The events since the previous call of a handler, in the order of publication.
    using Events = std::vector<std::shared_ptr<const Event>>;
    using Handler = std::function<Result<void>(const Events &)>;

    EventBus() = default;
    EventBus(const EventBus &) = delete;
    EventBus &operator=(const EventBus &) = delete;

    /// Queues `event` for all listeners of its kind. Cheap if there are none.
    void publish(Event event);

    /// Blocks until every listener is idle, so events that handlers publish are handled too. Does
    /// not return while events keep arriving, and must not be called from a handler.
    void flush();

    /// Calls `handler` on a new thread for later events of the given kinds, until the returned
    /// listener is destroyed. While `capacity` events are waiting, new ones are dropped and their
    /// number is logged.
    std::unique_ptr<EventListener> listen(const QString &threadName,
                                          std::initializer_list<EventKind> kinds, Handler handler,
                                          size_t capacity = 1000);

private:
    friend class EventListener;
    struct Queue;
    using Queues = std::vector<std::shared_ptr<Queue>>;
    void unsubscribe(const std::shared_ptr<Queue> &queue);

    std::atomic<unsigned> m_wanted = 0; ///< The EventKind bits of all listeners.
    std::mutex m_mutex;
    /// Copied on write. Guarded by m_mutex.
    std::shared_ptr<const Queues> m_queues = std::make_shared<const Queues>();
};

/// A subscription to an EventBus. The destructor waits until all queued events are handled, so it
/// must not be called from the handler. The bus must outlive the listener.
class EventListener
{
public:
    EventListener(EventBus &bus, std::shared_ptr<EventBus::Queue> queue);
    EventListener(const EventListener &) = delete;
    EventListener &operator=(const EventListener &) = delete;
    ~EventListener();

private:
    EventBus &m_bus;
    const std::shared_ptr<EventBus::Queue> m_queue;
};

} // namespace millrace
