// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/connectors/dicom/dicom_listener.h"

#include "engine/base/budget.h"
#include "engine/base/literals.h"
#include "engine/base/log.h"
#include "engine/channel/spi/streamed_attachments.h"
#include "engine/connectors/dicom/dicom_object.h"
#include "engine/connectors/dicom/dicom_settings.h"
#include "engine/connectors/shared_properties.h"
#include "engine/connectors/tls_properties.h"
#include "engine/net/in_flight_budget.h"

#include <QRegularExpression>

namespace millrace {

namespace {

constexpr int maxAssociations = 100;
constexpr char dicomHostKey[] = "listenerConnectorProperties/host";
constexpr char dicomPortKey[] = "listenerConnectorProperties/port";

// Private classes cannot be told apart, so all of them count as storage classes.
bool isStorageClass(const QByteArray &uid)
{
    static const QRegularExpression storage(
        uR"(^1\.2\.840\.10008\.(5\.1\.4\.(1\.1\..+|34\.(1|7|10)|(38|39|43|44|45)\.1))"
        uR"(|5\.1\.1\.(27|29|30)|1\.9)$)"_s);
    return !uid.startsWith("1.2.840.10008.") || QString::fromLatin1(uid).contains(storage);
}

bool acceptsSyntax(const PropertyTree &properties, const QByteArray &uid)
{
    if (uid == DicomUid::implicitLittle || properties.flag("defts", false))
        return uid == DicomUid::implicitLittle;
    if (uid == DicomUid::explicitBig)
        return properties.flag("bigEndian", false);
    if (properties.flag("nativeData", false))
        return uid == DicomUid::explicitLittle;
    // JPIP transfers only a link to the pixel data.
    static const QRegularExpression complete(
        uR"(^1\.2\.840\.10008\.1\.2\.(1|1\.9[89]|5|4\.(?!9[45]$|20[45]$)[\d.]{1,8})$)"_s);
    return QString::fromLatin1(uid).contains(complete);
}

// Follows the peer's order, but never makes it compress with loss if it offers an alternative.
std::optional<QByteArray> chooseStorageSyntax(const PropertyTree &properties,
                                              const PresentationContext &proposed)
{
    static const QRegularExpression lossy(uR"(\.1\.2\.4\.(?!(57|70|80|90|92|110|201|202)$))"_s);
    if (proposed.sopClass != DicomUid::verification && !isStorageClass(proposed.sopClass))
        return std::nullopt;
    QByteArray fallback;
    for (const QByteArray &syntax : proposed.syntaxes) {
        if (!acceptsSyntax(properties, syntax))
            continue;
        if (!QString::fromLatin1(syntax).contains(lossy))
            return syntax;
        if (fallback.isEmpty())
            fallback = syntax;
    }
    return fallback;
}

void addAssociateValues(ValueMap &map, const QString &prefix, const AssociatePdu &pdu)
{
    map.insert(prefix + "ProtocolVersion"_L1, qint32(pdu.protocolVersion));
    map.insert(prefix + "ImplClassUID"_L1, QString::fromLatin1(pdu.implementationClass));
    map.insert(prefix + "ImplVersionName"_L1, QString::fromLatin1(pdu.implementationVersion));
    map.insert(prefix + "ApplicationContext"_L1, QString::fromLatin1(pdu.applicationContext));
    ValueObject contexts;
    for (const PresentationContext &context : pdu.contexts) {
        const QString id = QString::number(context.id);
        contexts.emplace_back(id,
                              u"PresentationContext[id = %1, result = %2, as = %3, ts = %4]"_s.arg(
                                  id, QString::number(int(context.answer)),
                                  QString::fromLatin1(context.sopClass),
                                  QString::fromLatin1(context.syntaxes.join(' '))));
    }
    map.insert(prefix + "PresentationContexts"_L1, std::move(contexts));
}

ValueMap sourceMapOf(const DicomAssociation &association)
{
    const AssociatePdu &request = association.request();
    const SocketAddress local = association.socket().localAddress();
    const SocketAddress remote = association.socket().peerAddress();
    ValueMap map = {
        {u"localApplicationEntityTitle"_s, QString::fromLatin1(request.calledTitle)},
        {u"remoteApplicationEntityTitle"_s, QString::fromLatin1(request.callingTitle)},
        {u"localAddress"_s, local.host},
        {u"localPort"_s, qint32(local.port)},
        {u"remoteAddress"_s, remote.host},
        {u"remotePort"_s, qint32(remote.port)},
    };

    addAssociateValues(map, u"associateRQ"_s, request);
    addAssociateValues(map, u"associateAC"_s, association.acceptance());
    if (const auto &identity = request.identity) {
        const QStringList types{u"USERNAME"_s, u"USERNAME_PASSCODE"_s, u"KERBEROS"_s, u"SAML"_s};
        const int type = int(identity->type);
        map.insert(u"username"_s, QString::fromUtf8(identity->username));
        map.insert(u"passcode"_s, QString::fromUtf8(identity->passcode));
        map.insert(u"userIdentityType"_s, types.value(type - 1, QString::number(type)));
    }
    return map;
}

// Moves the data set out of `request`, so that a large image is not held twice.
Result<RawMessage> takeDicomFile(DimseMessage &request, const QByteArray &syntax)
{
    const DicomObject object{dicomUidIn(request.command, DimseTag::affectedClass),
                             dicomUidIn(request.command, DimseTag::affectedInstance), syntax,
                             std::exchange(request.data, std::nullopt).value_or(QByteArray())};
    if (object.sopClass.isEmpty() || object.sopInstance.isEmpty()
        || (object.data.isEmpty() && request.streamed.size() == 0))
        return Error{ErrorCode::Io, u"a C-STORE request lacks its UIDs or its data set"_s};
    RawMessage message;
    message.content = object.toFile();
    if (request.streamed.size() == 0) {
        message.form = ContentForm::Binary;
        return message;
    }
    Blob file(message.content);
    file += request.streamed;
    message.attachments = {{Attachment::newId(), streamedDicomFileType, {}, file}};
    message.content = localAttachmentToken(message.attachments.front().id);
    return message;
}

} // namespace

ConnectorType DicomListener::descriptor()
{
    ConnectorType type;
    type.transportName = u"DICOM Listener"_s;
    type.mode = ConnectorMode::Source;
    type.propertiesClass = "com.mirth.connect.connectors.dimse.DICOMReceiverProperties";
    type.properties = dicomSpecs(type.mode);
    type.iconName = u"stack"_s;
    type.dataType = [](const PropertyTree &) { return u"DICOM"_s; };
    type.summary = [](const PropertyTree &properties) {
        return hostAndPort(properties, dicomHostKey, dicomPortKey);
    };

    type.externalResources = [](const PropertyTree &properties) -> std::vector<ExternalResource> {
        return {{ExternalResource::Kind::Listens, dicomPortKey,
                 fixedText(properties, dicomHostKey, u"0.0.0.0"_s),
                 fixedPort(properties, dicomPortKey)}};
    };

    type.overriddenSettings = [](const PropertyTree &properties) {
        return ineffectiveDicomSettings(properties, ConnectorMode::Source);
    };

    type.createSource = create;
    addDicomTlsSettings(type, TlsRole::Server);
    return type;
}

Result<std::unique_ptr<SourceConnector>> DicomListener::create(ConnectorContext &context)
{
    const PropertyTree &properties = context.config().properties;
    const Result<quint16> port = readPort(properties, dicomPortKey);
    const Result<QByteArray> title = readDicomTitle(properties, "applicationEntity", {});
    if (!port || !title)
        return port ? title.error() : port.error();
    if (SourceSettings::from(properties).processBatch) {
        return Error{
            ErrorCode::Invalid,
            u"sourceConnectorProperties/processBatch is true, but DICOM objects cannot be split"_s};
    }
    const SocketAddress address{properties.trimmed(dicomHostKey, u"0.0.0.0"_s), *port};
    return std::unique_ptr<SourceConnector>(
        std::make_unique<DicomListener>(context, address, *title));
}

DicomListener::DicomListener(ConnectorContext &context, SocketAddress address, QByteArray title)
    : SourceConnector(context), m_address(std::move(address)), m_title(std::move(title))
{}

DicomListener::~DicomListener()
{
    DicomListener::stop();
}

Result<void> DicomListener::start()
{
    const std::lock_guard lock(m_lifecycle);
    ASSIGN_OR_RETURN(const SharedTls tls, loadDicomTls(context(), TlsRole::Server));
    ASSIGN_OR_RETURN(Socket listening,
                     Socket::listenOn(context().limits().gate, m_address.host, m_address.port));
    m_tls = tls;
    m_stop.reset();
    context().connectionChanged(ConnectionState::Idle, endpoint());
    const auto failed = [this](const SocketAddress &peer, const Error &error) {
        report(peer.text(), error);
    };
    const auto closed = [this](const SocketAddress &peer) {
        context().connectionChanged(ConnectionState::Disconnected, peer.text());
    };
    return m_server.start(std::move(listening),
                          {.maxConnections = maxAssociations,
                           .acceptorName = threadName(u"Receiver Acceptor"_s),
                           .threadName = threadName(u"Receiver"_s),
                           .serve = [this](TcpConnection &connection) { serve(connection); },
                           .failed = failed,
                           .closed = closed});
}

void DicomListener::stop()
{
    const std::lock_guard lock(m_lifecycle);
    if (m_server.stop())
        context().connectionChanged(ConnectionState::Disconnected, endpoint());
}

void DicomListener::serve(TcpConnection &connection)
{
    const QString peer = connection.peer().text();
    context().connectionChanged(ConnectionState::Connected, peer);
    if (!m_server.startTls(connection, m_tls))
        return;
    const Result<void> done = unlessOutOfMemory([&] { return converse(connection); });
    // NotFound is a health check that only opens the port.
    if (!done && done.error().code != ErrorCode::Stopped
        && done.error().code != ErrorCode::NotFound)
        report(peer, done.error());
}

Result<void> DicomListener::converse(TcpConnection &connection)
{
    MemoryReservation memory(context().limits().inFlight, this, connection.socket(), m_stop);
    DicomAssociation association(
        &connection.socket(),
        readDicomLimits(properties(), context().limits(), ConnectorMode::Source), m_stop, &memory);
    Result<void> outcome = association.accept(m_title, [this](const PresentationContext &proposed) {
        return chooseStorageSyntax(properties(), proposed);
    });

    connection.keep(); // From here on, the idle timeout applies.
    const ValueMap sourceMap = sourceMapOf(association);
    while (outcome && !m_stop.isRaised()) {
        ASSIGN_OR_RETURN(std::optional<DimseMessage> received, association.receive());
        std::optional<DimseMessage> &request = received;
        if (!request)
            break;
        if (request->is(DimseCommand::Store))
            outcome = store(association, std::move(*request), sourceMap, memory);
        else if (request->is(DimseCommand::Echo))
            outcome = association.send(request->response(DimseStatus::Success));
        else
            outcome = association.send(request->response(DimseStatus::UnrecognizedOperation));
    }
    return outcome;
}

Result<void> DicomListener::store(DicomAssociation &association, DimseMessage request,
                                  const ValueMap &sourceMap, MemoryReservation &memory)
{
    const auto refuse = [&](const Error &error,
                            DimseStatus status = DimseStatus::ProcessingFailure) {
        report(association.socket().peerAddress().text(), error);
        return association.send(request.response(status, u"The object was not stored"_s));
    };
    if (const Result<void> reserved = memory.admit(request.data ? request.data->size() : 0);
        !reserved)
        return refuse(reserved.error(), DimseStatus::OutOfResources);

    Result<RawMessage> message = takeDicomFile(request, association.syntaxOf(request.contextId));
    if (!message)
        return refuse(message.error());

    message->sourceMap = sourceMap;
    Result<DispatchResult> result = context().dispatch(std::move(*message));
    if (!result)
        return refuse(result.error());

    result->permit.release(); // A slow peer must not hold up the others.
    if (const qint64 delay = properties().number("rspDelay", 0); delay > 0)
        m_stop.waitFor(std::chrono::milliseconds(delay));
    const std::optional<Response> &response = result->response;
    const Result<void> sent = association.send(
        response && response->status == MessageStatus::Error
            ? request.response(DimseStatus::ProcessingFailure, response->statusMessage)
            : request.response(DimseStatus::Success));
    if (response && result->notDelivered) // DICOM has no place for its content.
        result->notDelivered();
    return sent;
}

void DicomListener::report(const QString &peer, const Error &error)
{
    Log::warning("connector.dicom", u"Association failure"_s,
                 {{"channel", context().channelId()}, {"peer", peer}, Log::reason(error)});
    const QString text = u"%1: %2"_s.arg(peer, error.message);
    context().connectionChanged(ConnectionState::Failure, text);
    context().reportSourceError(text);
}

QString DicomListener::threadName(const QString &role) const
{
    return u"DICOM %1 Thread on %2 (%3)"_s.arg(role, context().channelName(),
                                               context().channelId());
}

} // namespace millrace
