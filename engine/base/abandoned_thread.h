// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

#include <list>
#include <memory>
#include <vector>

namespace millrace {

/// Lists, while it exists, a thread that the engine has stopped waiting for. Such a thread can
/// outlive its engine, so the list is process-wide. Thread-safe.
class AbandonedThread
{
public:
    /// How many there may be. Each keeps its memory, and may use a processor.
    static constexpr size_t limit = 16;

    struct Description
    {
        QString channelId; ///< Empty if it belongs to no channel.
        QString work; ///< What it is stuck in, such as the name of a script.
    };

    /// Returns null if the limit has been reached.
    static std::unique_ptr<AbandonedThread> add(Description description);
    /// Returns the threads that are still running, oldest first.
    static std::vector<Description> all();

    ~AbandonedThread();
    Q_DISABLE_COPY_MOVE(AbandonedThread)

private:
    explicit AbandonedThread(std::list<Description>::iterator entry) : m_entry(entry) {}

    const std::list<Description>::iterator m_entry;
};

} // namespace millrace
