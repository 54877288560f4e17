// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/values/value.h"

#include <QHash>

#include <chrono>
#include <condition_variable>
#include <limits>
#include <mutex>

namespace millrace {

class RunControl;

/// Thread-safe keys and values with a size limit. A missing key has a null Value.
class ValueStore
{
public:
    /// Returns the value as it was put, which may be a LiveObject.
    Value entry(const QString &key) const;
    ValueMap entries() const;
    bool contains(const QString &key) const;
    /// Returns false and changes nothing if the store would grow beyond `maxBytes`.
    bool put(const QString &key, const Value &value,
             qint64 maxBytes = std::numeric_limits<qint64>::max());
    /// Returns the previous value.
    Value remove(const QString &key);
    void removeAll();
    /// Returns the approximate size of the entries when they were put.
    qint64 bytes() const;

private:
    mutable std::mutex m_mutex;
    ValueMap m_values; // guarded by m_mutex
    QHash<QString, qint64> m_entryBytes; // guarded by m_mutex
    qint64 m_bytes = 0; // guarded by m_mutex
};

/// Reentrant locks, one per key, that are held by script runs. Thread-safe.
class KeyLocks
{
public:
    /// Locks `key` unless another run holds it. Returns the run that holds it afterwards.
    const RunControl *tryLock(const QString &key, const RunControl *run);
    /// Undoes one tryLock(). Returns false if `run` does not hold `key`.
    bool unlock(const QString &key, const RunControl *run);
    /// Returns the run that holds `key`, or null.
    const RunControl *holder(const QString &key);
    /// Returns when `key` is free, or after `timeout`.
    void waitFor(const QString &key, std::chrono::milliseconds timeout);

private:
    struct Hold
    {
        const RunControl *run = nullptr;
        qint64 count = 0;
    };

    std::mutex m_mutex;
    std::condition_variable m_unlocked;
    QHash<QString, Hold> m_holds; // guarded by m_mutex
};

/// The global map or a global channel map. Thread-safe.
class SharedMap : public ValueStore
{
public:
    /// Returns the present data of `key`. May wait for a script, so do not hold a lock.
    Value get(const QString &key) const;
    /// Like get(), for all keys.
    ValueMap snapshot() const;
    /// Removes all values, including the synchronized ones.
    void clear();

    /// Returns the values of `putSync()`, which are separate from the others, as in OIE.
    ValueStore &synchronized() { return m_synchronized; }
    KeyLocks &locks() { return m_locks; }

private:
    ValueStore m_synchronized;
    KeyLocks m_locks;
};

} // namespace millrace
