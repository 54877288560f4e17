// SPDX-License-Identifier: GPL-3.0-or-later

// Lets unchanged tests run against an attached engine. The linker sends their calls of three
// methods of Engine here. If MILLRACE_TEST_ATTACH is "socket", they then get the services of a
// RemoteEngine. If it is an SSH destination, the calls go through ssh and the `relay` command of
// the program that MILLRACE_TEST_PROGRAM names.
//
// Engine itself must not call its inline accessors, such as deployment(). Without optimization, it
// would get the tests' copy of them, and so attach again while it is being destroyed.

#include "app/cli/control_socket.h"
#include "app/cli/ssh_dialer.h"
#include "engine/services/engine.h"
#include "engine/services/rpc/remote_engine.h"
#include "tests/engine/services/rpc/served_engine.h"

#include <QTemporaryDir>

#include <mutex>

namespace millrace::test {

const EngineServices &realServices(const Engine *) asm("__real__ZNK8millrace6Engine8servicesEv");
void realFlush(Engine *) asm("__real__ZN8millrace6Engine18flushNotificationsEv");
void realDestroy(Engine *) asm("__real__ZN8millrace6EngineD1Ev");
const EngineServices &wrapServices(const Engine *) asm("__wrap__ZNK8millrace6Engine8servicesEv");
void wrapFlush(Engine *) asm("__wrap__ZN8millrace6Engine18flushNotificationsEv");
void wrapDestroy(Engine *) asm("__wrap__ZN8millrace6EngineD1Ev");

namespace {

rpc::Dialer dialerFor(const QString &folder)
{
    const QString way = qEnvironmentVariable("MILLRACE_TEST_ATTACH");
    if (way == u"socket")
        return [folder] { return connectToEngine(folder); };
    return sshDialer(way, folder, qEnvironmentVariable("MILLRACE_TEST_PROGRAM"));
}

struct Attachment
{
    const EngineServices &services;
    QTemporaryDir folder = {}; // Names the socket, since two engines can share a workspace.
    ServedEngine server{services, controlSocketPath(controlSocketFolder(), folder.path())};
    rpc::RemoteEngine remote{dialerFor(folder.path())};
};

std::mutex attachmentsMutex;
std::map<const Engine *, Attachment *> attachments;

rpc::RemoteEngine *remoteOf(const Engine *engine)
{
    if (qEnvironmentVariableIsEmpty("MILLRACE_TEST_ATTACH"))
        return nullptr;
    const std::lock_guard lock(attachmentsMutex);
    Attachment *&attachment = attachments[engine];
    if (!attachment) {
        attachment = new Attachment{realServices(engine)};
        need(attachment->remote.attached().result());
    }
    return &attachment->remote;
}

} // namespace

const EngineServices &wrapServices(const Engine *engine)
{
    const rpc::RemoteEngine *remote = remoteOf(engine);
    if (!remote)
        return realServices(engine);
    remote->refresh(); // Tests read what channels have done without waiting for a signal.
    return remote->services();
}

void wrapFlush(Engine *engine)
{
    rpc::RemoteEngine *remote = remoteOf(engine);
    realFlush(engine);
    if (remote)
        remote->flushNotifications();
}

void wrapDestroy(Engine *engine)
{
    std::unique_lock lock(attachmentsMutex);
    const auto entry = attachments.extract(engine);
    lock.unlock();
    if (entry) {
        entry.mapped()->remote.refresh(); // Calls without a future may still be on their way.
        delete entry.mapped();
    }
    realDestroy(engine);
}

} // namespace millrace::test
