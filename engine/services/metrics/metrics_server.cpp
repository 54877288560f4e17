// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/services/metrics/metrics_server.h"

#include "engine/base/literals.h"
#include "engine/base/log.h"
#include "engine/net/http_server.h"
#include "engine/services/metrics/metrics_collector.h"
#include "engine/services/metrics/metrics_text.h"
#include "engine/services/metrics/process_metrics.h"

#include <QCoreApplication>
#include <QDateTime>
#include <QRegularExpression>

namespace millrace {

namespace {

// Starts `server` and returns its port. HttpServer does not tell which port the system gave it, so
// a free one is looked up first, and again if another process takes it in between.
Result<quint16> startOnPort(HttpServer &server, HttpServerOptions options)
{
    const bool selectsPort = options.address.port == 0;
    for (int attemptsLeft = selectsPort ? 10 : 1;;) {
        if (selectsPort) {
            ASSIGN_OR_RETURN(const Socket probe, Socket::listenOn(options.address.host, 0));
            options.address.port = probe.localAddress().port;
        }
        const Result<void> started = server.start(options);
        if (started)
            return options.address.port;
        if (started.error().code != ErrorCode::Busy || --attemptsLeft == 0)
            return started.error();
    }
}

} // namespace

Result<MetricsAddress> MetricsAddress::parse(const QString &text)
{
    const QRegularExpression syntax(uR"(\A(?|\[([^\]\s]+)\]:|([^:\[\]\s]+):)?([0-9]+)\z)"_s);
    const QRegularExpressionMatch match = syntax.match(text);
    MetricsAddress address;
    bool isPort = false;
    address.port = match.captured(2).toUShort(&isPort);
    if (!isPort) {
        return Error{ErrorCode::Invalid,
                     u"expected PORT, ADDRESS:PORT or [IPV6]:PORT, with a port from 0 to 65535, "
                     "not \"%1\""_s.arg(text)};
    }
    if (!match.captured(1).isEmpty())
        address.host = match.captured(1);
    return address;
}

MetricsServer::MetricsServer(const EngineServices &services)
    : m_services(services), m_startTime(QDateTime::currentMSecsSinceEpoch()),
      m_collector(std::make_unique<MetricsCollector>(services)),
      m_server(std::make_unique<HttpServer>())
{}

MetricsServer::~MetricsServer() = default;

Result<QString> MetricsServer::listen(const MetricsAddress &address)
{
    HttpServerOptions options;
    options.address = {address.host, address.port};
    options.maxConnections = 16;
    options.name = u"Metrics"_s;
    options.handle = [this](HttpExchange &exchange) { handle(exchange); };
    options.failed = [](const SocketAddress &peer, const Error &error) {
        Log::debug("metrics", u"A request failed"_s, {{"peer", peer.text()}, Log::reason(error)});
    };
    options.connected = options.disconnected = [](const SocketAddress &) {};
    ASSIGN_OR_RETURN(const quint16 port, startOnPort(*m_server, std::move(options)));
    const QString host = address.host.contains(u':') ? u"[%1]"_s.arg(address.host) : address.host;
    return u"http://%1:%2/metrics"_s.arg(host, QString::number(port));
}

void MetricsServer::advanceTo(Phase phase)
{
    Phase current = m_phase;
    while (current < phase && !m_phase.compare_exchange_weak(current, phase)) {
    }
}

void MetricsServer::handle(HttpExchange &exchange)
{
    const HttpRequestHead &request = exchange.request();
    HttpReply reply;
    QByteArray type = "text/plain; charset=utf-8";
    if (request.path != "/metrics" && request.path != "/healthz") {
        reply = {404, {}, "Use /metrics or /healthz\n"};
    } else if (request.method != "GET" && request.method != "HEAD") {
        reply = {405, {{"Allow", "GET, HEAD"}}, "Use GET\n"};
    } else if (request.path == "/metrics") {
        type = "text/plain; version=0.0.4; charset=utf-8";
        reply.body = metrics();
        compressIfAccepted(reply, request);
    } else if (const QByteArray problem = healthProblem(); !problem.isEmpty()) {
        reply = {503, {}, problem + '\n'};
    } else {
        reply.body = "ok\n";
    }

    reply.headers.emplace_back("Content-Type", type);
    // A few clients that keep asking without reading would otherwise occupy all connections.
    reply.headers.emplace_back("Connection", "close");
    (void)exchange.respond(reply); // A client that is gone asks again.
}

QByteArray MetricsServer::metrics()
{
    MetricsText text;
    text.add("millrace_build_info", "The version of Millrace.",
             {{"version", QCoreApplication::applicationVersion()}}, 1.0);
    text.add("millrace_start_time_seconds", "When the engine opened the workspace.", {},
             double(m_startTime) / 1000);
    text.add("millrace_healthy", "Whether /healthz reports success.", {},
             qint64(healthProblem().isEmpty()));
    if (const auto hasStandby = m_services.monitor.hasStandby().result(); hasStandby && *hasStandby)
        text.add("millrace_standby_watching", "Whether a standby is ready to take over.", {},
                 qint64(**hasStandby));
    addProcessMetrics(text);
    m_collector->collect(text);
    return text.toUtf8();
}

// Returns an empty string if the engine is healthy.
QByteArray MetricsServer::healthProblem() const
{
    if (const Phase phase = m_phase; phase != Phase::Running)
        return phase == Phase::Starting ? "starting" : "stopping";
    if (const Result<bool> isHeld = m_services.deployment.isHeld().result(); isHeld && *isHeld)
        return "restored, not released";
    const Result<QString> problem = m_services.monitor.storageProblem().result();
    return problem && problem->isEmpty() ? "" : "storage problem";
}

} // namespace millrace
