// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

#include <optional>

namespace millrace {

/// The operating system user on whose behalf a request runs, for the event log. A plain value; the
/// functions are thread-safe.
struct Actor
{
    uint userId = 0;
    QString user = {}; ///< The account's name, or its number if it has none.
    /// The account that logged in, which `sudo` and `su` do not change. Empty for a service.
    QString loginUser = {};
    qint64 processId = 0;

    /// Returns the actor of this thread's innermost ActorScope, or else this process's user.
    static Actor current();
    /// Returns the peer of a Unix domain socket as the kernel reports it, or nothing on failure.
    static std::optional<Actor> ofPeer(int socket);
};

/// Attributes the service calls that this thread makes during the object's lifetime to `actor`.
class ActorScope
{
public:
    explicit ActorScope(Actor actor);
    ~ActorScope();
    Q_DISABLE_COPY_MOVE(ActorScope)

private:
    const Actor m_actor;
    const Actor *const m_outer;
};

} // namespace millrace
