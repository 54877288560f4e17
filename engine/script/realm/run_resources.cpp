// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/realm/run_resources.h"

#include <atomic>
#include <climits>
#include <csignal>
#include <unistd.h>

namespace millrace {

void Descriptor::close()
{
    if (m_fd >= 0)
        ::close(release());
}

namespace {

// A stream can outlive its run inside an object in a map, and then must not reach the file of
// another run. Handles are therefore unique in the process.
int newHandle()
{
    static std::atomic<unsigned> count = 0;
    return int(count++ % INT_MAX) + 1;
}

} // namespace

std::optional<int> RunResources::add(Descriptor descriptor)
{
    if (int(m_descriptors.size()) >= maxOpen)
        return std::nullopt;
    return m_descriptors.emplace(newHandle(), std::move(descriptor)).first->first;
}

int RunResources::descriptor(int handle) const
{
    const auto found = m_descriptors.find(handle);
    return found == m_descriptors.end() ? -1 : found->second.get();
}

int RunResources::addProcess(RunProcess process)
{
    return m_processes.emplace(newHandle(), std::move(process)).first->first;
}

RunProcess *RunResources::process(int id)
{
    const auto found = m_processes.find(id);
    return found == m_processes.end() ? nullptr : &found->second;
}

void RunResources::closeAll(Programs programs)
{
    if (programs == Programs::Kill) {
        for (const auto &[id, process] : m_processes) {
            if (!process.exitStatus)
                ::kill(-process.group, SIGKILL);
        }
    }
    m_descriptors.clear();
    m_processes.clear();
    m_changedFiles = {};
}

} // namespace millrace
