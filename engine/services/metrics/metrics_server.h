// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"

#include <QString>

#include <atomic>
#include <memory>

namespace millrace {

class HttpExchange;
class HttpServer;
class MetricsCollector;
struct EngineServices;

/// Where a MetricsServer listens.
struct MetricsAddress
{
    QString host = QStringLiteral("127.0.0.1");
    quint16 port = 0; ///< Zero selects a free port.

    /// Parses "PORT", "HOST:PORT" or "[IPV6]:PORT". Fails with Invalid.
    static Result<MetricsAddress> parse(const QString &text);
};

/// Serves /metrics and /healthz over HTTP, without authentication; see
/// docs/reference/operations.md. It has its own threads. The services must outlive it.
class MetricsServer
{
public:
    /// In the order in which an engine passes through them. Only Running is healthy.
    enum class Phase { Starting, Running, Stopping };

    explicit MetricsServer(const EngineServices &services);
    ~MetricsServer();

    /// Opens the port and returns the URL of the metrics. Call it once. Fails with Busy if the port
    /// is in use, with Invalid for an unknown address, or with Io.
    Result<QString> listen(const MetricsAddress &address);
    /// Enters `phase`, unless a later one was reached already. Thread-safe.
    void advanceTo(Phase phase);

private:
    void handle(HttpExchange &exchange);
    QByteArray metrics();
    QByteArray healthProblem() const;

    const EngineServices &m_services;
    const qint64 m_startTime; ///< Milliseconds since 1970-01-01 UTC.
    std::atomic<Phase> m_phase = Phase::Starting;
    const std::unique_ptr<MetricsCollector> m_collector;
    const std::unique_ptr<HttpServer> m_server; ///< Last, since its threads use the others.
};

} // namespace millrace
