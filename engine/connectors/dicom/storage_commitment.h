// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/connectors/dicom/dicom_association.h"
#include "engine/connectors/dicom/dicom_object.h"
#include "engine/net/tcp_connection.h"

namespace millrace {

/// Asks an archive to take responsibility for one object (DICOM PS3.4 annex J). Use it once, from
/// one thread.
class StorageCommitment
{
public:
    /// `object` must outlive this.
    explicit StorageCommitment(const DicomObject &object);

    /// Also accepts the report on a new association to `address`. `tls` may be null. Fails like
    /// Socket::listenOn().
    Result<void> listen(const EndpointGate &gate, const SocketAddress &address, SharedTls tls);
    /// Sends the request and waits for the report. Fails unless that confirms the object.
    ///
    /// `stop` must be the signal of `association`. It also ends the wait that has become
    /// unnecessary, so it may be raised afterward.
    Result<void> confirm(DicomAssociation &association, quint8 contextId, StopSignal &stop);

private:
    Result<void> request(DicomAssociation &association, quint8 contextId) const;
    Result<DicomFile> receiveReport(DicomAssociation &association) const;
    std::optional<DicomFile> acceptReport(TcpConnection &connection, const DicomLimits &limits,
                                          const StopSignal &stop) const;
    Result<void> evaluate(const DicomFile &report) const;

    const DicomObject &m_object;
    const QByteArray m_transaction;
    std::optional<Socket> m_listening;
    SharedTls m_tls;
};

} // namespace millrace
