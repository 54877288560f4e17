// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// File names that are meant to differ for each message. See docs/reference/connectors/file.md.

#include "engine/base/ids.h"
#include "engine/model/config/property_tree.h"

#include <memory>
#include <mutex>
#include <optional>
#include <set>

namespace millrace {

/// A rendered file name with a part that `${SYSTIME}`, `${DATE}` or `${COUNT}` has produced. That
/// part can be counted up until the name is free, without touching any message data around it. A
/// plain value.
class SerialName
{
public:
    /// Records in `setting` which bytes of its text are that part. The record is stored with the
    /// Sent content, so it is still there when a queue sends the message.
    static void mark(PropertyTree &setting, qsizetype begin, qsizetype end);
    /// Returns nothing if `setting` has no valid mark.
    static std::optional<SerialName> from(const PropertyTree &setting);
    /// Returns `name` with the number 2 before its extension, as in "a_2.hl7".
    static SerialName secondOf(const QByteArray &name);

    /// Returns the count, or the time in milliseconds.
    qint64 number() const { return m_number; }
    /// Returns the whole name as it would be for another number().
    QByteArray with(qint64 other) const;

private:
    QByteArray m_before;
    QByteArray m_after;
    qint64 m_number = 0;
    bool m_isDate = false;
};

/// Gives each message of a destination a millisecond of its own. Thread-safe.
class NameClock
{
public:
    /// Returns `now`, or a later time if that has been used. If the system's clock is set back by
    /// more than a minute, this one follows it.
    Timestamp next(Timestamp now);

private:
    std::mutex m_mutex;
    Timestamp m_lastNow = 0;
    Timestamp m_lastUsed = 0;
};

/// The files that an engine's destinations are about to write. Not every protocol can create a file
/// exclusively, so without this, two threads could find the same name free. Thread-safe.
class FilesInUse
{
public:
    /// Keeps a file listed while it exists. It never waits for other users.
    class Use
    {
    public:
        /// `files` must outlive this object.
        Use(FilesInUse &files, const QByteArray &path);
        ~Use();
        Q_DISABLE_COPY_MOVE(Use)

        /// Returns whether the file was in use already.
        bool isShared() const { return m_isShared; }

    private:
        FilesInUse &m_files;
        std::multiset<QByteArray>::iterator m_entry;
        bool m_isShared = false;
    };

private:
    std::mutex m_mutex;
    std::multiset<QByteArray> m_paths;
};

} // namespace millrace
