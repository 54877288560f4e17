// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/base/thread_name.h"

#include "engine/base/literals.h"

#include <algorithm>
#include <map>
#include <mutex>

#include <pthread.h>
#include <sys/syscall.h>
#include <unistd.h>

namespace millrace {

namespace {

// Process-wide, like the operating system's own thread list.
std::mutex registryMutex;
std::map<long, QString> &registry()
{
    // Never destroyed, because a SideThread can still be running at exit.
    static auto *const names = new std::map<long, QString>;
    return *names;
}

thread_local QString currentName;

void setCurrent(const QString &name)
{
    currentName = name;
    const long id = syscall(SYS_gettid);
    {
        const std::lock_guard lock(registryMutex);
        if (name.isEmpty())
            registry().erase(id);
        else
            registry()[id] = name;
    }
    // Renaming the main thread would change the process name that `ps` and `killall` use.
    if (id != getpid())
        pthread_setname_np(pthread_self(), name.left(15).toLatin1().constData());
}

} // namespace

ThreadName::ThreadName(QString name) : m_previous(currentName)
{
    setCurrent(name);
}

ThreadName::~ThreadName()
{
    setCurrent(m_previous);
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
        for (const auto &[id, name] : registry())
            names.push_back(name);
    }
    std::sort(names.begin(), names.end());
    return names;
}

} // namespace millrace
