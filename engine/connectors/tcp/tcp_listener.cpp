// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/connectors/tcp/tcp_listener.h"

#include "engine/base/literals.h"
#include "engine/base/log.h"
#include "engine/base/thread_name.h"
#include "engine/channel/spi/decoded_text.h"
#include "engine/connectors/base64_text.h"
#include "engine/connectors/shared_properties.h"
#include "engine/connectors/tcp/frame_source.h"
#include "engine/connectors/tcp/tcp_settings.h"
#include "engine/connectors/tcp_connect.h"
#include "engine/connectors/tls_properties.h"
#include "engine/connectors/waiting_sender.h"
#include "engine/net/in_flight_budget.h"

#include <limits>

#include <cerrno>
#include <system_error>

namespace millrace {

namespace {

constexpr char logger[] = "connector.tcp";
// A stalled peer must not block a thread, or stop(), forever.
constexpr Socket::Timeout replyStall{30000};
constexpr Socket::Timeout frameStall{30000};
// By default, a TCP Sender waits five seconds for a response.
constexpr std::chrono::seconds maxBatchWait{3};

} // namespace

Result<TcpListenerSettings> TcpListenerSettings::from(const PropertyTree &properties,
                                                      qint64 maxFrameBytes)
{
    constexpr qint64 maxInt = std::numeric_limits<qint32>::max();
    TcpListenerSettings s;
    s.maxFrameBytes = maxFrameBytes;
    s.keepConnectionOpen = properties.flag("keepConnectionOpen", true);
    s.contentForm = properties.flag("dataTypeBinary", false) ? ContentForm::Binary
                                                             : ContentForm::Text;
    if (!properties.flag("serverMode", true))
        s.mode = Mode::Client;

    Result<quint16> port = quint16(0);
    if (s.mode == Mode::Server || properties.flag("overrideLocalBinding", false)) {
        s.host = properties.trimmed("listenerConnectorProperties/host", u"0.0.0.0"_s);
        port = readPort(properties, "listenerConnectorProperties/port");
    }
    Result<quint16> remotePort = quint16(0);
    if (s.mode == Mode::Client) {
        s.remoteHost = properties.trimmed("remoteAddress");
        if (s.remoteHost.isEmpty())
            return Error{
                ErrorCode::Invalid,
                u"remoteAddress is empty, but client mode requires it (serverMode is false)"_s};
        remotePort = readPort(properties, "remotePort");
    }
    const qint64 replyOn = properties.number("respondOnNewConnection", 0);
    Result<quint16> replyPort = quint16(0);
    if (replyOn == 1 || replyOn == 2) {
        s.replyOn = replyOn == 1 ? ReplyOn::NewConnection : ReplyOn::NewConnectionIfRecovered;
        s.replyHost = properties.trimmed("responseAddress");
        if (s.replyHost.isEmpty())
            return Error{ErrorCode::Invalid,
                         u"responseAddress is empty, but responding on a new "
                         "connection requires it (respondOnNewConnection is %1)"_s.arg(replyOn)};
        replyPort = readPort(properties, "responsePort");
    } else if (replyOn != 0) {
        return Error{ErrorCode::Invalid,
                     u"respondOnNewConnection is %1, but must be 0 (same connection), 1 (new "
                     "connection) or 2 (new connection for recovered messages)"_s.arg(replyOn)};
    }
    const Result<qint64> maxConnections = readNumber(properties, "maxConnections", 10, 1, 100000);
    const Result<qint64> receiveTimeout = readNumber(properties, "receiveTimeout", 0, 0, maxInt);
    const Result<qint64> reconnectInterval = readNumber(properties, "reconnectInterval", 5000, 0,
                                                        maxInt);
    const Result<qint64> bufferSize = readBufferSize(properties);
    const Result<FrameFormat> frame = readFrameFormat(properties);
    for (const Result<quint16> *each : {&port, &remotePort, &replyPort}) {
        if (!*each)
            return each->error();
    }
    for (const Result<qint64> *each :
         {&maxConnections, &receiveTimeout, &reconnectInterval, &bufferSize}) {
        if (!*each)
            return each->error();
    }
    if (!frame)
        return frame.error();
    s.port = *port;
    s.remotePort = *remotePort;
    s.replyPort = *replyPort;
    s.maxConnections = int(*maxConnections);
    s.receiveTimeout = Socket::Timeout(*receiveTimeout);
    s.reconnectInterval = Socket::Timeout(*reconnectInterval);
    s.bufferSize = *bufferSize;
    s.frame = *frame;
    return s;
}

ConnectorType TcpListener::descriptor()
{
    ConnectorType type;
    type.transportName = u"TCP Listener"_s;
    type.replies = ConnectorType::Replies::IfResponseIsSet;
    type.mode = ConnectorMode::Source;
    type.propertiesClass = "com.mirth.connect.connectors.tcp.TcpReceiverProperties";
    type.properties = propertySpecs();
    type.elementClasses = frameElementClasses();
    type.otherSettings = mllpV2Settings();
    type.summary = [](const PropertyTree &properties) {
        if (!properties.flag("serverMode", true))
            return hostAndPort(properties, "remoteAddress", "remotePort");
        return hostAndPort(properties, "listenerConnectorProperties/host",
                           "listenerConnectorProperties/port");
    };

    type.externalResources = externalResources;
    type.sourceMapKeys = QStringList{u"localAddress"_s, u"localPort"_s, u"remoteAddress"_s,
                                     u"remotePort"_s};
    type.sampleSourceMap = [](const PropertyTree &settings) {
        return ValueMap{
            {u"localAddress"_s, u"127.0.0.1"_s},
            {u"localPort"_s, qint32(settings.number("listenerConnectorProperties/port", 0))},
            {u"remoteAddress"_s, u"127.0.0.1"_s},
            {u"remotePort"_s, qint32(50000)}};
    };
    type.createSource = create;
    type.addAction(testConnectionAction("remotePort"), [](const ActionRequest &request) {
        return testTcpConnection(request, "listenerConnectorProperties/host");
    });

    addTlsSettings(type, {TlsRole::Client, TlsRole::Server});
    type.showWhile({"listenerConnectorProperties/host", "listenerConnectorProperties/port"},
                   [](const PropertyTree &settings) {
                       return settings.flag("serverMode", true)
                           || settings.flag("overrideLocalBinding", false);
                   });
    type.showWhile({"charsetEncoding"}, [](const PropertyTree &settings) {
        return !settings.flag("dataTypeBinary", false);
    });
    return type;
}

std::vector<PropertySpec> TcpListener::propertySpecs()
{
    const std::vector<PropertySpec> own = {
        {.key = "serverMode",
         .kind = PropertyKind::Choice,
         .defaultValue = "true",
         .label = SpecText::tr("Mode"),
         .help = SpecText::tr("A server listens for connections. A client connects to a remote "
                              "host and reads from it."),
         .choices = {{"true", SpecText::tr("Server")}, {"false", SpecText::tr("Client")}}},
        {.key = "remoteAddress",
         .kind = PropertyKind::HostName,
         .defaultValue = "",
         .label = SpecText::tr("Remote address"),
         .help = SpecText::tr("The host to connect to and read from."),
         .shownWhenKey = "serverMode",
         .shownWhenValues = {"false"}},
        {.key = "remotePort",
         .kind = PropertyKind::Port,
         .defaultValue = "",
         .label = SpecText::tr("Remote port"),
         .help = SpecText::tr("The port to connect to."),
         .shownWhenKey = "serverMode",
         .shownWhenValues = {"false"},
         .validate = numberBetween(1, 65535)},
        {.key = "overrideLocalBinding",
         .kind = PropertyKind::Flag,
         .defaultValue = "false",
         .label = SpecText::tr("Override local binding"),
         .help = SpecText::tr("If off, the operating system chooses the local address and port."),
         .shownWhenKey = "serverMode",
         .shownWhenValues = {"false"},
         .rank = PropertyRank::Rare},
        {.key = "reconnectInterval",
         .kind = PropertyKind::Duration,
         .defaultValue = "5000",
         .label = SpecText::tr("Reconnect interval"),
         .help = SpecText::tr("Milliseconds to wait before reconnecting."),
         .shownWhenKey = "serverMode",
         .shownWhenValues = {"false"},
         .validate = numberBetween(0, std::numeric_limits<qint32>::max())},
        {.key = "receiveTimeout",
         .kind = PropertyKind::Duration,
         .defaultValue = "0",
         .label = SpecText::tr("Receive timeout"),
         .help = SpecText::tr("Milliseconds to wait for data. A connection that is kept open may "
                              "be idle for longer between messages. 0 means no timeout."),
         .choices = {{"0", SpecText::tr("no timeout")}},
         .validate = numberBetween(0, std::numeric_limits<qint32>::max())},
        bufferSizeSpec(),
        {.key = "maxConnections",
         .kind = PropertyKind::Number,
         .defaultValue = "10",
         .label = SpecText::tr("Max connections"),
         .help = SpecText::tr(
             "The maximum number of open connections. At the limit, a new connection replaces an "
             "idle one that has never sent a message. If there is none, the new one is closed."),
         .shownWhenKey = "serverMode",
         .shownWhenValues = {"true"},
         .validate = numberBetween(1, 100000),
         .rank = PropertyRank::Rare},
        {.key = "keepConnectionOpen",
         .kind = PropertyKind::Flag,
         .defaultValue = "true",
         .label = SpecText::tr("Keep connection open"),
         .help = SpecText::tr("If off, the connection is closed after one message.")},
        {.key = "dataTypeBinary",
         .kind = PropertyKind::Flag,
         .defaultValue = "false",
         .label = SpecText::tr("Binary data"),
         .help = SpecText::tr("Receives messages as binary data and stores them as Base64."),
         .rank = PropertyRank::Rare,
         .group = PropertyGroup::Content},
        charsetSpec(),
        {.key = "respondOnNewConnection",
         .kind = PropertyKind::Choice,
         .defaultValue = "0",
         .label = SpecText::tr("Respond on"),
         .help = SpecText::tr("Where the response is sent."),
         .choices = {{"0", SpecText::tr("Same connection")},
                     {"1", SpecText::tr("New connection")},
                     {"2", SpecText::tr("New connection on message recovery")}},
         .rank = PropertyRank::Rare},
        {.key = "responseAddress",
         .kind = PropertyKind::HostName,
         .defaultValue = "",
         .label = SpecText::tr("Response address"),
         .help = SpecText::tr("The host to send responses to."),
         .shownWhenKey = "respondOnNewConnection",
         .shownWhenValues = {"1", "2"},
         .rank = PropertyRank::Rare},
        {.key = "responsePort",
         .kind = PropertyKind::Port,
         .defaultValue = "",
         .label = SpecText::tr("Response port"),
         .help = SpecText::tr("The port responses are sent to."),
         .shownWhenKey = "respondOnNewConnection",
         .shownWhenValues = {"1", "2"},
         .validate = numberBetween(1, 65535),
         .rank = PropertyRank::Rare},
    };

    return joinSpecs(
        {listenerConnectorSpecs("6661"),
         sourceConnectorSpecs({.responseVariable = "Auto-generate (After source transformer)",
                               .firstResponse = "true"}),
         frameSpecs(), own});
}

std::vector<ExternalResource> TcpListener::externalResources(const PropertyTree &properties)
{
    if (!properties.flag("serverMode", true)) {
        return {{ExternalResource::Kind::Connects, "remoteAddress",
                 fixedText(properties, "remoteAddress"), fixedPort(properties, "remotePort")}};
    }
    return {{ExternalResource::Kind::Listens, "listenerConnectorProperties/port",
             fixedText(properties, "listenerConnectorProperties/host", u"0.0.0.0"_s),
             fixedPort(properties, "listenerConnectorProperties/port")}};
}

Result<std::unique_ptr<SourceConnector>> TcpListener::create(ConnectorContext &context)
{
    const PropertyTree &properties = context.config().properties;
    Result<TcpListenerSettings> settings = TcpListenerSettings::from(
        properties, context.limits().maxFrameBytes);
    if (!settings)
        return settings.error();
    if (settings->contentForm == ContentForm::Binary
        && SourceSettings::from(properties).processBatch)
        return Error{ErrorCode::Invalid,
                     u"dataTypeBinary is true, but only text can be split into "
                     "messages (processBatch is true)"_s};
    Result<TextEncoding> encoding = TextEncoding::from(properties);
    if (!encoding)
        return encoding.error();
    return std::unique_ptr<SourceConnector>(std::make_unique<TcpListener>(
        context, std::move(settings).value(), std::move(encoding).value()));
}

// The state of one connection, owned by its receiving thread.
class TcpListener::Connection
{
public:
    // Without end bytes, silence completes a message. A sender may expect no reply, so neither
    // stopping nor a lack of memory must drop what it has sent.
    Connection(TcpConnection &tcp, const TcpListener &listener)
        : link(tcp), socket(tcp.socket()), local(socket.localAddress()), peer(tcp.peer()),
          reader(listener.m_settings.frame, listener.m_settings.maxFrameBytes),
          memory(listener.context().limits().inFlight, &listener, socket, listener.m_abort,
                 reader.endsWithConnection() ? listener.m_settings.receiveTimeout
                                             : Socket::Timeout::zero(),
                 MemoryReservation::Refusal::LosesMessage),
          buffer(listener.m_settings.bufferSize, Qt::Uninitialized)
    {}

    // Waits for memory, and then for the peer.
    SocketOutcome receive(Socket::Timeout timeout, const StopSignal &stop)
    {
        lastReceived = 0;
        if (reserved)
            reserved = memory.awaitMore(batchBytes + reader.pendingBytes());
        if (!reserved)
            return SocketOutcome::Failed;
        QByteArrayView received;
        const SocketOutcome outcome = socket.receive(buffer, received, timeout, stop);
        lastReceived = received.size();
        hasReceived |= lastReceived > 0;
        reader.feed(received);
        reserved = memory.check();
        return reserved ? outcome : SocketOutcome::Failed;
    }

    // Such a peer cannot learn that the listener has stopped, so what it has sent is still read.
    bool hasPeerClosed() const { return socket.hasPeerClosed(); }

    // Returns the error of a message that has just ended, if an attacker may have shortened it.
    QString cutOffError() const
    {
        if (!reader.endsWithConnection() || !socket.wasCutOff())
            return {};
        return u"The message may be incomplete: TLS ended without its closing message."_s;
    }

    void expectReply()
    {
        waiting.emplace([this] { return hasPeerClosed(); });
    }

    // A sender may be idle for any time, so it is never replaced.
    void markAsSender()
    {
        if (!std::exchange(isSender, true))
            link.keep();
    }

    TcpConnection &link;
    Socket &socket;
    const SocketAddress local;
    const SocketAddress peer;
    FrameReader reader;
    MemoryReservation memory;
    Result<void> reserved; // A failure ends the connection.
    qint64 batchBytes = 0; // Taken from `reader`, but not yet processed.
    QByteArray buffer;
    std::optional<WaitingSender> waiting; // For the reply to the current frame.
    bool warnedOfIgnoredBytes = false;
    bool reportedIgnoredBytes = false;
    bool isSender = false;
    bool hasReceived = false;
    qsizetype lastReceived = 0; // Bytes.
};

TcpListener::TcpListener(ConnectorContext &context, TcpListenerSettings settings,
                         TextEncoding encoding)
    : RetryingSource(context), m_settings(std::move(settings)), m_encoding(std::move(encoding))
{}

TcpListener::~TcpListener()
{
    halt();
}

QString TcpListener::endpoint() const
{
    if (m_settings.mode == TcpListenerSettings::Mode::Client)
        return SocketAddress{m_settings.remoteHost, m_settings.remotePort}.text();
    return SocketAddress{m_settings.host, m_settings.port}.text();
}

QString TcpListener::threadName(const char *word) const
{
    return u"%1 Thread on %2 (%3)"_s.arg(QLatin1String(word), context().channelName(),
                                         context().channelId());
}

Result<void> TcpListener::start()
{
    const std::lock_guard lock(m_lifecycle);
    m_stop.reset();
    m_abort.reset();
    const bool isClient = m_settings.mode == TcpListenerSettings::Mode::Client;
    if (isClient)
        resetFailing();
    else
        setFailing(false); // A server makes no attempts.
    const Result<SharedTls> tls = loadTls(context(), isClient ? TlsRole::Client : TlsRole::Server);
    if (!tls)
        return tls.error();

    m_tls = *tls;
    if (m_settings.replyOn != TcpListenerSettings::ReplyOn::SameConnection) {
        ASSIGN_OR_RETURN(const SharedTls replyTls, loadTls(context(), TlsRole::Client));
        m_replyTls = replyTls;
    }

    if (isClient)
        m_client = std::thread([this] { keepConnected(); });
    else
        RETURN_IF_ERROR(listen());
    context().connectionChanged(ConnectionState::Idle, endpoint());
    return {};
}

void TcpListener::stop()
{
    const std::lock_guard lock(m_lifecycle);
    if (m_client.joinable()) {
        m_stop.raise();
        m_client.join();
    } else if (!m_server.stop()) {
        return;
    }
    context().connectionChanged(ConnectionState::Disconnected, endpoint());
}

void TcpListener::halt()
{
    m_abort.raise();
    stop();
}

Result<void> TcpListener::listen()
{
    ASSIGN_OR_RETURN(Socket listening,
                     Socket::listenOn(context().limits().gate, m_settings.host, m_settings.port));
    const auto receiver = [this](TcpConnection &link) {
        if (m_server.startTls(link, m_tls))
            serve(link);
    };
    const auto report = [this](const SocketAddress &peer, const Error &error) {
        failed(peer.text(), error.message);
    };
    return m_server.start(std::move(listening),
                          {.maxConnections = m_settings.maxConnections,
                           .whenFull = TcpServerOptions::WhenFull::Close,
                           .acceptorName = threadName("TCP Receiver Acceptor"),
                           .threadName = threadName("TCP Receiver"),
                           .serve = receiver,
                           .failed = report});
}

// The receiving thread, client mode.
void TcpListener::keepConnected()
{
    const ThreadName name(threadName("TCP Receiver"));
    while (!m_stop.isRaised()) {
        Result<Socket> socket = openTcpConnection(
            context().limits().gate,
            {{m_settings.remoteHost, m_settings.remotePort}, {m_settings.host, m_settings.port}},
            m_tls, TcpTraffic::TwoWay, m_settings.receiveTimeout, m_stop);
        if (socket) {
            setFailing(false);
            TcpConnection link(std::move(socket).value());
            m_isClientConnected = true;
            serve(link);
            m_isClientConnected = false;
        } else if (socket.error().code != ErrorCode::Stopped) {
            setFailing(true);
            failed(endpoint(), u"could not connect: "_s + socket.error().message);
        }
        m_stop.waitFor(m_settings.reconnectInterval);
    }
}

// Serves one connection until it closes. Runs on a receiving thread.
void TcpListener::serve(TcpConnection &link)
{
    Connection connection(link, *this);
    context().connectionChanged(ConnectionState::Connected, connection.peer.text());
    closed(connection,
           context().splitting() == Splitting::Connections ? readBatches(connection)
                                                           : readFrames(connection));
    connection.socket.finishSending();
}

SocketOutcome TcpListener::readFrames(Connection &connection)
{
    FrameReader &reader = connection.reader;
    for (;;) {
        while (std::optional<QByteArray> content = reader.takeFrame()) {
            warnOfIgnoredBytes(connection);
            if (handleFrame(connection, *std::move(content)) == Next::Close)
                return SocketOutcome::Done;
            if (m_stop.isRaised() && (m_abort.isRaised() || !connection.hasPeerClosed()))
                return SocketOutcome::Stopped;
        }
        warnOfIgnoredBytes(connection);
        if (reader.isTooLong())
            return SocketOutcome::Failed;
        if (reader.isInFrame() && reader.endsWithConnection()) // Silence may be what ends it.
            connection.markAsSender();
        else if (reader.isInFrame() && !connection.isSender)
            connection.link.noteProgress(connection.lastReceived);
        // A message that only waits for its timeout is complete, so stopping must not drop it.
        const bool endsWithTimeout = reader.isInFrame() && reader.endsWithConnection()
            && m_settings.receiveTimeout.count() > 0;
        // The same may be true of one that the peer has sent while it waited for memory.
        const bool wasHeldUp = reader.isInFrame() && connection.memory.hasWaited();
        const SocketOutcome outcome = endsWithTimeout || wasHeldUp ? receiveDespiteStop(connection)
                                                                   : receive(connection);
        if (outcome == SocketOutcome::Done)
            continue;
        if (outcome == SocketOutcome::Closed || outcome == SocketOutcome::TimedOut) {
            std::optional<QByteArray> content = reader.takeUnterminated();
            if (content && handleFrame(connection, *std::move(content)) == Next::Read
                && outcome == SocketOutcome::TimedOut)
                continue;
        }
        return outcome;
    }
}

// Each frame is a batch that is processed while it comes in.
SocketOutcome TcpListener::readBatches(Connection &connection)
{
    for (;;) {
        while (!connection.reader.findFrame()) {
            warnOfIgnoredBytes(connection);
            if (const SocketOutcome outcome = receive(connection); outcome != SocketOutcome::Done)
                return outcome;
        }
        warnOfIgnoredBytes(connection);
        if (handleBatch(connection) == Next::Close)
            return SocketOutcome::Done;
        if (m_stop.isRaised() && (m_abort.isRaised() || !connection.hasPeerClosed()))
            return SocketOutcome::Stopped;
    }
}

SocketOutcome TcpListener::receive(Connection &connection)
{
    const bool mayIdle = m_settings.keepConnectionOpen && !connection.reader.isInFrame();
    SocketOutcome outcome = connection.receive(
        mayIdle ? Socket::Timeout::zero() : m_settings.receiveTimeout, m_stop);
    if (outcome == SocketOutcome::Stopped && connection.hasPeerClosed())
        outcome = connection.receive(frameStall, m_abort);
    // The peer may have begun to send just as it was replaced. That does not end its message.
    if (outcome == SocketOutcome::Closed && connection.link.wasReplaced()
        && connection.reader.isInFrame())
        return SocketOutcome::Failed;
    return outcome;
}

// Stopping waits for the frame in progress, unless the peer stops sending.
SocketOutcome TcpListener::receiveDespiteStop(Connection &connection)
{
    SocketOutcome outcome = receive(connection);
    if (outcome != SocketOutcome::Stopped)
        return outcome;
    // Without end bytes a timeout completes the message, so only the configured one may count.
    const bool isOpenEnded = connection.reader.endsWithConnection();
    const Socket::Timeout configured = m_settings.receiveTimeout;
    const bool usesConfigured = configured.count() > 0 && (isOpenEnded || configured < frameStall);
    outcome = connection.receive(usesConfigured ? configured : frameStall, m_abort);
    if (outcome == SocketOutcome::TimedOut && isOpenEnded && !usesConfigured)
        return SocketOutcome::Failed;
    return outcome;
}

void TcpListener::warnOfIgnoredBytes(Connection &connection)
{
    if (const qint64 count = connection.reader.takeAbandonedCount(); count > 0) {
        failed(connection.peer.text(),
               u"a new frame began in the middle of a frame; incomplete frames dropped: %1"_s.arg(
                   count),
               ErrorCode::Io, connection.reader.takeAbandoned());
    }
    // Later ones are reported together when the connection closes.
    if (!connection.reportedIgnoredBytes)
        connection.reportedIgnoredBytes = reportIgnoredBytes(connection);
    if (connection.reader.ignoredBytes() == 0 || connection.warnedOfIgnoredBytes)
        return;
    connection.warnedOfIgnoredBytes = true;
    Log::warning(logger, u"Bytes outside a frame were ignored"_s,
                 {{"channel", context().channelId()}, {"peer", connection.peer.text()}});
}

// Returns whether there were any.
bool TcpListener::reportIgnoredBytes(Connection &connection)
{
    const ByteExcerpt ignored = connection.reader.takeIgnored();
    if (ignored.size > 0)
        context().reportBadFrame(connection.peer.text() + u": bytes outside a frame were ignored"_s,
                                 ignored);
    return ignored.size > 0;
}

RawMessage TcpListener::envelope(const Connection &connection) const
{
    RawMessage message;
    message.form = m_settings.contentForm;
    message.sourceMap = {{u"localAddress"_s, connection.local.host},
                         {u"localPort"_s, qint32(connection.local.port)},
                         {u"remoteAddress"_s, connection.peer.host},
                         {u"remotePort"_s, qint32(connection.peer.port)}};
    return message;
}

TcpListener::Next TcpListener::handleFrame(Connection &connection, QByteArray content)
{
    connection.markAsSender();
    connection.expectReply();
    RawMessage message = envelope(connection);
    connection.reserved = connection.memory.admit(content.size());
    if (!connection.reserved)
        return Next::Close;
    const bool isText = message.form != ContentForm::Binary;
    const bool isTextBatch = isText && context().splitting() != Splitting::Off;
    const TextEncoding replyEncoding = m_encoding.forAnswerTo(content);
    MemorySource bytes(isTextBatch ? std::exchange(content, {}) : QByteArray());
    message.content = std::move(content);
    if (isText && !isTextBatch) {
        decodeMessage(message, m_encoding);
        connection.reserved = connection.memory.admit(message.content.size());
        if (!connection.reserved)
            return Next::Close;
    }

    message.error = connection.cutOffError();
    Next next = Next::Read;
    const auto answer = [&](const DispatchResult &result) {
        next = deliver(connection, result, replyEncoding);
    };
    const EarlyReply early{answer, maxBatchWait};
    DecodedBatch batch(bytes, m_encoding);
    auto unanswered = isTextBatch ? dispatchBatchOrReply(context(), std::move(message), batch,
                                                         {.earlyReply = early, .decoding = &batch})
                                  : context().dispatchOrReply(std::move(message), early);
    if (unanswered) {
        Result<DispatchResult> &result = *unanswered;
        if (!result) {
            // Close without replying, so that the peer cannot assume that the message was accepted.
            failed(
                connection.peer.text(),
                u"the message was rejected (%1); connection closed"_s.arg(result.error().message),
                result.error().code);
            return Next::Close;
        }
        // A peer that does not read must not hold up the others.
        if (result->response && connection.link.mayBlockSending(result->response->message.size()))
            result->permit.release();
        answer(*result);
    }
    return m_settings.keepConnectionOpen ? next : Next::Close;
}

TcpListener::Next TcpListener::handleBatch(Connection &connection)
{
    connection.markAsSender(); // Its first messages would be repeated if the frame were cut.
    connection.expectReply();
    FrameSource frame(connection.reader, [&] {
        const SocketOutcome outcome = receiveDespiteStop(connection);
        connection.batchBytes += connection.lastReceived;
        connection.expectReply();
        return outcome;
    });

    DecodedBatch text(frame, m_encoding);
    Next next = Next::Read;
    StreamOptions options;
    options.origin = BatchOrigin::Connection;
    options.decoding = &text;
    options.maxMessageBytes = m_settings.maxFrameBytes;
    options.reply = [&](const DispatchResult &result) {
        next = deliver(connection, result, text.answerEncoding());
    };
    options.errorAtEnd = [&connection] { return connection.cutOffError(); };
    options.onSplit = [&](qint64 unprocessedBytes) {
        connection.batchBytes = unprocessedBytes;
        if (connection.reserved)
            connection.reserved = connection.memory.hold(unprocessedBytes);
    };

    // A frame without end bytes may never end, so its messages cannot be held back.
    if (!connection.reader.endsWithConnection())
        options.earlyReply = {options.reply, maxBatchWait};
    const Result<DispatchResult> result = context().dispatchStream(envelope(connection), text,
                                                                   options);
    connection.batchBytes = 0;
    if (!result) {
        failedInFrame(connection,
                      u"the batch was not fully accepted (%1); connection closed"_s.arg(
                          result.error().message),
                      result.error().code);
        return Next::Close;
    }
    return m_settings.keepConnectionOpen ? next : Next::Close;
}

// Sends the reply, if any, and records the delivery.
TcpListener::Next TcpListener::deliver(Connection &connection, const DispatchResult &result,
                                       const TextEncoding &encoding)
{
    if (!result.response)
        return Next::Read;
    if (m_settings.replyOn != TcpListenerSettings::ReplyOn::NewConnection)
        connection.waiting->warnIfGone(result);
    const EncodedText encoded = encodeReply(*result.response, encoding);
    const QString error = reply(connection, encoded);
    if (!error.isEmpty())
        failed(connection.peer.text(), error);
    if (const auto warning = encoded.replyWarning(); warning && result.warn)
        result.warn(*warning);
    if (result.delivered)
        result.delivered(error);
    return error.isEmpty() || m_settings.replyOn == TcpListenerSettings::ReplyOn::NewConnection
        ? Next::Read
        : Next::Close;
}

// A binary reply stays Base64 until it is sent.
EncodedText TcpListener::encodeReply(const Response &response, const TextEncoding &encoding) const
{
    return {response.message,
            m_settings.contentForm == ContentForm::Binary ? TextEncoding() : encoding};
}

// Returns an error message, or an empty string on success.
QString TcpListener::reply(Connection &connection, const EncodedText &message)
{
    if (m_settings.replyOn == TcpListenerSettings::ReplyOn::NewConnection)
        return replyOnNewConnection(message, m_replyTls, m_abort);
    return send(connection.socket, message, m_abort);
}

Delivery TcpListener::respondToRecovered(const Response &response, const ConnectorMessage &,
                                         std::stop_token halted)
{
    if (m_settings.replyOn == TcpListenerSettings::ReplyOn::SameConnection) {
        return {false,
                u"The reply could not be sent: the message was recovered when the "
                "channel started, and its sender's connection is "
                "gone. \"Respond on\" a new connection would send it."_s};
    }
    StopSignal abortSignal; // m_abort is valid only while the listener runs.
    const std::stop_callback whenHalted(halted, [&abortSignal] { abortSignal.raise(); });
    const Result<SharedTls> tls = loadTls(context(), TlsRole::Client);
    const EncodedText encoded = encodeReply(response, m_encoding);
    const QString error = tls ? replyOnNewConnection(encoded, *tls, abortSignal)
                              : tls.error().message;
    if (!error.isEmpty())
        failed(SocketAddress{m_settings.replyHost, m_settings.replyPort}.text(), error);
    const std::optional<Diagnostic> warning = encoded.replyWarning();
    return {true, error, warning ? Diagnostics{*warning} : Diagnostics()};
}

QString TcpListener::replyOnNewConnection(const EncodedText &message, const SharedTls &tls,
                                          const StopSignal &abortSignal)
{
    Result<Socket> socket = openTcpConnection(context().limits().gate,
                                              {{m_settings.replyHost, m_settings.replyPort}, {}},
                                              tls, TcpTraffic::SendOnly, replyStall, abortSignal);
    if (!socket) {
        return u"the reply could not be sent to %1: %2"_s.arg(
            SocketAddress{m_settings.replyHost, m_settings.replyPort}.text(),
            socket.error().message);
    }
    const QString error = send(*socket, message, abortSignal);
    socket->finishSending();
    if (tls && error.isEmpty())
        awaitTlsClose(*socket, replyStall, abortSignal);
    return error;
}

QString TcpListener::send(Socket &socket, const EncodedText &message, const StopSignal &abortSignal)
{
    const bool isBinary = m_settings.contentForm == ContentForm::Binary;
    const std::optional<QByteArray> content = isBinary ? bytesFromBase64(message.bytes)
                                                       : message.bytes;
    if (!content)
        return u"the reply is not base64, as binary data has to be"_s;
    if (!m_settings.frame.canCarry(*content))
        return u"the reply contains the start or end bytes of the frame"_s;
    switch (socket.send(m_settings.frame.frame(*content), replyStall, abortSignal)) {
    case SocketOutcome::Done: return {};
    case SocketOutcome::Stopped: return u"the reply was cut off: the channel was halted"_s;
    case SocketOutcome::TimedOut:
        return u"the reply was not read by the peer within %1 ms"_s.arg(replyStall.count());
    case SocketOutcome::Closed:
    case SocketOutcome::Failed: break;
    }
    return u"the reply could not be sent: "_s + socket.errorText();
}

void TcpListener::closed(Connection &connection, SocketOutcome outcome)
{
    FrameReader &reader = connection.reader;
    const QString peer = connection.peer.text();
    const QString unfinished = u"in the middle of a frame, after %1 bytes"_s.arg(
        reader.pendingBytes());
    // The health checks of load balancers connect, send nothing, and end with a reset.
    const bool isProbe = !connection.hasReceived && !m_isClientConnected
        && connection.socket.errorText().toStdString()
            == std::generic_category().message(ECONNRESET);
    reportIgnoredBytes(connection);
    if (!connection.reserved)
        failedInFrame(connection, connection.reserved.error().message + u"; connection closed"_s,
                      connection.reserved.error().code);
    else if (reader.isTooLong())
        failedInFrame(
            connection,
            u"a frame of more than %1 bytes, the limit; connection closed, nothing stored"_s.arg(
                m_settings.maxFrameBytes));
    else if (outcome == SocketOutcome::Failed && connection.link.wasReplaced())
        failedInFrame(connection, u"a new connection replaced this one "_s + unfinished);
    else if (outcome == SocketOutcome::Failed && !isProbe)
        failedInFrame(connection, connection.socket.errorText());
    else if (outcome == SocketOutcome::TimedOut && reader.isInFrame())
        failedInFrame(connection,
                      u"no data received for %1 ms "_s.arg(m_settings.receiveTimeout.count())
                          + unfinished);
    else if (outcome == SocketOutcome::Closed && reader.isInFrame())
        failedInFrame(connection, u"the peer closed the connection "_s + unfinished);
    else if (outcome == SocketOutcome::Done && !m_settings.keepConnectionOpen && reader.findFrame())
        failedInFrame(connection,
                      u"a further message was not read, because Keep Connection Open is off"_s);
    context().connectionChanged(ConnectionState::Disconnected, peer);
}

void TcpListener::failedInFrame(const Connection &connection, const QString &why, ErrorCode code)
{
    failed(connection.peer.text(), why, code, connection.reader.unfinishedFrame());
}

void TcpListener::failed(const QString &peer, const QString &why, ErrorCode code,
                         const ByteExcerpt &badFrame)
{
    Log::warning(logger, u"Connection failure"_s,
                 {{"channel", context().channelId()}, {"peer", peer}, Log::reason({code, why})});
    context().reportBadFrame(peer + QLatin1String(": ") + why, badFrame);
    context().reportSourceError(peer + QLatin1String(": ") + why);
}

} // namespace millrace
