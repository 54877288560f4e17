// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/base/thread_name.h"

#include "engine/base/literals.h"

#include <algorithm>
#include <mutex>
#include <set>

#include <pthread.h>
#include <sys/syscall.h>
#include <unistd.h>

namespace millrace {

namespace {

// Process-wide, like the operating system's own thread list. Also guards the names in it.
std::mutex registryMutex;
std::set<const QString *> &registry()
{
    // Never destroyed, because a SideThread can still be running at exit.
    static auto *const names = new std::set<const QString *>;
    return *names;
}

thread_local QString currentName;

// Returns the previous name.
QString setCurrent(QString name)
{
    {
        const std::lock_guard lock(registryMutex);
        currentName.swap(name);
        if (currentName.isEmpty() == name.isEmpty())
            return name;
        if (currentName.isEmpty())
            registry().erase(&currentName);
        else
            registry().insert(&currentName);
    }
    // Renaming the main thread would change the process name that `ps` and `killall` use.
    if (syscall(SYS_gettid) != getpid())
        pthread_setname_np(pthread_self(), currentName.left(15).toLatin1().constData());
    return name;
}

} // namespace

ThreadName::ThreadName(QString name) : m_previous(setCurrent(std::move(name))) {}

ThreadName::~ThreadName()
{
    setCurrent(std::move(m_previous));
}

QString ThreadName::current()
{
    if (!currentName.isEmpty())
        return currentName;
    const long id = syscall(SYS_gettid);
    return id == getpid() ? u"main"_s : u"thread %1"_s.arg(id);
}

std::vector<QString> ThreadName::all()
{
    std::vector<QString> names;
    {
        const std::lock_guard lock(registryMutex);
        for (const QString *name : registry())
            names.push_back(*name);
    }
    std::sort(names.begin(), names.end());
    return names;
}

} // namespace millrace
