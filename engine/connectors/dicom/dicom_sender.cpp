// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/connectors/dicom/dicom_sender.h"

#include "engine/base/budget.h"
#include "engine/base/literals.h"
#include "engine/connectors/base64_text.h"
#include "engine/connectors/dicom/dicom_settings.h"
#include "engine/connectors/dicom/storage_commitment.h"
#include "engine/connectors/retry_properties.h"
#include "engine/connectors/send_failure.h"
#include "engine/connectors/shared_properties.h"
#include "engine/connectors/tls_properties.h"
#include "engine/datatype/dicom/dicom_xml.h"

namespace millrace {

namespace {

constexpr quint8 mainContextId = 1;
constexpr quint8 implicitContextId = 3;
constexpr quint8 commitmentContextId = 5;

QString dicomServerAddress(const PropertyTree &properties)
{
    return hostAndPort(properties, "host", "port");
}

bool listensForReports(const PropertyTree &settings)
{
    return settings.flag("stgcmt", false) && !settings.trimmed("localHost").isEmpty()
        && !settings.trimmed("localPort").isEmpty() && settings.number("localPort", -1) != 0;
}

Result<AssociatePdu> associateRequestOf(const PropertyTree &settings)
{
    const Result<QByteArray> called = readDicomTitle(settings, "applicationEntity", "DCMRCV");
    const Result<QByteArray> calling = readDicomTitle(settings, "localApplicationEntity", "DCMSND");
    if (!called || !calling)
        return called ? calling.error() : called.error();
    AssociatePdu request{.calledTitle = *called, .callingTitle = *calling};
    DicomUserIdentity identity{.wantsConfirmation = settings.flag("uidnegrsp", false),
                               .username = settings.value("username"),
                               .passcode = settings.value("passcode")};
    if (identity.username.size() + identity.passcode.size() > 32 << 10)
        return Error{ErrorCode::Invalid, u"the username or pass code is too long"_s};
    if (!identity.passcode.isEmpty())
        identity.type = DicomUserIdentity::Type::UsernameAndPasscode;
    if (!identity.username.isEmpty())
        request.identity = identity;
    return request;
}

Result<std::unique_ptr<DicomAssociation>> associate(const PropertyTree &settings,
                                                    const ConnectorLimits &limits,
                                                    const SharedTls &tls,
                                                    std::vector<PresentationContext> contexts,
                                                    const StopSignal &stop)
{
    Result<AssociatePdu> request = associateRequestOf(settings);
    const Result<quint16> port = readPort(settings, "port");
    if (!request)
        return request.error();
    if (!port) // Its variable may be set later.
        return Error{ErrorCode::Io, port.error().message};
    request->contexts = std::move(contexts);
    const QString host = settings.trimmed("host");
    Result<Socket> socket = Socket::connectTo(
        limits.gate, host, *port, settings.trimmed("localHost"), 0,
        Socket::Timeout(settings.number("connectTo", 0)), stop);
    if (!socket)
        return Error{ErrorCode::Io, socket.error().message};
    const DicomLimits dicomLimits = readDicomLimits(settings, limits, ConnectorMode::Destination);
    RETURN_IF_ERROR(socket->startTls(tls, host, dicomLimits.associateTimeout, stop));
    auto association = std::make_unique<DicomAssociation>(std::move(*socket), dicomLimits, stop);
    RETURN_IF_ERROR(association->open(std::move(*request)));
    return association;
}

Result<DicomObject> dicomObjectOf(const OutgoingMessage &message)
{
    ASSIGN_OR_RETURN(const std::vector<Attachment> parts,
                     message.splitAtAttachments(message.value("template").trimmed()));
    if (parts.size() != 1)
        return Error{ErrorCode::Invalid, u"a streamed attachment must be the only content"_s};
    if (parts.front().streamed)
        return DicomObject::fromStreamedFile(*parts.front().streamed);
    const std::optional<QByteArray> file = bytesFromBase64(parts.front().content);
    if (!file)
        return Error{ErrorCode::Invalid, u"the content is not Base64"_s};
    return DicomObject::fromFile(*file);
}

std::vector<PresentationContext> contextsFor(const DicomObject &object,
                                             const PropertyTree &settings)
{
    const QByteArray implicit = DicomUid::implicitLittle;
    std::vector<PresentationContext> contexts;
    contexts.push_back({mainContextId, object.sopClass, {object.syntax}});
    if (object.canBecomeImplicit() && settings.flag("ts1", false))
        contexts.push_back({implicitContextId, object.sopClass, {implicit}});
    else if (object.canBecomeImplicit())
        contexts.back().syntaxes.append(implicit);
    if (settings.flag("stgcmt", false))
        contexts.push_back({commitmentContextId, DicomUid::storageCommitment, {implicit}});
    return contexts;
}

Result<DicomAssociation::Reply> storeObject(DicomAssociation &association,
                                            const DicomObject &object, const QString &priority,
                                            SendResult &progress)
{
    const quint8 id = association.syntaxOf(mainContextId).isEmpty() ? implicitContextId
                                                                    : mainContextId;
    const QByteArray syntax = association.syntaxOf(id);
    if (syntax.isEmpty()) {
        progress = SendResult::Refused;
        return Error{ErrorCode::Io,
                     u"the server does not accept SOP class %1 in transfer syntax %2"_s.arg(
                         QString::fromLatin1(object.sopClass), QString::fromLatin1(object.syntax))};
    }

    const Result<QByteArray> data = syntax == object.syntax ? Result<QByteArray>(object.data)
                                                            : object.implicitData();
    if (!data)
        return data.error();

    const std::vector<DicomElement> command = {
        dicomValueElement(DimseTag::affectedClass, object.sopClass),
        dicomValueElement(DimseTag::affectedInstance, object.sopInstance),
        dicomNumberElement(DimseTag::priority,
                           priority == "high"_L1 ? 1 : (priority == "low"_L1 ? 2 : 0)),
    };

    progress = SendResult::MayHaveArrived;
    const Budget::Suspension suspension; // The response is small, and must not be lost.
    return association.call(DimseCommand::Store, {id, command, *data, object.streamed});
}

Response responseToStore(quint16 status)
{
    Response response;
    response.statusMessage = u"DICOM message successfully sent"_s;
    // The server has stored the object (PS3.7, annex C).
    const bool isWarning = status >> 12 == 0xb || status == 0x0001 || status == 0x0107
        || status == 0x0116;
    if (isWarning) {
        response.statusMessage += u" with warning status code: "_s + dimseStatusText(status);
    } else if (status != 0) {
        return sendFailure(MessageStatus::Queued, SendResult::Refused, u"DICOM Sender"_s,
                           u"Error status code received from DICOM server"_s,
                           dimseStatusText(status));
    }
    return response;
}

// Unlike a lack of resources or of authorization, these concern only this object (PS3.4 B.2.3).
bool refusesObject(quint16 status)
{
    constexpr quint16 processingFailure = 0x0110, invalidInstance = 0x0117,
                      unsupportedClass = 0x0122;
    const bool cannotUnderstand = status >> 12 == 0xc;
    const bool doesNotMatchClass = status >> 8 == 0xa9;
    return cannotUnderstand || doesNotMatchClass || status == processingFailure
        || status == invalidInstance || status == unsupportedClass;
}

Result<void> openReportPort(StorageCommitment &commitment, const ConnectorContext &context,
                            const PropertyTree &settings)
{
    if (!listensForReports(settings))
        return {};
    const Result<quint16> port = readPort(settings, "localPort");
    const Result<SharedTls> tls = loadDicomTls(context, TlsRole::Server);
    if (!port || !tls)
        return port ? tls.error() : port.error();
    return commitment.listen(context.limits().gate, {settings.trimmed("localHost"), *port}, *tls);
}

Result<ActionOutcome> echoDicomServer(const ActionRequest &request)
{
    ASSIGN_OR_RETURN(const SharedTls tls, loadDicomTls(request.context, TlsRole::Client));
    StopSignal stop;
    const std::stop_callback whenCanceled(request.stop, [&stop] { stop.raise(); });
    const PresentationContext echo{
        mainContextId, DicomUid::verification, {DicomUid::implicitLittle}};
    ASSIGN_OR_RETURN(const auto opened,
                     associate(request.properties, request.context.limits(), tls, {echo}, stop));
    DicomAssociation &association = *opened;
    if (!association.syntaxOf(echo.id).isEmpty()) {
        ASSIGN_OR_RETURN(
            const auto reply,
            association.call(
                DimseCommand::Echo,
                {echo.id, {dicomValueElement(DimseTag::affectedClass, echo.sopClass)}}));
        if (reply.status != 0)
            return Error{ErrorCode::Io, u"C-ECHO got status "_s + dimseStatusText(reply.status)};
    }

    association.release();
    return ActionOutcome{
        .message = u"Connected to %1."_s.arg(dicomServerAddress(request.properties))};
}

std::vector<ExternalResource> dicomSenderResources(const PropertyTree &properties)
{
    std::vector<ExternalResource> resources;
    resources.push_back({ExternalResource::Kind::Connects, "host", fixedText(properties, "host"),
                         fixedPort(properties, "port")});
    if (listensForReports(properties)) {
        resources.push_back({ExternalResource::Kind::Listens, "localPort",
                             fixedText(properties, "localHost"),
                             fixedPort(properties, "localPort")});
    }
    return resources;
}

Result<std::unique_ptr<DestinationConnector>> createDicomSender(ConnectorContext &context)
{
    const PropertyTree &properties = context.config().properties;
    for (const char *key : {"applicationEntity", "localApplicationEntity"}) {
        const Result<QByteArray> title = readDicomTitle(properties, key, {});
        if (!title && !fixedText(properties, key).isEmpty())
            return title.error();
    }
    return std::unique_ptr<DestinationConnector>(std::make_unique<DicomSender>(context));
}

} // namespace

ConnectorType DicomSender::descriptor()
{
    ConnectorType type;
    type.transportName = u"DICOM Sender"_s;
    type.mode = ConnectorMode::Destination;
    type.propertiesClass = "com.mirth.connect.connectors.dimse.DICOMDispatcherProperties";
    type.properties = dicomSpecs(type.mode);
    type.iconName = u"stack"_s;
    type.summary = dicomServerAddress;
    type.dataType = [](const PropertyTree &properties) {
        return properties.trimmed("template") == u"${DICOMMESSAGE}" ? u"DICOM"_s : QString();
    };
    type.payloadKey = "template";
    type.expectsPayload = true;
    type.streamedKey = [](const PropertyTree &) { return QByteArray("template"); };
    type.externalResources = dicomSenderResources;
    type.overriddenSettings = [](const PropertyTree &properties) {
        return ineffectiveDicomSettings(properties, ConnectorMode::Destination);
    };
    type.getsReplyContent = [](const PropertyTree &) { return true; };
    type.createDestination = createDicomSender;
    type.addAction(testConnectionAction("port"), echoDicomServer);
    addDicomTlsSettings(type, TlsRole::Client);
    addGiveUpSetting(type);
    return type;
}

Result<void> DicomSender::start()
{
    ASSIGN_OR_RETURN(const SharedTls tls, loadDicomTls(context(), TlsRole::Client));
    m_tls = tls;
    return {};
}

QString DicomSender::endpoint() const
{
    return dicomServerAddress(properties());
}

Response DicomSender::send(const OutgoingMessage &message, std::stop_token stop)
{
    context().connectionChanged(ConnectionState::Sending, endpoint());
    SendResult progress = SendResult::NotSent;
    const Result<Response> response = transfer(message, stop, progress);
    context().connectionChanged(response ? ConnectionState::Idle : ConnectionState::Failure,
                                endpoint());
    if (response)
        return *response;
    message.advise({.refusesMessage = progress == SendResult::Refused}); // Its SOP class or syntax.
    const ErrorCode code = response.error().code;
    const bool isPermanent = code == ErrorCode::Invalid || code == ErrorCode::Corrupt;
    return sendFailure(isPermanent ? MessageStatus::Error : MessageStatus::Queued, progress,
                       u"DICOM Sender"_s, u"Error sending DICOM message"_s,
                       response.error().message);
}

Result<Response> DicomSender::transfer(const OutgoingMessage &message,
                                       const std::stop_token &halted, SendResult &progress) const
{
    const PropertyTree &settings = *message.properties;
    ASSIGN_OR_RETURN(const DicomObject object, dicomObjectOf(message));
    const bool needsCommitment = settings.flag("stgcmt", false);
    StorageCommitment commitment(object);
    if (const Result<void> listening = openReportPort(commitment, context(), settings); !listening)
        return Error{ErrorCode::Io, listening.error().message};

    StopSignal stop;
    const std::stop_callback whenHalted(halted, [&stop] { stop.raise(); });
    ASSIGN_OR_RETURN(
        const auto opened,
        associate(settings, context().limits(), m_tls, contextsFor(object, settings), stop));
    DicomAssociation &association = *opened;
    if (needsCommitment && association.syntaxOf(commitmentContextId).isEmpty())
        return Error{ErrorCode::Io, u"the server does not offer Storage Commitment"_s};
    ASSIGN_OR_RETURN(const auto reply,
                     storeObject(association, object, settings.trimmed("priority"), progress));

    const Budget::Suspension suspension; // Giving up now would send the object again.
    Response response = responseToStore(reply.status);
    message.advise({.refusesMessage = refusesObject(reply.status)});
    if (needsCommitment && response.status == MessageStatus::Sent) {
        if (const auto kept = commitment.confirm(association, commitmentContextId, stop); !kept) {
            response = sendFailure(
                MessageStatus::Queued, SendResult::MayHaveArrived, u"DICOM Sender"_s,
                response.statusMessage + u" but Storage Commitment failed with reason"_s,
                kept.error().message);
        }
        stop.reset();
        if (halted.stop_requested())
            stop.raise();
    }
    association.release();
    response.message = dicomToXml({{}, reply.command});
    return response;
}

} // namespace millrace
