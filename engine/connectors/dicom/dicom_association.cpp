// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/connectors/dicom/dicom_association.h"

#include "engine/base/literals.h"
#include "engine/datatype/dicom/dicom_file.h"
#include "engine/net/in_flight_budget.h"
#include "engine/store/spool/spool.h"

#include <QDeadlineTimer>

#include <algorithm>

#include <sys/socket.h>

namespace millrace {

namespace {

constexpr qsizetype pduHeaderBytes = 6;
constexpr qsizetype fragmentHeaderBytes = 6;
constexpr qint64 maxCommandBytes = 64 << 10;
constexpr int lastFragmentFlag = 2;

// The source and reason of an A-ASSOCIATE-RJ (PS3.8 table 9-21).
constexpr quint16 wrongApplicationContext = 0x0102;
constexpr quint16 wrongCallingTitle = 0x0103;
constexpr quint16 wrongCalledTitle = 0x0107;
constexpr quint16 wrongProtocolVersion = 0x0202;

Error rejectionError(quint16 sourceAndReason)
{
    QString why = u"source %1, reason %2"_s.arg(sourceAndReason >> 8).arg(sourceAndReason & 0xff);
    switch (sourceAndReason) {
    case wrongApplicationContext: why = u"the application context is not supported"_s; break;
    case wrongCallingTitle: why = u"the calling AE title is not recognized"_s; break;
    case wrongCalledTitle: why = u"the called AE title is not recognized"_s; break;
    case wrongProtocolVersion: why = u"the protocol version is not supported"_s; break;
    default: break;
    }
    return {ErrorCode::Io, u"the association was rejected: "_s + why};
}

Error peerSent(const QString &what)
{
    return {ErrorCode::Io, u"the peer sent "_s + what};
}

} // namespace

DicomAssociation::DicomAssociation(Socket socket, const DicomLimits &limits, const StopSignal &stop)
    : m_ownSocket(std::move(socket)), m_socket(*m_ownSocket), m_limits(limits), m_stop(stop)
{
    setBufferSizes();
}

DicomAssociation::DicomAssociation(Socket *socket, const DicomLimits &limits,
                                   const StopSignal &stop, MemoryReservation *memory)
    : m_socket(*socket), m_limits(limits), m_stop(stop), m_memory(memory)
{
    setBufferSizes();
}

void DicomAssociation::setBufferSizes()
{
    const auto setBufferSize = [this](int option, int bytes) {
        if (bytes > 0)
            setsockopt(m_socket.descriptor(), SOL_SOCKET, option, &bytes, sizeof bytes);
    };
    setBufferSize(SO_SNDBUF, m_limits.sendBufferBytes);
    setBufferSize(SO_RCVBUF, m_limits.receiveBufferBytes);
}

DicomAssociation::~DicomAssociation()
{
    if (m_state == State::Open)
        (void)writePdu(PduType::Abort, QByteArray(4, '\0'));
    m_socket.finishSending();
    if (m_state == State::Open || m_state == State::Rejected)
        awaitClose();
}

// Closing a socket that still receives data resets it, and the peer may then miss the last PDU.
void DicomAssociation::awaitClose()
{
    const QDeadlineTimer deadline(m_limits.closeDelay);
    QByteArrayView discarded;
    for (;;) {
        const Socket::Timeout left(deadline.remainingTime());
        if (left.count() <= 0
            || m_socket.receive(m_buffer, discarded, left, m_stop) != SocketOutcome::Done)
            return;
    }
}

Result<void> DicomAssociation::open(AssociatePdu proposal)
{
    m_request = std::move(proposal);
    m_request.maxPduBytes = m_limits.receivedPduBytes;
    const Result<void> sent = writePdu(PduType::AssociateRequest,
                                       m_request.toBytes(PduType::AssociateRequest));
    if (!sent)
        return sent;
    ASSIGN_OR_RETURN(const Pdu pdu, readPdu(m_limits.associateTimeout));
    if (pdu.type == PduType::AssociateReject && pdu.body.size() == 4) {
        m_state = State::Ended;
        return rejectionError(qFromBigEndian<quint16>(pdu.body.constData() + 2));
    }
    if (pdu.type != PduType::AssociateAccept)
        return peerSent(u"another PDU instead of A-ASSOCIATE-AC"_s);
    ASSIGN_OR_RETURN(const AssociatePdu answer, AssociatePdu::parse(pdu.body));
    m_acceptance = answer;
    m_peerPduBytes = answer.maxPduBytes;
    if (m_request.identity && m_request.identity->wantsConfirmation && !answer.confirmsIdentity)
        return peerSent(u"no confirmation of the user identity"_s);
    return {};
}

Result<void> DicomAssociation::accept(const QByteArray &title, const SyntaxChooser &choose)
{
    if (const Result<void> begun = fill(1, m_limits.associateTimeout); !begun) {
        const Error &error = begun.error();
        return Error{error.code == ErrorCode::Io ? ErrorCode::NotFound : error.code, error.message};
    }
    ASSIGN_OR_RETURN(const Pdu pdu, readPdu(m_limits.associateTimeout));
    if (pdu.type != PduType::AssociateRequest)
        return peerSent(u"another PDU instead of A-ASSOCIATE-RQ"_s);
    ASSIGN_OR_RETURN(const AssociatePdu proposal, AssociatePdu::parse(pdu.body));
    m_request = proposal;
    m_peerPduBytes = m_request.maxPduBytes;
    if (!(m_request.protocolVersion & 1))
        return reject(wrongProtocolVersion);
    if (m_request.applicationContext != DicomUid::applicationContext)
        return reject(wrongApplicationContext);
    if (!title.isEmpty() && m_request.calledTitle != title)
        return reject(wrongCalledTitle);

    m_acceptance.calledTitle = m_request.calledTitle;
    m_acceptance.callingTitle = m_request.callingTitle;
    m_acceptance.maxPduBytes = m_limits.receivedPduBytes;
    // Only the sender of a commitment report both requests an association and provides a service.
    if (const QByteArray uid = DicomUid::storageCommitment; m_request.providedClasses.contains(uid))
        m_acceptance.providedClasses.append(uid);
    for (const PresentationContext &proposed : m_request.contexts) {
        PresentationContext answered{proposed.id, proposed.sopClass, {DicomUid::implicitLittle}};
        const std::optional<QByteArray> syntax = choose(proposed);
        if (!syntax)
            answered.answer = PresentationContext::Answer::UnsupportedClass;
        else if (!proposed.syntaxes.contains(*syntax) || syntax->isEmpty())
            answered.answer = PresentationContext::Answer::UnsupportedSyntaxes;
        else
            answered.syntaxes.first() = *syntax;
        m_acceptance.contexts.push_back(std::move(answered));
    }
    return writePdu(PduType::AssociateAccept, m_acceptance.toBytes(PduType::AssociateAccept));
}

Error DicomAssociation::reject(quint16 sourceAndReason)
{
    constexpr quint16 permanently = 1;
    (void)writePdu(PduType::AssociateReject, pduNumber(permanently) + pduNumber(sourceAndReason));
    m_state = State::Rejected;
    return rejectionError(sourceAndReason);
}

QByteArray DicomAssociation::syntaxOf(quint8 contextId) const
{
    const auto proposed = std::ranges::find(m_request.contexts, contextId,
                                            &PresentationContext::id);
    const auto answered = std::ranges::find(m_acceptance.contexts, contextId,
                                            &PresentationContext::id);
    if (proposed == m_request.contexts.end() || answered == m_acceptance.contexts.end()
        || answered->answer != PresentationContext::Answer::Accepted)
        return {};
    const QByteArray syntax = answered->syntaxes.value(0);
    return proposed->syntaxes.contains(syntax) ? syntax : QByteArray();
}

Result<void> DicomAssociation::send(const DimseMessage &message)
{
    const Result<QByteArray> command = message.encodedCommand();
    if (!command)
        return Error{ErrorCode::Io, command.error().message};
    QByteArray body;
    Result<void> sent = addPart(body, message.contextId, Part::Command, *command);
    if (sent && message.streamed.size() > 0)
        sent = addStreamed(body, message.contextId, message.streamed);
    else if (sent && message.data)
        sent = addPart(body, message.contextId, Part::Data, *message.data);
    return sent ? writePdu(PduType::Data, body) : sent;
}

Result<void> DicomAssociation::addStreamed(QByteArray &body, quint8 contextId, const Blob &data)
{
    constexpr qint64 step = 4 << 20; // Even, as the length of each fragment must be.
    for (qint64 at = 0; at < data.size(); at += step) {
        ASSIGN_OR_RETURN(const QByteArray bytes, data.mid(at, step).read(step));
        RETURN_IF_ERROR(addPart(body, contextId, Part::Data, bytes,
                                at + step < data.size() ? Position::Earlier : Position::Last));
    }
    return {};
}

Result<void> DicomAssociation::addPart(QByteArray &body, quint8 contextId, Part part,
                                       QByteArrayView bytes, Position position)
{
    const quint32 pduBytes = m_peerPduBytes == 0 ? m_limits.sentPduBytes
                                                 : std::min(m_peerPduBytes, m_limits.sentPduBytes);
    // The length of a fragment must be even.
    const qsizetype capacity = (qsizetype(pduBytes) - fragmentHeaderBytes) / 2 * 2;
    if (capacity <= 0)
        return peerSent(u"a maximum PDU length that is too small"_s);

    do {
        if (part == Part::Data && m_stop.isRaised())
            return errorOf(SocketOutcome::Stopped, {});
        if (!body.isEmpty() && (!m_limits.packsFragments || body.size() >= capacity))
            RETURN_IF_ERROR(writePdu(PduType::Data, std::exchange(body, {})));
        const QByteArrayView fragment = bytes.first(std::min(capacity - body.size(), bytes.size()));
        bytes = bytes.sliced(fragment.size());
        body += pduNumber(quint32(fragment.size() + 2));
        body += char(contextId);
        const bool isLast = bytes.isEmpty() && position == Position::Last;
        body += char(int(part) | (isLast ? lastFragmentFlag : 0));
        body.append(fragment);
    } while (!bytes.isEmpty());
    return {};
}

Result<std::optional<DimseMessage>> DicomAssociation::receive()
{
    if (const Result<void> read = readFragments(); !read) {
        if (m_state != State::Released)
            return read.error();
        return std::optional<DimseMessage>();
    }
    DimseMessage message;
    ASSIGN_OR_RETURN(const QByteArray bytes, receivePart(message, Part::Command, maxCommandBytes));
    Result<std::vector<DicomElement>> command = readDicomCommand(bytes);
    if (!command)
        return peerSent(u"a malformed command: "_s + command.error().message);
    message.command = std::move(*command);
    if (message.announcesData()) {
        ASSIGN_OR_RETURN(QByteArray data, receivePart(message, Part::Data, m_limits.maxDataBytes));
        message.data = std::move(data);
    }
    return std::optional(std::move(message));
}

Result<QByteArray> DicomAssociation::receivePart(DimseMessage &message, Part part, qint64 maxBytes)
{
    quint8 &contextId = message.contextId;
    QByteArray bytes;
    std::unique_ptr<Spool::Writer> spooled;
    for (;;) {
        RETURN_IF_ERROR(readFragments());
        const QByteArrayView rest = QByteArrayView(m_fragments).sliced(m_fragmentOffset);
        const qint64 end = rest.size() < fragmentHeaderBytes
            ? 0
            : qint64(4) + qFromBigEndian<quint32>(rest.data());
        if (end < fragmentHeaderBytes || end > rest.size())
            return peerSent(u"a malformed P-DATA-TF PDU"_s);
        if (contextId == 0)
            contextId = quint8(rest[4]);
        if (quint8(rest[4]) != contextId || syntaxOf(contextId).isEmpty()
            || Part(rest[5] & 1) != part)
            return peerSent(u"data out of order or for the wrong presentation context"_s);
        bytes.append(rest.first(end).sliced(fragmentHeaderBytes));
        m_fragmentOffset += end;
        if (bytes.size() > maxBytes && !spooled) {
            if (part != Part::Data || !m_limits.spool)
                return peerSent(u"a message that exceeds the limit of %1 bytes"_s.arg(maxBytes));
            spooled = m_limits.spool->newWriter(Spool::Use::Keep);
        }
        if (spooled)
            RETURN_IF_ERROR(spooled->write(std::exchange(bytes, {})));
        const bool isLast = rest[5] & lastFragmentFlag;
        m_partBytes = isLast ? 0 : bytes.size();
        if (isLast && spooled) {
            ASSIGN_OR_RETURN(const Blob content, spooled->finish());
            message.streamed = content;
        }
        if (isLast)
            return bytes;
    }
}

// Reads the next P-DATA-TF if the current one is used up.
Result<void> DicomAssociation::readFragments()
{
    if (m_fragmentOffset < m_fragments.size())
        return {};
    m_fragments.clear();
    ASSIGN_OR_RETURN(Pdu pdu, readPdu(m_limits.messageTimeout));
    if (pdu.type == PduType::ReleaseRequest) {
        (void)writePdu(PduType::ReleaseResponse, QByteArray(4, '\0'));
        m_state = State::Released;
    }
    if (pdu.type != PduType::Data)
        return peerSent(u"another PDU instead of P-DATA-TF"_s);
    m_fragments = std::move(pdu.body);
    m_fragmentOffset = 0;
    return {};
}

Result<DicomAssociation::Reply> DicomAssociation::call(DimseCommand kind, DimseMessage message)
{
    message.command.push_back(dicomNumberElement(DimseTag::command, quint16(kind)));
    message.command.push_back(dicomNumberElement(DimseTag::messageId, ++m_lastMessageId));
    RETURN_IF_ERROR(send(message));
    ASSIGN_OR_RETURN(const std::optional<DimseMessage> received, receive());
    const std::optional<quint16> status = received ? received->statusFor(message) : std::nullopt;
    if (!status)
        return peerSent(u"no response to the request"_s);
    return Reply{*status, received->command};
}

void DicomAssociation::release()
{
    if (m_state != State::Open || !writePdu(PduType::ReleaseRequest, QByteArray(4, '\0')))
        return;
    const Result<Pdu> pdu = readPdu(m_limits.releaseTimeout);
    if (pdu && pdu->type == PduType::ReleaseResponse)
        m_state = State::Released;
}

Result<void> DicomAssociation::fill(qsizetype size, Socket::Timeout timeout)
{
    while (m_input.size() < size) {
        if (m_memory)
            RETURN_IF_ERROR(m_memory->awaitMore(m_partBytes + m_input.size()));
        QByteArrayView received;
        const SocketOutcome outcome = m_socket.receive(m_buffer, received, timeout, m_stop);
        if (m_memory)
            RETURN_IF_ERROR(m_memory->check());
        if (outcome != SocketOutcome::Done)
            return errorOf(outcome, timeout);
        m_input.append(received);
    }
    return {};
}

Result<DicomAssociation::Pdu> DicomAssociation::readPdu(Socket::Timeout timeout)
{
    RETURN_IF_ERROR(fill(pduHeaderBytes, timeout));
    const auto type = PduType(quint8(m_input.at(0)));
    const auto size = qFromBigEndian<quint32>(m_input.constData() + 2);
    if (type < PduType::AssociateRequest || type > PduType::Abort)
        return peerSent(u"data that is not DICOM; check that both sides agree on TLS"_s);
    if (size > DicomLimits::maxPduBytes)
        return peerSent(u"a PDU of more than %1 bytes"_s.arg(DicomLimits::maxPduBytes));
    if (type == PduType::Abort) {
        m_state = State::Ended;
        return Error{ErrorCode::Io, u"the peer aborted the association"_s};
    }
    RETURN_IF_ERROR(fill(pduHeaderBytes + size, timeout));
    Pdu pdu{type, m_input.sliced(pduHeaderBytes, size)};
    m_input.remove(0, pduHeaderBytes + size);
    if (size > MemoryReservation::freeBytes) // Spare capacity is not reserved.
        m_input.squeeze();
    return pdu;
}

Result<void> DicomAssociation::writePdu(PduType type, const QByteArray &body)
{
    const QByteArray bytes = pduNumber(quint16(int(type) << 8)) + pduNumber(quint32(body.size()))
        + body;
    const SocketOutcome outcome = m_socket.send(bytes, m_limits.messageTimeout, m_stop);
    if (outcome == SocketOutcome::Done)
        return {};
    m_state = State::Ended; // The peer would read an A-ABORT as the rest of this PDU.
    return errorOf(outcome, m_limits.messageTimeout);
}

Error DicomAssociation::errorOf(SocketOutcome outcome, Socket::Timeout timeout) const
{
    switch (outcome) {
    case SocketOutcome::TimedOut:
        return {ErrorCode::Timeout, u"the peer was inactive for %1 ms"_s.arg(timeout.count())};
    case SocketOutcome::Stopped: return {ErrorCode::Stopped, u"the transfer was interrupted"_s};
    case SocketOutcome::Closed: return {ErrorCode::Io, u"the peer closed the connection"_s};
    default: return {ErrorCode::Io, m_socket.errorText()};
    }
}

} // namespace millrace
