// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/config/channel_config.h"
#include "engine/model/message/message.h"

#include <functional>
#include <map>
#include <mutex>

namespace millrace {

/// Assigns queued messages to queue threads. Messages with the same value of the Thread Assignment
/// Variable get the same thread, which keeps them in order. Thread-safe; cannot fail.
class ThreadAssignment
{
public:
    /// Looks up a key in the global channel, global and configuration maps.
    using Lookup = std::function<Value(const QString &key)>;

    ThreadAssignment(const DestinationSettings &settings, Lookup sharedValue);

    /// Returns the number of threads to assign to, or 1 if any thread may take any message.
    int threads() const { return m_threads; }
    /// Returns the zero-based thread for `message`. The first threads() distinct values get one
    /// thread each; later values are hashed.
    int threadOf(const ConnectorMessage &message) const;

private:
    QString variableOf(const ConnectorMessage &message) const;

    const QString m_variable;
    const QByteArray m_storedVariable; ///< As serialized in the Sent content.
    const bool m_regenerates;
    const int m_threads;
    const quint32 m_seed;
    const Lookup m_sharedValue;

    mutable std::mutex m_mutex;
    mutable std::map<QString, int> m_first; ///< Threads of the first values. Guarded by m_mutex.
};

/// Returns the MurmurHash3_x86_32 hash of `data`.
quint32 murmur3(const QByteArray &data, quint32 seed);

} // namespace millrace
