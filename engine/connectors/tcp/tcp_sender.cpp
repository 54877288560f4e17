// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/connectors/tcp/tcp_sender.h"

#include "engine/base/literals.h"
#include "engine/base/log.h"
#include "engine/connectors/retry_properties.h"
#include "engine/connectors/send_failure.h"
#include "engine/connectors/shared_properties.h"
#include "engine/connectors/tcp/tcp_settings.h"
#include "engine/connectors/tcp_connect.h"
#include "engine/connectors/template_bytes.h"
#include "engine/connectors/tls_properties.h"
#include "engine/datatype/hl7v2/hl7v2_header.h"
#include "engine/datatype/hl7v2/response_validator.h"

#include <QRegularExpression>

#include <algorithm>
#include <limits>

namespace millrace {

namespace {

constexpr qint64 maxInt = std::numeric_limits<qint32>::max();
constexpr qsizetype maxRememberedIds = 1000;

QString transport()
{
    return u"TCP Sender"_s;
}

// Converts a timeout to a deadline. Zero means no deadline.
class Deadline
{
public:
    explicit Deadline(Socket::Timeout timeout)
        : m_isSet(timeout.count() > 0), m_end(std::chrono::steady_clock::now() + timeout)
    {}
    bool hasPassed() const { return m_isSet && std::chrono::steady_clock::now() > m_end; }
    Socket::Timeout remaining() const
    {
        if (!m_isSet)
            return Socket::Timeout::zero();
        return std::max(
            Socket::Timeout(1),
            std::chrono::ceil<Socket::Timeout>(m_end - std::chrono::steady_clock::now()));
    }

private:
    const bool m_isSet;
    const std::chrono::steady_clock::time_point m_end;
};

// Reads the addresses, which are templates and so can differ per message.
Result<ConnectionKey> readKey(const PropertyTree &properties)
{
    ConnectionKey key;
    key.remote.host = properties.trimmed("remoteAddress");
    if (key.remote.host.isEmpty())
        return Error{ErrorCode::Invalid, u"remoteAddress is empty"_s};
    ASSIGN_OR_RETURN(const quint16 port, readPort(properties, "remotePort"));
    key.remote.port = port;
    if (properties.flag("overrideLocalBinding", false)) {
        ASSIGN_OR_RETURN(const qint64 localPort, readNumber(properties, "localPort", 0, 0, 65535));
        key.local = {properties.trimmed("localAddress"), quint16(localPort)};
    }
    return key;
}

QString senderAddress(const PropertyTree &properties)
{
    return properties.flag("serverMode", false)
        ? hostAndPort(properties, "localAddress", "localPort")
        : hostAndPort(properties, "remoteAddress", "remotePort");
}

// How long a better response may take after a repeated one, if no timeout is set.
constexpr Socket::Timeout repeatedReplyWait{5000};

// Returns the MSA segment of an HL7 v2 acknowledgment, or nothing.
QByteArray verdictOf(QByteArray reply)
{
    reply.replace('\n', '\r').prepend('\r').append('\r');
    const qsizetype start = reply.indexOf("\rMSA") + 1;
    return start > 0 ? reply.sliced(start, reply.indexOf('\r', start) - start) : QByteArray();
}

// Says what is wrong with the bytes that have arrived in place of a response. Returns an empty
// string if there were none. `ignored` are those outside a frame.
QString describeBadResponse(const FrameReader &reader, const ByteExcerpt &ignored,
                            const FrameFormat &format)
{
    const auto hex = [](const QByteArray &bytes) {
        return u"0x"_s + QString::fromLatin1(bytes.toHex().toUpper());
    };
    if (reader.isInFrame()) {
        return u"%1 bytes were received without the end of message bytes %2"_s
            .arg(reader.unfinishedFrame().size)
            .arg(hex(format.end));
    }
    if (reader.ignoredBytes() == 0)
        return {};

    const QString missing = u"%1 bytes were received without the start of message bytes %2"_s
                                .arg(reader.ignoredBytes())
                                .arg(hex(format.start));
    return ignored.head.isEmpty() ? missing
                                  : missing + u"; the first is "_s + hex(ignored.head.left(1));
}

} // namespace

Result<TcpSenderSettings> TcpSenderSettings::from(const PropertyTree &properties,
                                                  qint64 maxFrameBytes)
{
    ASSIGN_OR_RETURN(const FrameFormat frame, readFrameFormat(properties));
    const Result<qint64> bufferSize = readBufferSize(properties);
    const Result<qint64> sendTimeout = readNumber(properties, "sendTimeout", 5000, 0, maxInt);
    const Result<qint64> responseTimeout = readNumber(properties, "responseTimeout", 5000, 0,
                                                      maxInt);
    for (const Result<qint64> *each : {&bufferSize, &sendTimeout, &responseTimeout}) {
        if (!*each)
            return each->error();
    }

    TcpSenderSettings s;
    s.serverMode = properties.flag("serverMode", false);
    if (s.serverMode) {
        ASSIGN_OR_RETURN(const qint64 maxConnections,
                         readNumber(properties, "maxConnections", 10, 1, 100000));
        s.maxConnections = int(maxConnections);
        if (const auto port = readPort(properties, "localPort");
            !port && !properties.value("localPort").contains('$'))
            return port.error();
    }

    s.frame = frame;
    s.bufferSize = *bufferSize;
    s.sendTimeout = Socket::Timeout(*sendTimeout);
    s.responseTimeout = Socket::Timeout(*responseTimeout);
    s.keepConnectionOpen = properties.flag("keepConnectionOpen", false);
    s.ignoreResponse = properties.flag("ignoreResponse", false);
    s.queueOnResponseTimeout = properties.flag("queueOnResponseTimeout", true);
    s.dataTypeBinary = properties.flag("dataTypeBinary", false);
    s.severalQueueThreads = properties.flag("destinationConnectorProperties/queueEnabled", false)
        && properties.number("destinationConnectorProperties/threadCount", 1) > 1;
    s.maxFrameBytes = maxFrameBytes;
    return s;
}

ConnectorType TcpSender::descriptor()
{
    ConnectorType type;
    type.transportName = u"TCP Sender"_s;
    type.mode = ConnectorMode::Destination;
    type.propertiesClass = "com.mirth.connect.connectors.tcp.TcpDispatcherProperties";
    type.properties = propertySpecs();
    type.elementClasses = frameElementClasses();
    type.otherSettings = mllpV2Settings();
    type.summary = senderAddress;
    type.payloadKey = "template";
    type.expectsPayload = true;
    type.externalResources = externalResources;
    type.createDestination = create;
    type.awaitsReply = true;
    addNackSetting(type);
    type.getsReplyContent = [](const PropertyTree &settings) {
        return !settings.flag("ignoreResponse", false);
    };
    type.completeSimulatedResponse = [](const OutgoingMessage &message, Response &response) {
        if (message.properties->flag("ignoreResponse", false))
            response = {};
        if (response.status == MessageStatus::Sent)
            response.statusMessage = u"Message successfully sent."_s;
    };

    type.addAction(testConnectionAction("remotePort"), [](const ActionRequest &request) {
        return testTcpConnection(request, "localAddress");
    });

    addTlsSettings(type, {TlsRole::Client, TlsRole::Server});
    type.showWhile({"localAddress", "localPort"}, [](const PropertyTree &settings) {
        return settings.flag("serverMode", false) || settings.flag("overrideLocalBinding", false);
    });

    const auto readsResponse = [](const PropertyTree &settings) {
        return !settings.flag("ignoreResponse", false);
    };

    type.showWhile({"destinationConnectorProperties/validateResponse"}, readsResponse);
    type.showWhile({"charsetEncoding"}, [=](const PropertyTree &settings) {
        return !settings.flag("dataTypeBinary", false) || readsResponse(settings);
    });
    return type;
}

std::vector<PropertySpec> TcpSender::propertySpecs()
{
    const std::vector<PropertySpec> own = {
        {.key = "serverMode",
         .kind = PropertyKind::Choice,
         .defaultValue = "false",
         .label = SpecText::tr("Mode"),
         .help = SpecText::tr("A client connects to the remote host. A server listens on the local "
                              "port and sends each message to all connected clients."),
         .choices = {{"false", SpecText::tr("Client")}, {"true", SpecText::tr("Server")}},
         .rank = PropertyRank::Rare},
        {.key = "remoteAddress",
         .kind = PropertyKind::HostName,
         .defaultValue = "127.0.0.1",
         .label = SpecText::tr("Remote address"),
         .help = SpecText::tr("The host to send messages to."),
         .use = PropertyUse::Template,
         .shownWhenKey = "serverMode",
         .shownWhenValues = {"false"},
         .validate = notEmpty},
        {.key = "remotePort",
         .kind = PropertyKind::Port,
         .defaultValue = "6660",
         .label = SpecText::tr("Remote port"),
         .help = SpecText::tr("The port on that host."),
         .use = PropertyUse::Template,
         .shownWhenKey = "serverMode",
         .shownWhenValues = {"false"},
         .validate = portOrTemplate,
         .requiredWhen = always},
        {.key = "overrideLocalBinding",
         .kind = PropertyKind::Flag,
         .defaultValue = "false",
         .label = SpecText::tr("Override local binding"),
         .help = SpecText::tr("If off, the operating system chooses the local address and port."),
         .shownWhenKey = "serverMode",
         .shownWhenValues = {"false"},
         .rank = PropertyRank::Rare},
        {.key = "localAddress",
         .kind = PropertyKind::HostName,
         .defaultValue = "0.0.0.0",
         .label = SpecText::tr("Local address"),
         .help = SpecText::tr("The address to listen on in server mode, or to connect from if the "
                              "local binding is overridden."),
         .use = PropertyUse::Template,
         .requiredWhen = always,
         .rank = PropertyRank::Rare},
        {.key = "localPort",
         .kind = PropertyKind::Port,
         .defaultValue = "0",
         .label = SpecText::tr("Local port"),
         .help = SpecText::tr("The port to listen on in server mode, or to connect from if the "
                              "local binding is overridden. For a client, 0 selects a free port."),
         .use = PropertyUse::Template,
         .choices = {{"0", SpecText::tr("any")}},
         .rank = PropertyRank::Rare},
        {.key = "sendTimeout",
         .kind = PropertyKind::Duration,
         .defaultValue = "5000",
         .label = SpecText::tr("Send timeout"),
         .help = SpecText::tr(
             "Milliseconds that a connection stays open without a message; 0 never closes it."),
         .choices = {{"0", SpecText::tr("no limit")}},
         .shownWhenKey = "keepConnectionOpen",
         .shownWhenValues = {"true"},
         .validate = numberBetween(0, maxInt)},
        bufferSizeSpec(),
        {.key = "maxConnections",
         .kind = PropertyKind::Number,
         .defaultValue = "10",
         .label = SpecText::tr("Max connections"),
         .help = SpecText::tr("The maximum number of client connections in server mode."),
         .shownWhenKey = "serverMode",
         .shownWhenValues = {"true"},
         .validate = numberBetween(1, 100000),
         .rank = PropertyRank::Rare},
        {.key = "keepConnectionOpen",
         .kind = PropertyKind::Flag,
         .defaultValue = "false",
         .label = SpecText::tr("Keep connection open"),
         .help = SpecText::tr("If off, a new connection is opened for each message."),
         .shownWhenKey = "serverMode",
         .shownWhenValues = {"false"}},
        {.key = "checkRemoteHost",
         .kind = PropertyKind::Flag,
         .defaultValue = "false",
         .label = SpecText::tr("Check remote host"),
         .help = SpecText::tr("Millrace never reuses a connection that the remote host has "
                              "closed, regardless of this setting."),
         .shownWhenKey = "keepConnectionOpen",
         .shownWhenValues = {"true"}},
        {.key = "responseTimeout",
         .kind = PropertyKind::Duration,
         .defaultValue = "5000",
         .label = SpecText::tr("Response timeout"),
         .help = SpecText::tr("The timeout in milliseconds for connecting, sending and receiving "
                              "the response. 0 means no timeout."),
         .choices = {{"0", SpecText::tr("no timeout")}},
         .validate = numberBetween(0, maxInt)},
        {.key = "ignoreResponse",
         .kind = PropertyKind::Flag,
         .defaultValue = "false",
         .label = SpecText::tr("Ignore response"),
         .help = SpecText::tr("Marks the message as sent once the remote host has received it, "
                              "without waiting for a response.")},
        {.key = "queueOnResponseTimeout",
         .kind = PropertyKind::Flag,
         .defaultValue = "true",
         .label = SpecText::tr("Queue on response timeout"),
         .help = SpecText::tr("If off, a response timeout is an error. If on, a message may be "
                              "sent twice when only its response was lost."),
         .shownWhenKey = "ignoreResponse",
         .shownWhenValues = {"false"}},
        {.key = "dataTypeBinary",
         .kind = PropertyKind::Flag,
         .defaultValue = "false",
         .label = SpecText::tr("Binary data"),
         .help = SpecText::tr("Decodes the template from Base64 before sending it."),
         .rank = PropertyRank::Rare,
         .group = PropertyGroup::Content},
        charsetSpec(),
        {.key = "template",
         .kind = PropertyKind::MultiLine,
         .defaultValue = "${message.encodedData}",
         .label = SpecText::tr("Template"),
         .help = SpecText::tr("The content to send between the start and end bytes."),
         .use = PropertyUse::Template,
         .target = TemplateTarget::Content},
    };
    return joinSpecs({destinationConnectorSpecs({.validateResponse = "true"}), frameSpecs(), own});
}

std::vector<ExternalResource> TcpSender::externalResources(const PropertyTree &properties)
{
    if (properties.flag("serverMode", false)) {
        return {{ExternalResource::Kind::Listens, "localPort",
                 fixedText(properties, "localAddress", u"0.0.0.0"_s),
                 fixedPort(properties, "localPort")}};
    }
    return {{ExternalResource::Kind::Connects, "remoteAddress",
             fixedText(properties, "remoteAddress"), fixedPort(properties, "remotePort")}};
}

Result<std::unique_ptr<DestinationConnector>> TcpSender::create(ConnectorContext &context)
{
    Result<TcpSenderSettings> settings = TcpSenderSettings::from(context.config().properties,
                                                                 context.limits().maxFrameBytes);
    if (!settings)
        return settings.error();
    Result<TextEncoding> encoding = TextEncoding::from(context.config().properties);
    if (!encoding)
        return encoding.error();
    return std::unique_ptr<DestinationConnector>(std::make_unique<TcpSender>(
        context, std::move(settings).value(), std::move(encoding).value()));
}

TcpSender::TcpSender(ConnectorContext &context, TcpSenderSettings settings, TextEncoding encoding)
    : DestinationConnector(context), m_settings(std::move(settings)),
      m_encoding(std::move(encoding))
{}

Result<void> TcpSender::start()
{
    const Result<SharedTls> tls = loadTls(
        context(), m_settings.serverMode ? TlsRole::Server : TlsRole::Client);
    if (!tls)
        return tls.error();
    m_tls = *tls;
    if (m_settings.serverMode)
        return listen();
    if (m_settings.keepConnectionOpen)
        m_connections.start(
            m_settings.sendTimeout,
            [this](const ConnectionKey &key) {
                context().connectionChanged(ConnectionState::Disconnected, key.remote.text());
            },
            std::bind_front(&TcpSender::checkUnread, this));
    return {};
}

Result<void> TcpSender::listen()
{
    PropertyTree address;
    for (const auto &[key, target] : {std::pair("localAddress", TemplateTarget::Host),
                                      std::pair("localPort", TemplateTarget::Port)}) {
        ASSIGN_OR_RETURN(const auto text,
                         context().render(TemplateText(properties().value(key)), target));
        address.set(key, text);
    }
    ASSIGN_OR_RETURN(const quint16 port, readPort(address, "localPort"));
    ASSIGN_OR_RETURN(
        Socket listening,
        Socket::listenOn(context().limits().gate, address.trimmed("localAddress"), port));
    m_clients = std::make_unique<TcpClients>(context(), m_tls, m_settings.maxConnections);
    return m_clients->start(std::move(listening));
}

void TcpSender::stop()
{
    m_clients.reset();
    m_connections.stop();
}

QString TcpSender::endpoint() const
{
    return senderAddress(properties());
}

Response TcpSender::send(const OutgoingMessage &message, std::stop_token stop)
{
    const Result<ConnectionKey> key = m_settings.serverMode
        ? Result<ConnectionKey>(ConnectionKey{m_clients->address(), {}})
        : readKey(*message.properties);
    if (!key)
        return failure(MessageStatus::Queued, SendResult::NotSent, endpoint(),
                       u"Error sending message"_s, key.error().message);
    const QByteArray text = message.value("template");
    const Result<QByteArray> content = templateBytes(
        message, text, m_settings.dataTypeBinary ? ContentForm::Binary : ContentForm::Text,
        m_encoding);
    if (!content)
        return failure(MessageStatus::Error, SendResult::NotSent, key->remote.text(),
                       u"Error sending message"_s, content.error().message);
    if (!m_settings.frame.canCarry(*content))
        return failure(MessageStatus::Error, SendResult::NotSent, key->remote.text(),
                       u"Error sending message"_s,
                       u"the content contains the start or end bytes of the frame"_s);

    StopSignal stopSignal;
    const std::stop_callback wake(stop, [&stopSignal] { stopSignal.raise(); });
    const bool reuses = m_settings.serverMode || m_settings.keepConnectionOpen;
    const Request request{m_settings.frame.frame(*content),
                          reuses ? controlIdOf(text, {}) : QByteArray(), message.message};
    Response response = m_settings.serverMode
        ? sendToClients(*message.message, request, stopSignal, stop)
        : sendToServer(*key, request, stopSignal);
    if (response.status == MessageStatus::Sent && !m_settings.ignoreResponse
        && message.properties->flag("destinationConnectorProperties/validateResponse", true))
        response.check = ResponseCheck::Validate;
    return response;
}

Response TcpSender::sendToServer(const ConnectionKey &key, const Request &request,
                                 const StopSignal &stop)
{
    std::optional<PooledConnection> connection;
    if (m_settings.keepConnectionOpen) {
        connection = m_connections.take(
            key, m_settings.severalQueueThreads ? ConnectionOwner::Own : ConnectionOwner::Any);
    }
    if (!connection) {
        Result<Socket> connected = connect(key, stop);
        if (!connected)
            return failure(MessageStatus::Queued, SendResult::NotSent, key.remote.text(),
                           u"Error connecting to "_s + key.remote.text(),
                           connected.error().message);
        connection = PooledConnection{std::move(connected).value()};
    }

    bool isReusable = false;
    const Response response = exchange(*connection, request, stop, isReusable);
    if (isReusable && m_settings.keepConnectionOpen) {
        m_connections.put(key, *std::move(connection));
        return response;
    }
    connection->socket.finishSending();
    if (m_tls && m_settings.ignoreResponse && response.status == MessageStatus::Sent)
        awaitTlsClose(connection->socket, m_settings.responseTimeout, stop);
    context().connectionChanged(ConnectionState::Disconnected, key.remote.text());
    return response;
}

Response TcpSender::sendToClients(ConnectorMessage &message, const Request &request,
                                  const StopSignal &stop, std::stop_token token)
{
    std::vector<Response> responses;
    const auto sendToOne = [&](PooledConnection &client) {
        checkUnread(std::exchange(client.unread, {}), client.lastVerdict);
        bool isReusable = false;
        responses.push_back(exchange(client, request, stop, isReusable));
        return isReusable;
    };
    m_clients->forEach(sendToOne, std::move(token));

    const SocketAddress &address = m_clients->address();
    const auto sentCount = qint32(
        std::ranges::count(responses, MessageStatus::Sent, &Response::status));
    ValueMap &map = message.connectorMap;
    map.insert(u"allResponses"_s, ValueList(responses.begin(), responses.end()));
    map.insert(u"localAddress"_s, address.host);
    map.insert(u"localPort"_s, qint32(address.port));
    map.insert(u"numberOfClients"_s, qint32(responses.size()));
    map.insert(u"successfulSends"_s, sentCount);
    if (responses.empty())
        return failure(MessageStatus::Queued, SendResult::NotSent, address.text(),
                       u"No client is connected"_s);

    // A halt must not make the remaining clients miss the message.
    const auto queued = std::ranges::find(responses, MessageStatus::Queued, &Response::status);
    if (queued != responses.end() && (sentCount == 0 || stop.isRaised()))
        return *queued;
    if (sentCount == 0)
        return responses.front();
    // Clients have no identity, so a retry could only repeat the message for all of them.
    if (sentCount < std::ssize(responses))
        message.addWarning(
            diagnostic("partial-delivery"_code,
                       {QString::number(sentCount), QString::number(responses.size())}));
    Response response = *std::ranges::find(responses, MessageStatus::Sent, &Response::status);
    response.statusMessage = u"Message successfully sent to %1 of %2"_s.arg(sentCount).arg(
        responses.size());
    return response;
}

Result<Socket> TcpSender::connect(const ConnectionKey &key, const StopSignal &stop)
{
    Result<Socket> socket = openTcpConnection(context().limits().gate, key, m_tls,
                                              m_settings.ignoreResponse ? TcpTraffic::SendOnly
                                                                        : TcpTraffic::TwoWay,
                                              m_settings.responseTimeout, stop);
    if (socket)
        context().connectionChanged(ConnectionState::Connected, key.remote.text());
    return socket;
}

Response TcpSender::exchange(PooledConnection &connection, const Request &request,
                             const StopSignal &stop, bool &isReusable)
{
    const QString what = u"Error sending message"_s;
    Socket &socket = connection.socket;
    const QString peer = socket.peerAddress().text();
    switch (socket.send(request.frame, m_settings.responseTimeout, stop)) {
    case SocketOutcome::Done: break;
    case SocketOutcome::TimedOut:
        return failure(MessageStatus::Queued, SendResult::MayHaveArrived, peer, what,
                       u"the peer did not accept the data within %1 ms"_s.arg(
                           m_settings.responseTimeout.count()));
    case SocketOutcome::Stopped:
        return failure(MessageStatus::Queued, SendResult::MayHaveArrived, peer, what,
                       u"the channel was halted"_s);
    case SocketOutcome::Closed:
    case SocketOutcome::Failed:
        return failure(MessageStatus::Queued, SendResult::MayHaveArrived, peer, what,
                       socket.errorText());
    }

    if (m_settings.ignoreResponse) {
        isReusable = true;
        Response response;
        response.statusMessage = u"Message successfully sent."_s;
        return response;
    }

    QByteArrayList &earlierIds = connection.requestIds;
    earlierIds.removeOne(request.controlId);
    const Response response = receiveReply(connection, *request.message, stop, isReusable);
    if (!request.controlId.isEmpty())
        earlierIds.append(request.controlId);
    if (earlierIds.size() > maxRememberedIds)
        earlierIds.removeFirst();
    return response;
}

Response TcpSender::receiveReply(PooledConnection &connection, ConnectorMessage &message,
                                 const StopSignal &stop, bool &isReusable)
{
    const QString what = u"Error receiving response"_s;
    Socket &socket = connection.socket;
    const QString peer = socket.peerAddress().text();
    FrameReader reader(m_settings.frame, m_settings.maxFrameBytes);
    QByteArray buffer(m_settings.bufferSize, Qt::Uninitialized);
    std::optional<QByteArray> content;
    std::optional<QByteArray> repeated;
    bool hasLateReply = false;
    SocketOutcome outcome = SocketOutcome::Done;

    // The response must begin within the timeout, even if the peer sends other bytes. After that,
    // the timeout applies only to inactivity.
    const Deadline deadline(m_settings.responseTimeout);
    while (!content && !reader.isTooLong() && outcome == SocketOutcome::Done) {
        QByteArrayView received;
        const Socket::Timeout wait = repeated && m_settings.responseTimeout.count() == 0
            ? repeatedReplyWait
            : deadline.remaining();
        outcome = socket.receive(buffer, received,
                                 reader.isInFrame() ? m_settings.responseTimeout : wait, stop);
        reader.feed(received);
        content = outcome == SocketOutcome::Closed || outcome == SocketOutcome::TimedOut
            ? reader.takeUnterminated()
            : reader.takeFrame();
        // In HL7's enhanced mode, a peer acknowledges each message twice.
        while (
            content && !connection.requestIds.isEmpty()
            && connection.requestIds.contains(acknowledgedControlId(m_encoding.decode(*content)))) {
            if (!connection.lastVerdict.isEmpty()
                && verdictOf(m_encoding.decode(*content)) == connection.lastVerdict)
                repeated = content;
            hasLateReply = true;
            checkLateReply(*content, connection.lastVerdict);
            content = reader.takeFrame();
        }
        if (!content && outcome == SocketOutcome::Done && !reader.isInFrame()
            && deadline.hasPassed())
            outcome = SocketOutcome::TimedOut;
    }

    // Either the peer gives every message the same acknowledgment, and a retry would repeat this
    // message, or it has not acknowledged this one. Only the user can find out which.
    if (!content && repeated && outcome == SocketOutcome::TimedOut && !reader.isInFrame()) {
        Response response = failure(
            MessageStatus::Error, SendResult::MayHaveArrived, socket.peerAddress().text(),
            u"Error receiving response"_s,
            u"the only response repeats the acknowledgment of an earlier message; check whether "
            "the peer has this one before you send it again"_s);
        response.retry = SendRetry::Never;
        return response;
    }

    if (content) {
        isReusable = outcome != SocketOutcome::Closed;
        if (socket.wasCutOff())
            message.addWarning(diagnostic("damaged-response/tls"_code));
        Response response;
        response.message = m_encoding.decode(*content);
        if (const std::optional<Diagnostic> warning = m_encoding.mismatchWith(response.message))
            message.addWarning(*warning);
        connection.lastVerdict = verdictOf(response.message);
        m_lateReplies.remember(response.message, message.messageId);
        while (const std::optional<QByteArray> further = reader.takeFrame())
            checkLateReply(*further, connection.lastVerdict);
        response.statusMessage = u"Message successfully sent."_s;
        return response;
    }

    const ByteExcerpt ignored = reader.takeIgnored();
    if (ignored.size > 0)
        context().reportBadFrame(peer + u": bytes outside a frame were ignored"_s, ignored);
    if (const ByteExcerpt frame = reader.unfinishedFrame(); frame.size > 0)
        context().reportBadFrame(peer + u": the frame of the response is incomplete"_s, frame);
    const QString badResponse = hasLateReply && !reader.isInFrame()
        ? u"only the acknowledgment of an earlier message was received"_s
        : describeBadResponse(reader, ignored, m_settings.frame);

    // A peer that has begun to answer has read the message, and a retry would repeat it.
    const bool isCutOff = reader.isInFrame()
        && (outcome == SocketOutcome::Closed || outcome == SocketOutcome::Failed);
    if (reader.isTooLong() || isCutOff) {
        return withoutRetry(failure(
            MessageStatus::Error, SendResult::MayHaveArrived, peer, what,
            reader.isTooLong()
                ? u"a frame of more than %1 bytes, the limit"_s.arg(m_settings.maxFrameBytes)
                : u"the peer closed the connection in the middle of its response"_s));
    }

    switch (outcome) {
    case SocketOutcome::TimedOut: {
        const MessageStatus status = m_settings.queueOnResponseTimeout ? MessageStatus::Queued
                                                                       : MessageStatus::Error;
        Response response = failure(status, SendResult::MayHaveArrived, peer,
                                    u"Timeout waiting for response"_s, badResponse);
        if (badResponse.isEmpty())
            response.error += u": no data received for %1 ms"_s.arg(
                m_settings.responseTimeout.count());
        return response;
    }
    case SocketOutcome::Stopped:
        return failure(MessageStatus::Queued, SendResult::MayHaveArrived, peer, what,
                       u"the channel was halted"_s);
    case SocketOutcome::Closed:
        return failure(MessageStatus::Queued, SendResult::MayHaveArrived, peer, what,
                       badResponse.isEmpty()
                           ? u"the peer closed the connection without a response"_s
                           : u"the peer closed the connection; "_s + badResponse);
    case SocketOutcome::Done:
    case SocketOutcome::Failed: break;
    }

    return failure(MessageStatus::Queued, SendResult::MayHaveArrived, peer, what,
                   socket.errorText());
}

// `unread` has arrived while the connection was idle.
void TcpSender::checkUnread(const QByteArray &unread, const QByteArray &lastVerdict)
{
    if (unread.isEmpty() || m_settings.ignoreResponse)
        return;
    FrameReader reader(m_settings.frame, m_settings.maxFrameBytes);
    reader.feed(unread);
    while (const std::optional<QByteArray> reply = reader.takeFrame())
        checkLateReply(*reply, lastVerdict);
}

void TcpSender::checkLateReply(const QByteArray &reply, const QByteArray &lastVerdict)
{
    const QByteArray text = m_encoding.decode(reply);
    if (verdictOf(text) != lastVerdict)
        m_lateReplies.examine(text);
}

Response TcpSender::failure(MessageStatus status, SendResult result, const QString &peer,
                            const QString &what, const QString &detail)
{
    const Response response = sendFailure(status, result, transport(), what, detail);
    Log::debug("connector.tcp", u"A message could not be sent"_s,
               {{"channel", context().channelId()},
                {"connector", QString::number(context().config().metaDataId)},
                Log::confidential("peer", peer),
                Log::confidential("reason", response.statusMessage)});
    const QString place = what.endsWith(peer) ? QString() : peer + u": "_s;
    context().connectionChanged(ConnectionState::Failure, place + response.statusMessage);
    return response;
}

} // namespace millrace
