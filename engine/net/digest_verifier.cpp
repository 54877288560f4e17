// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/net/digest_verifier.h"

#include "engine/net/mime.h"

#include <QUuid>

#include <algorithm>

namespace millrace {

QByteArray DigestVerifier::newChallenge(const QByteArray &realm, const QByteArray &opaque,
                                        Outcome previous)
{
    constexpr size_t maxNonces = 10000;
    constexpr std::chrono::minutes lifetime{5};
    const QByteArray nonce = QUuid::createUuid().toByteArray(QUuid::Id128);
    {
        const std::lock_guard lock(m_mutex);
        m_nonces[nonce] = {opaque, std::chrono::steady_clock::now() + lifetime};
        m_issued.push_back(nonce);
        if (m_issued.size() > maxNonces) {
            m_nonces.erase(m_issued.front());
            m_issued.pop_front();
        }
    }

    // A challenge can name only one algorithm. Common clients reject a list.
    QByteArray header = "Digest realm=" + mimeQuoted(realm) + ", nonce=" + mimeQuoted(nonce)
        + ", algorithm=" + m_algorithms.first();
    if (!m_qopModes.isEmpty())
        header += ", qop=" + mimeQuoted(m_qopModes.join(','));
    if (!opaque.isEmpty())
        header += ", opaque=" + mimeQuoted(opaque);
    if (previous == Outcome::Stale)
        header += ", stale=true";
    return header;
}

DigestVerifier::Outcome DigestVerifier::verify(const AuthenticationParameters &credentials,
                                               const QByteArray &password,
                                               const HttpRequestHead &request,
                                               const QByteArray &body)
{
    const QByteArray algorithm = credentials.value("algorithm", "MD5");
    const QByteArray qop = credentials.value("qop"), uri = credentials.value("uri");
    const bool allowsAlgorithm = std::ranges::any_of(m_algorithms, [&](const QByteArray &each) {
        return each.compare(algorithm, Qt::CaseInsensitive) == 0;
    });
    // Clients that follow RFC 2069 send no qop. Their digest covers as much as that of "auth".
    const bool allowsQop = qop.isEmpty() ? m_qopModes.isEmpty() || m_qopModes.contains("auth")
                                         : m_qopModes.contains(qop);
    // OIE expects the path without the query.
    if (!allowsAlgorithm || !allowsQop || (uri != request.target && uri != request.path))
        return Outcome::Rejected;
    const auto expected = digestResponse(credentials, password, request.method, body);
    if (!expected || !secretsMatch(*expected, credentials.value("response").toLower()))
        return Outcome::Rejected;

    const quint32 count = qop.isEmpty() ? 1 : credentials.value("nc").toUInt(nullptr, 16);
    const std::lock_guard lock(m_mutex);
    const auto found = m_nonces.find(credentials.value("nonce"));
    if (found == m_nonces.end())
        return Outcome::Stale;
    Nonce &nonce = found->second;
    if (nonce.opaque != credentials.value("opaque"))
        return Outcome::Rejected;
    if (count <= nonce.count || std::chrono::steady_clock::now() > nonce.expiry)
        return Outcome::Stale;
    nonce.count = count;
    return Outcome::Accepted;
}

} // namespace millrace
