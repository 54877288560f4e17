// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

#include <proton/types.h>

#include <functional>

namespace millrace::broker::wire {

/// The server's side of SASL (AMQP 1.0, section 5.3), with the mechanisms ANONYMOUS and PLAIN
/// (RFC 4616). Proton itself has PLAIN only through Cyrus SASL. Use it on the transport's thread.
class SaslServer
{
public:
    /// Begins to check a password, and arranges a later call to finish().
    using Check = std::function<void(const QString &user, const QString &password)>;

    /// Without `check`, clients may skip SASL and any name is accepted. `transport` must not read
    /// or write after this object is destroyed.
    SaslServer(pn_transport_t *transport, Check check);
    Q_DISABLE_COPY_MOVE(SaslServer)

    enum class Verdict { Accepted, Refused };
    /// Sends the outcome.
    void finish(Verdict verdict);

    bool isChecking() const { return m_state == State::Checking; }
    /// Returns whether the client may use AMQP. Proton alone does not ensure this, because it also
    /// accepts AMQP frames during SASL.
    bool admitsClient() const { return !m_check || m_state == State::Accepted; }
    /// Empty if anonymous.
    QString user() const { return QString::fromUtf8(m_user); }

private:
    enum class State { Initial, Challenged, Checking, Accepted, Refused };
    struct Callbacks;

    void start(QByteArrayView mechanism, QByteArrayView response);
    void checkPlain(QByteArrayView response);

    pn_transport_t *const m_transport;
    const Check m_check;
    State m_state = State::Initial;
    QByteArray m_user; ///< Proton keeps a pointer to it.
};

} // namespace millrace::broker::wire
