// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/connectors/dicom/associate_pdu.h"
#include "engine/connectors/dicom/dimse_message.h"
#include "engine/net/socket.h"

#include <functional>

namespace millrace {

class MemoryReservation;
class Spool;

/// The limits of a DicomAssociation. A timeout of zero means none.
struct DicomLimits
{
    /// The largest PDU that is read, even from a peer that ignores `receivedPduBytes`.
    static constexpr quint32 maxPduBytes = 4 << 20;

    Socket::Timeout associateTimeout{0};
    Socket::Timeout messageTimeout{0}; ///< For each period of inactivity.
    Socket::Timeout releaseTimeout{0};
    Socket::Timeout closeDelay{0}; ///< How long the peer gets to read an abort or a rejection.
    int sendBufferBytes = 0; ///< Of the socket. 0 leaves it to the system.
    int receiveBufferBytes = 0;
    bool packsFragments = false; ///< Whether a command and its data set may share a PDU.
    quint32 sentPduBytes = 16 << 10;
    quint32 receivedPduBytes = 16 << 10;
    qint64 maxDataBytes = 0; ///< For a received data set.
    Spool *spool = nullptr; ///< If set, it takes the data sets that exceed `maxDataBytes`.
};

/// Either side of a DICOM association (PS3.8), with one operation at a time.
///
/// Calls block, and fail with Timeout, Stopped or Io. Destroying an association that has not been
/// released aborts it. Use it from one thread at a time.
class DicomAssociation
{
public:
    /// `stop` interrupts all waiting and must outlive this object. A short response is still sent
    /// after it is raised, unless the peer has stopped reading.
    DicomAssociation(Socket socket, const DicomLimits &limits, const StopSignal &stop);
    /// Uses a socket that must outlive this object too. What is received is reserved in `memory`
    /// unless that is null, so calls also fail as that does.
    DicomAssociation(Socket *socket, const DicomLimits &limits, const StopSignal &stop,
                     MemoryReservation *memory = nullptr);
    ~DicomAssociation();
    Q_DISABLE_COPY_MOVE(DicomAssociation)

    /// Opens the association as its requester. Fails if the peer rejects it.
    Result<void> open(AssociatePdu proposal);
    /// Returns the transfer syntax to use for a proposal, an empty array if none is acceptable, or
    /// nothing if the SOP class is not supported.
    using SyntaxChooser = std::function<std::optional<QByteArray>(const PresentationContext &)>;
    /// Waits for the peer's request and answers it. Rejects it if `title` is set and another one is
    /// called. Fails with NotFound if the peer disconnects without sending anything.
    Result<void> accept(const QByteArray &title, const SyntaxChooser &choose);

    const AssociatePdu &request() const { return m_request; }
    const AssociatePdu &acceptance() const { return m_acceptance; }
    const DicomLimits &limits() const { return m_limits; }
    const Socket &socket() const { return m_socket; }
    /// Returns the transfer syntax of a context, or an empty array if it was not accepted.
    QByteArray syntaxOf(quint8 contextId) const;

    Result<void> send(const DimseMessage &message);
    /// Returns the next message, or nothing if the peer has released the association.
    Result<std::optional<DimseMessage>> receive();

    /// A response and its status.
    struct Reply
    {
        quint16 status = 0;
        std::vector<DicomElement> command;
    };
    /// Sends `message` as a request of the given kind, and waits for the response.
    Result<Reply> call(DimseCommand kind, DimseMessage message);
    /// Ends the association. All operations are complete by then, so a failure does not matter.
    void release();

private:
    struct Pdu
    {
        PduType type;
        QByteArray body;
    };
    enum class Part : quint8 { Data, Command };
    enum class Position { Earlier, Last };

    void setBufferSizes();
    Result<void> fill(qsizetype size, Socket::Timeout timeout);
    Result<Pdu> readPdu(Socket::Timeout timeout);
    Result<void> writePdu(PduType type, const QByteArray &body);
    /// Adds to the P-DATA-TF in `body`, and sends it whenever it is full. The rest stays there.
    Result<void> addPart(QByteArray &body, quint8 contextId, Part part, QByteArrayView bytes,
                         Position position = Position::Last);
    Result<void> addStreamed(QByteArray &body, quint8 contextId, const Blob &data);
    void awaitClose();
    /// Sets the `contextId` of `message` if it is 0. Returns nothing for a data set that has gone
    /// to the spool, and sets `streamed` instead.
    Result<QByteArray> receivePart(DimseMessage &message, Part part, qint64 maxBytes);
    Result<void> readFragments();
    Error reject(quint16 sourceAndReason);
    Error errorOf(SocketOutcome outcome, Socket::Timeout timeout) const;

    std::optional<Socket> m_ownSocket;
    Socket &m_socket;
    const DicomLimits m_limits;
    const StopSignal &m_stop;
    MemoryReservation *const m_memory = nullptr;
    qint64 m_partBytes = 0; ///< Collected by receivePart() so far.
    AssociatePdu m_request;
    AssociatePdu m_acceptance;
    quint32 m_peerPduBytes = 0;
    quint16 m_lastMessageId = 0;
    enum class State { Open, Released, Rejected, Ended } m_state = State::Open;
    QByteArray m_buffer{64 << 10, Qt::Uninitialized};
    QByteArray m_input; ///< Received, but not yet taken as a PDU.
    QByteArray m_fragments; ///< The current P-DATA-TF, which is read up to m_fragmentOffset.
    qsizetype m_fragmentOffset = 0;
};

} // namespace millrace
