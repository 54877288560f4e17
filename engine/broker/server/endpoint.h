// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/broker/broker.h"
#include "engine/broker/server/fields.h"

#include <proton/link.h>

namespace millrace::broker::wire {

/// What the links of one connection share.
struct ConnectionState
{
    Broker &broker;
    ConnectionId id = 0; ///< 0 while the broker does not know the connection.
    bool needsService = true; ///< See Connection::needsService().
    qint64 incompleteBytes = 0; ///< Of messages that are still arriving.
    qint64 unsentBytes = 0; ///< Of messages that wait for the peer to read.
    /// Whether a message of an ordered producer was refused before it reached the broker.
    bool isOrderBroken = false;
};

/// The server's end of a link. Use it on the server's thread.
///
/// Callbacks of the Broker must not call it in turn, so they only note what service() has to do.
class Endpoint : public std::enable_shared_from_this<Endpoint>
{
public:
    /// How the peer has left a link.
    enum class Ending { Detached, Closed };

    Endpoint(pn_link_t *link, ConnectionState &connection);
    /// Calls neither the broker nor Proton.
    virtual ~Endpoint() = default;
    Q_DISABLE_COPY_MOVE(Endpoint)

    /// Answers the peer's attach frame, now or later.
    virtual void attach() = 0;
    virtual void handleDelivery(pn_delivery_t *delivery) = 0;
    /// Leaves the broker and answers the peer's detach frame, now or later.
    void handleDetach(Ending ending);
    /// Leaves the broker, as if detached. The end of the session needs no detach frame as well.
    void handleSessionEnd();
    /// Passes changes of credit on, in either direction.
    void service();
    /// Hands Proton a limited amount of output. Returns whether there was any.
    virtual bool produceOutput() { return false; }
    /// Returns whether both ends have detached, so that the link can be freed.
    bool isFinished() const { return m_isFinished; }

protected:
    /// Called by service() while the link is active.
    virtual void updateCredit() = 0;
    /// Gives up what the link holds in the broker, and calls `done`. Called at most once.
    virtual void leaveBroker(Ending ending, const Completion &done) = 0;

    /// Returns false once either end has begun to detach.
    bool isActive() const { return m_isActive; }
    /// Closes the link, or refuses it if it is not attached yet. Safe in a callback.
    void fail(const Condition &condition);
    /// Creates the destination for a dynamic terminus. It is removed with the link.
    Address createTemporary(pn_terminus_t *requested);
    /// Returns a Completion that calls `handler` only if this object still exists.
    template<typename Handler>
    Completion guarded(Handler handler)
    {
        return [weak = weak_from_this(), handler](const Result<void> &result) {
            if (const std::shared_ptr<Endpoint> self = weak.lock()) {
                self->m_connection.needsService = true;
                handler(result);
            }
        };
    }

    pn_link_t *link() const { return m_link; }
    ConnectionState &connection() const { return m_connection; }
    Broker &broker() const { return m_connection.broker; }

private:
    void leave(Ending ending, const Completion &done);
    void answerDetach(Ending ending, const Result<void> &result);

    pn_link_t *const m_link;
    ConnectionState &m_connection;
    std::optional<DestinationName> m_temporary;
    bool m_isActive = true;
    bool m_hasLeft = false;
    bool m_isFinished = false;
};

} // namespace millrace::broker::wire
