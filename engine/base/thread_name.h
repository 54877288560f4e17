// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

#include <vector>

namespace millrace {

/// Names the current thread and restores its previous name on destruction. Linux keeps only 15
/// characters, so the full name is stored here for the log and the thread list. Linux sees only the
/// outermost name, since changing it takes a system call.
///
/// Instances may nest and must be destroyed on the thread that created them. Code that borrows a
/// thread uses `"new name < " + ThreadName::current()`. Cannot fail.
class ThreadName
{
public:
    explicit ThreadName(QString name);
    ThreadName(const ThreadName &) = delete;
    ThreadName &operator=(const ThreadName &) = delete;
    ~ThreadName();

    /// Returns the current thread's name, or "main" or "thread N" if it has none.
    static QString current();
    /// Returns the names of all named threads, sorted. Thread-safe.
    static std::vector<QString> all();

private:
    QString m_previous;
};

} // namespace millrace
