// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/as4/msh_options.h"
#include "engine/net/http_client.h"

#include <map>

namespace millrace::as4 {

/// Sends AS4 requests over HTTP, and keeps the connections open. Thread-safe.
class HttpTransport
{
public:
    using FindCertificate = decltype(MshOptions::findCertificate);

    /// `spool` takes the responses, and must outlive this object.
    HttpTransport(Spool &spool, FindCertificate findCertificate, EndpointGate gate = {})
        : m_spool(spool), m_findCertificate(std::move(findCertificate)), m_gate(std::move(gate))
    {}

    /// Implements MshOptions::post. A redirect is returned, not followed. An Io error of the spool
    /// is passed on as it is, because it also deserves a retry.
    Result<Reply> post(const Profile &profile, const Package &package, qint64 maxBytes,
                       const std::stop_token &stop);

private:
    Result<SharedTls> tlsFor(const Profile &profile);

    Spool &m_spool;
    const FindCertificate m_findCertificate;
    const EndpointGate m_gate;
    std::mutex m_mutex;
    /// By trusted and client alias. A connection is reused only with the same context.
    std::map<std::pair<QString, QString>, SharedTls> m_contexts; ///< Guarded by m_mutex.
    HttpClientPool m_clients;
};

} // namespace millrace::as4
