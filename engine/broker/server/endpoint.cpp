// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/broker/server/endpoint.h"

#include "engine/broker/server/terminus.h"

#include <proton/connection.h>

namespace millrace::broker::wire {

Endpoint::Endpoint(pn_link_t *link, ConnectionState &connection)
    : m_link(link), m_connection(connection)
{
    // The peer decides on the terminus at its own end.
    const bool sends = pn_link_is_sender(link);
    pn_terminus_t *peers = sends ? pn_link_target(link) : pn_link_source(link);
    pn_terminus_copy(peers, sends ? pn_link_remote_target(link) : pn_link_remote_source(link));
    pn_terminus_set_type(peers, sends ? PN_TARGET : PN_SOURCE);
}

void Endpoint::handleDetach(Ending ending)
{
    m_isActive = false;
    leave(ending,
          guarded([this, ending](const Result<void> &result) { answerDetach(ending, result); }));
}

void Endpoint::handleSessionEnd()
{
    m_isActive = false;
    leave(Ending::Detached, [](const Result<void> &) {});
}

void Endpoint::service()
{
    if (m_isActive)
        updateCredit();
    else
        leave(Ending::Detached, [](const Result<void> &) {});
}

void Endpoint::fail(const Condition &condition)
{
    if (!std::exchange(m_isActive, false))
        return;
    if (pn_link_state(m_link) & PN_LOCAL_UNINIT) {
        // A refusal is an attach frame without a terminus, then a detach frame (section 2.6.3).
        pn_terminus_set_type(pn_link_is_sender(m_link) ? pn_link_source(m_link)
                                                       : pn_link_target(m_link),
                             PN_UNSPECIFIED);
        pn_link_open(m_link);
    }
    setCondition(pn_link_condition(m_link), condition);
    pn_link_close(m_link);
    m_connection.needsService = true;
}

Address Endpoint::createTemporary(pn_terminus_t *requested)
{
    m_temporary = broker().createTemporary(
        m_connection.id, requestedKind(requested).value_or(DestinationKind::Queue));
    return {m_temporary->address()};
}

void Endpoint::leave(Ending ending, const Completion &done)
{
    if (std::exchange(m_hasLeft, true)) {
        done({});
        return;
    }
    leaveBroker(ending, done);
    if (m_temporary)
        broker().removeTemporary(m_connection.id, *m_temporary);
}

void Endpoint::answerDetach(Ending ending, const Result<void> &result)
{
    m_isFinished = true;
    if (pn_link_state(m_link) & PN_LOCAL_CLOSED)
        return;
    if (pn_link_state(m_link) & PN_LOCAL_UNINIT)
        pn_link_open(m_link);
    if (!result)
        setCondition(pn_link_condition(m_link), conditionFor(result.error()));
    if (ending == Ending::Detached)
        pn_link_detach(m_link);
    else
        pn_link_close(m_link);
}

} // namespace millrace::broker::wire
