// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/base/actor.h"

#include "engine/base/literals.h"

#include <QFile>

#include <array>
#include <utility>

#include <pwd.h>
#include <sys/socket.h>
#include <unistd.h>

namespace millrace {

namespace {

thread_local const Actor *scopedActor = nullptr;

QString accountName(uid_t id)
{
    passwd entry{};
    passwd *found = nullptr;
    std::array<char, 4096> buffer{};
    ::getpwuid_r(id, &entry, buffer.data(), buffer.size(), &found);
    return found ? QString::fromLocal8Bit(found->pw_name) : QString::number(id);
}

Actor actorOfProcess(uid_t user, pid_t process)
{
    QFile file(u"/proc/%1/loginuid"_s.arg(process));
    bool isKnown = false;
    const uid_t login = file.open(QIODevice::ReadOnly) ? file.readAll().toUInt(&isKnown) : 0;
    return {user, accountName(user), isKnown && login != uid_t(-1) ? accountName(login) : QString(),
            process};
}

} // namespace

Actor Actor::current()
{
    static const Actor own = actorOfProcess(::geteuid(), ::getpid());
    return scopedActor ? *scopedActor : own;
}

std::optional<Actor> Actor::ofPeer(int socket)
{
    ucred peer{};
    socklen_t size = sizeof peer;
    if (::getsockopt(socket, SOL_SOCKET, SO_PEERCRED, &peer, &size) != 0)
        return std::nullopt;
    return actorOfProcess(peer.uid, peer.pid);
}

ActorScope::ActorScope(Actor actor)
    : m_actor(std::move(actor)), m_outer(std::exchange(scopedActor, &m_actor))
{}

ActorScope::~ActorScope()
{
    scopedActor = m_outer;
}

} // namespace millrace
