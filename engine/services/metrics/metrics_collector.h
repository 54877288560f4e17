// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/broker_service.h"
#include "engine/api/engine_services.h"
#include "engine/api/publisher_service.h"

#include <mutex>

namespace millrace {

class MetricsText;

/// Reads the metrics of an engine from its services. They are counts, states and names from the
/// configuration, but never the content of a message or the text of an error. Thread-safe.
class MetricsCollector
{
public:
    explicit MetricsCollector(const EngineServices &services) : m_services(services) {}

    /// Adds the current values to `text`. Waits at most two seconds for the services that need the
    /// database or the broker, and reports those that failed or were late.
    void collect(MetricsText &text);

private:
    const EngineServices m_services;
    std::mutex m_mutex;
    // A late request is not repeated, so that requests cannot pile up. Guarded by m_mutex.
    QFuture<Result<std::vector<QueueState>>> m_queues;
    QFuture<Result<broker::Status>> m_broker;
    QFuture<Result<std::vector<publisher::ConnectionStatus>>> m_publisher;
    QFuture<Result<UndeliveredWork>> m_undelivered;
};

} // namespace millrace
