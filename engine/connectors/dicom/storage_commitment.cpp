// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/connectors/dicom/storage_commitment.h"

#include "engine/base/literals.h"
#include "engine/base/log.h"
#include "engine/base/thread_name.h"
#include "engine/datatype/dicom/dicom_file.h"
#include "engine/datatype/dicom/dicom_scan.h"
#include "engine/net/tcp_server.h"

#include <QRandomGenerator>
#include <QScopeGuard>

namespace millrace {

namespace {

constexpr quint32 referencedClassTag = 0x00081150;
constexpr quint32 referencedInstanceTag = 0x00081155;
constexpr quint32 transactionTag = 0x00081195;
constexpr quint32 failureReasonTag = 0x00081197;
constexpr quint32 failedObjectsTag = 0x00081198;
constexpr quint32 referencedObjectsTag = 0x00081199;

std::optional<QByteArray> chooseReportSyntax(const PresentationContext &proposed)
{
    if (proposed.sopClass != DicomUid::storageCommitment)
        return std::nullopt;
    return QByteArray(DicomUid::implicitLittle);
}

Result<DicomFile> parseReport(const QByteArray &bytes)
{
    // A file could be compressed, and so be far larger than the limits of an association.
    if (const Result<DicomStart> start = readDicomStart(bytes); start && !start->meta.empty())
        return Error{ErrorCode::Invalid, u"the report has file meta information"_s};
    return readDicom(bytes);
}

} // namespace

StorageCommitment::StorageCommitment(const DicomObject &object)
    : m_object(object),
      m_transaction(QByteArray(DicomUid::implementationClass) + '.'
                    + QByteArray::number(QRandomGenerator::system()->generate64() >> 1))
{}

Result<void> StorageCommitment::listen(const EndpointGate &gate, const SocketAddress &address,
                                       SharedTls tls)
{
    ASSIGN_OR_RETURN(Socket socket, Socket::listenOn(gate, address.host, address.port));
    m_listening.emplace(std::move(socket));
    m_tls = std::move(tls);
    return {};
}

Result<void> StorageCommitment::confirm(DicomAssociation &association, quint8 contextId,
                                        StopSignal &stop)
{
    RETURN_IF_ERROR(request(association, contextId));
    const DicomLimits limits = association.limits();
    std::mutex reportMutex;
    std::optional<DicomFile> separateReport;
    TcpServer server(stop);
    const auto endListening = qScopeGuard([&stop] { stop.raise(); });
    if (m_listening) {
        constexpr int maxConnections = 16;
        const auto serve = [&](TcpConnection &connection) {
            if (!server.startTls(connection, m_tls))
                return;
            if (std::optional<DicomFile> received = acceptReport(connection, limits, stop)) {
                const std::lock_guard lock(reportMutex);
                separateReport = std::move(received);
                stop.raise();
            }
        };
        const auto failed = [](const SocketAddress &peer, const Error &error) {
            Log::warning("connector.dicom", u"Association failure"_s,
                         {{"peer", peer.text()}, Log::reason(error)});
        };
        const QString name = u"Storage Commitment Thread < "_s + ThreadName::current();
        RETURN_IF_ERROR(server.start(std::move(*m_listening),
                                     {.maxConnections = maxConnections,
                                      .acceptorName = name,
                                      .threadName = name,
                                      .serve = serve,
                                      .failed = failed}));
    }

    const Result<DicomFile> report = receiveReport(association);
    if (report)
        return evaluate(*report);
    if (m_listening && report.error().code == ErrorCode::Io) // The archive hung up to call back.
        stop.waitFor(limits.messageTimeout.count() > 0 ? limits.messageTimeout
                                                       : Socket::Timeout(-1));
    server.stop();
    return separateReport ? evaluate(*separateReport) : Result<void>(report.error());
}

Result<void> StorageCommitment::request(DicomAssociation &association, quint8 contextId) const
{
    DicomElement objects = dicomValueElement(referencedObjectsTag, {}, DicomVr::SQ);
    objects.items.emplace_back().elements = {
        dicomValueElement(referencedClassTag, m_object.sopClass),
        dicomValueElement(referencedInstanceTag, m_object.sopInstance)};
    ASSIGN_OR_RETURN(const QByteArray data,
                     writeDicom({{}, {dicomValueElement(transactionTag, m_transaction), objects}}));
    const std::vector<DicomElement> command = {
        dicomValueElement(DimseTag::requestedClass, DicomUid::storageCommitment),
        dicomValueElement(DimseTag::requestedInstance, DicomUid::storageCommitmentInstance),
        dicomNumberElement(DimseTag::actionType, 1),
    };
    ASSIGN_OR_RETURN(const auto reply,
                     association.call(DimseCommand::Action, {contextId, command, data}));
    if (reply.status != 0)
        return Error{ErrorCode::Io, u"the request got status "_s + dimseStatusText(reply.status)};
    return {};
}

// Late reports on earlier attempts are acknowledged and skipped.
Result<DicomFile> StorageCommitment::receiveReport(DicomAssociation &association) const
{
    for (;;) {
        ASSIGN_OR_RETURN(const std::optional<DimseMessage> received, association.receive());
        const std::optional<DimseMessage> &message = received;
        if (!message || !message->is(DimseCommand::EventReport) || !message->data)
            return Error{ErrorCode::Io, u"the peer sent no report"_s};
        Result<DicomFile> report = parseReport(*message->data);
        // The report holds even if the archive misses this response.
        (void)association.send(
            message->response(report ? DimseStatus::Success : DimseStatus::ProcessingFailure));
        if (!report || dicomUidIn(report->data, transactionTag) == m_transaction)
            return report;
    }
}

std::optional<DicomFile> StorageCommitment::acceptReport(TcpConnection &connection,
                                                         const DicomLimits &limits,
                                                         const StopSignal &stop) const
{
    DicomAssociation association(&connection.socket(), limits, stop);
    if (!association.accept({}, chooseReportSyntax))
        return std::nullopt;
    connection.keep();
    const Result<DicomFile> report = receiveReport(association);
    if (!report)
        return std::nullopt;
    (void)association.receive(); // Lets the archive release the association.
    return *report;
}

Result<void> StorageCommitment::evaluate(const DicomFile &report) const
{
    const DicomElement *failed = findDicomElement(report.data, failedObjectsTag);
    if (failed && !failed->items.empty()) {
        const auto reason = dicomNumberIn(failed->items.front().elements, failureReasonTag);
        return Error{ErrorCode::Io, reason ? QString::number(*reason) : u"Unknown"_s};
    }
    if (const DicomElement *committed = findDicomElement(report.data, referencedObjectsTag)) {
        for (const DicomItem &item : committed->items) {
            if (dicomUidIn(item.elements, referencedInstanceTag) == m_object.sopInstance)
                return {};
        }
    }
    return Error{ErrorCode::Io, u"the report does not list the object"_s};
}

} // namespace millrace
