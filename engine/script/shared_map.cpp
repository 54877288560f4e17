// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/shared_map.h"

#include "engine/model/values/live_object.h"

#include <utility>

namespace millrace {

Value ValueStore::entry(const QString &key) const
{
    const std::lock_guard lock(m_mutex);
    return m_values.value(key);
}

ValueMap ValueStore::entries() const
{
    const std::lock_guard lock(m_mutex);
    return m_values;
}

bool ValueStore::contains(const QString &key) const
{
    const std::lock_guard lock(m_mutex);
    return m_values.contains(key);
}

bool ValueStore::put(const QString &key, const Value &value, qint64 maxBytes)
{
    const qint64 bytes = entryMemoryUse(key, value);
    Value previous; // Destroyed after unlocking, because that may close a connection.
    const std::lock_guard lock(m_mutex);
    const qint64 growth = bytes - m_entryBytes.value(key);
    if (growth > 0 && m_bytes + growth > maxBytes)
        return false;
    previous = std::exchange(m_values[key], value);
    m_entryBytes.insert(key, bytes);
    m_bytes += growth;
    return true;
}

Value ValueStore::remove(const QString &key)
{
    const std::lock_guard lock(m_mutex);
    m_bytes -= m_entryBytes.take(key);
    return m_values.take(key);
}

void ValueStore::removeAll()
{
    ValueMap previous;
    const std::lock_guard lock(m_mutex);
    m_values.swap(previous);
    m_entryBytes.clear();
    m_bytes = 0;
}

qint64 ValueStore::bytes() const
{
    const std::lock_guard lock(m_mutex);
    return m_bytes;
}

const RunControl *KeyLocks::tryLock(const QString &key, const RunControl *run)
{
    const std::lock_guard lock(m_mutex);
    Hold &hold = m_holds[key];
    if (!hold.run || hold.run == run)
        hold = {run, hold.count + 1};
    return hold.run;
}

bool KeyLocks::unlock(const QString &key, const RunControl *run)
{
    const std::lock_guard lock(m_mutex);
    const auto hold = m_holds.find(key);
    if (hold == m_holds.end() || hold->run != run)
        return false;
    if (--hold->count == 0) {
        m_holds.erase(hold);
        m_unlocked.notify_all();
    }
    return true;
}

const RunControl *KeyLocks::holder(const QString &key)
{
    const std::lock_guard lock(m_mutex);
    return m_holds.value(key).run;
}

void KeyLocks::waitFor(const QString &key, std::chrono::milliseconds timeout)
{
    std::unique_lock lock(m_mutex);
    m_unlocked.wait_for(lock, timeout, [&] { return !m_holds.contains(key); });
}

Value SharedMap::get(const QString &key) const
{
    const Value value = entry(key);
    const LiveObject *object = LiveObject::in(value);
    return object ? object->currentData() : value;
}

ValueMap SharedMap::snapshot() const
{
    const ValueMap stored = entries();
    ValueMap values = stored;
    for (auto it = stored.begin(); it != stored.end(); ++it) {
        if (const LiveObject *object = LiveObject::in(*it))
            values.insert(it.key(), object->currentData());
    }
    return values;
}

void SharedMap::clear()
{
    removeAll();
    m_synchronized.removeAll();
}

} // namespace millrace
