// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/script/realm/changed_files.h"

#include <QString>

#include <map>
#include <optional>
#include <utility>

#include <sys/types.h>

namespace millrace {

/// Owns a file descriptor and closes it on destruction. Move-only.
class Descriptor
{
public:
    explicit Descriptor(int fd = -1) : m_fd(fd) {}
    Descriptor(Descriptor &&other) noexcept : m_fd(other.release()) {}
    Descriptor &operator=(Descriptor &&other) noexcept
    {
        std::swap(m_fd, other.m_fd);
        return *this;
    }
    Descriptor(const Descriptor &) = delete;
    Descriptor &operator=(const Descriptor &) = delete;
    ~Descriptor() { close(); }

    int get() const { return m_fd; }
    bool isOpen() const { return m_fd >= 0; }
    int release() { return std::exchange(m_fd, -1); }
    void close();

private:
    int m_fd;
};

/// A process started by a script.
struct RunProcess
{
    pid_t group = 0; ///< The process group, which includes its children.
    Descriptor status; ///< A pipe that delivers the exit status.
    int input = 0, output = 0, error = 0; ///< RunResources handles of the standard streams.
    std::optional<int> exitStatus;
};

/// Owns the files and processes that a script run has opened, so that none leak when it ends.
/// Scripts refer to them by integer handles. Use only on the thread that holds the runtime.
class RunResources
{
public:
    static constexpr int maxOpen = 500;

    /// Takes `descriptor` and returns its handle. Closes it and returns nullopt if maxOpen are
    /// already open.
    std::optional<int> add(Descriptor descriptor);
    /// Returns the descriptor for `handle`, or -1 if the handle is unknown or closed.
    int descriptor(int handle) const;
    void close(int handle) { m_descriptors.erase(handle); }

    /// Takes `process` and returns its ID.
    int addProcess(RunProcess process);
    /// Returns the process with `id`, or null if there is none.
    RunProcess *process(int id);
    bool hasPrograms() const { return !m_processes.empty(); }

    /// Returns the files that the run has changed but not synced.
    ChangedFiles &changedFiles() { return m_changedFiles; }

    /// What happens to running processes. As in Java, they outlive a run that ends normally.
    enum class Programs { LeaveRunning, Kill };
    /// Closes all handles. Called at the end of each run.
    void closeAll(Programs programs);

private:
    std::map<int, Descriptor> m_descriptors;
    std::map<int, RunProcess> m_processes;
    ChangedFiles m_changedFiles;
};

} // namespace millrace
