// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/broker/server/sasl_server.h"

#include <QByteArrayList>

#include <proton/sasl.h>
#include <proton/sasl_plugin.h>
#include <proton/transport.h>

namespace millrace::broker::wire {

struct SaslServer::Callbacks
{
    static SaslServer &of(pn_transport_t *transport)
    {
        return *static_cast<SaslServer *>(pnx_sasl_get_context(transport));
    }
    static QByteArrayView view(const pn_bytes_t *bytes)
    {
        return {bytes->start, qsizetype(bytes->size)};
    }

    static const pnx_sasl_implementation table;
};

const pnx_sasl_implementation SaslServer::Callbacks::table = {
    .free = [](pn_transport_t *) {},
    .list_mechanisms = [](pn_transport_t *transport) -> const char * {
        return of(transport).m_check ? "PLAIN" : "ANONYMOUS PLAIN";
    },
    .init_server =
        [](pn_transport_t *transport) {
            pnx_sasl_set_desired_state(transport, SASL_POSTED_MECHANISMS);
            return true;
        },
    .init_client = [](pn_transport_t *) { return false; },
    .prepare_write = [](pn_transport_t *) {},
    .process_init =
        [](pn_transport_t *transport, const char *mechanism, const pn_bytes_t *response) {
            of(transport).start(mechanism, view(response));
        },
    .process_response =
        [](pn_transport_t *transport, const pn_bytes_t *response) {
            if (of(transport).m_state == State::Challenged)
                of(transport).checkPlain(view(response));
        },
    .process_mechanisms = [](pn_transport_t *, const char *) { return false; },
    .process_challenge = [](pn_transport_t *, const pn_bytes_t *) {},
    .process_outcome = [](pn_transport_t *, const pn_bytes_t *) {},
    .can_encrypt = [](pn_transport_t *) { return false; },
    .max_encrypt_size = [](pn_transport_t *) -> ssize_t { return 0; },
    .encode = [](pn_transport_t *, pn_bytes_t, pn_bytes_t *) -> ssize_t { return 0; },
    .decode = [](pn_transport_t *, pn_bytes_t, pn_bytes_t *) -> ssize_t { return 0; },
};

SaslServer::SaslServer(pn_transport_t *transport, Check check)
    : m_transport(transport), m_check(std::move(check))
{
    pn_sasl(transport);
    pnx_sasl_set_implementation(transport, &Callbacks::table, this);
    pn_transport_require_auth(transport, bool(m_check));
}

void SaslServer::finish(Verdict verdict)
{
    m_state = verdict == Verdict::Accepted ? State::Accepted : State::Refused;
    if (verdict == Verdict::Accepted)
        pnx_sasl_set_succeeded(m_transport, m_user.constData(), nullptr);
    else
        pnx_sasl_set_failed(m_transport);
    pnx_sasl_set_desired_state(m_transport, SASL_POSTED_OUTCOME);
}

void SaslServer::start(QByteArrayView mechanism, QByteArrayView response)
{
    if (m_state != State::Initial)
        return;
    if (mechanism != QByteArrayView("PLAIN")) {
        const bool isAllowed = mechanism == QByteArrayView("ANONYMOUS") && !m_check;
        finish(isAllowed ? Verdict::Accepted : Verdict::Refused);
    } else if (response.isEmpty()) {
        m_state = State::Challenged;
        pnx_sasl_set_bytes_out(m_transport, pn_bytes(0, ""));
        pnx_sasl_set_desired_state(m_transport, SASL_POSTED_CHALLENGE);
    } else {
        checkPlain(response);
    }
}

void SaslServer::checkPlain(QByteArrayView response)
{
    // The parts are the user to act as, the user who logs in, and the password.
    const QByteArrayList parts = response.toByteArray().split('\0');
    if (parts.size() != 3 || (!parts[0].isEmpty() && parts[0] != parts[1])) {
        finish(Verdict::Refused);
        return;
    }
    m_user = parts[1];
    if (!m_check) {
        finish(Verdict::Accepted);
        return;
    }
    m_state = State::Checking;
    m_check(user(), QString::fromUtf8(parts[2]));
}

} // namespace millrace::broker::wire
