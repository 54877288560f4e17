// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/base/abandoned_thread.h"

#include <mutex>

namespace millrace {

namespace {

struct AbandonedThreads
{
    std::mutex mutex;
    std::list<AbandonedThread::Description> entries;
};

AbandonedThreads &abandonedThreads()
{
    static auto *const threads = new AbandonedThreads; // They may still be running at exit.
    return *threads;
}

} // namespace

std::unique_ptr<AbandonedThread> AbandonedThread::add(Description description)
{
    auto &[mutex, entries] = abandonedThreads();
    const std::lock_guard lock(mutex);
    if (entries.size() >= limit)
        return nullptr;
    return std::unique_ptr<AbandonedThread>(
        new AbandonedThread(entries.insert(entries.end(), std::move(description))));
}

std::vector<AbandonedThread::Description> AbandonedThread::all()
{
    auto &[mutex, entries] = abandonedThreads();
    const std::lock_guard lock(mutex);
    return {entries.begin(), entries.end()};
}

AbandonedThread::~AbandonedThread()
{
    auto &[mutex, entries] = abandonedThreads();
    const std::lock_guard lock(mutex);
    entries.erase(m_entry);
}

} // namespace millrace
