// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/message/late_failure.h"

#include <QDeadlineTimer>

#include <map>
#include <mutex>
#include <thread>

namespace millrace {

class ChannelRepository;
class ConnectorHost;
class EventBus;

/// Turns each LateFailure into a warning in the event log and an error for alerts.
///
/// Similar failures are reported together, at most once a minute: a whole queue can expire at once,
/// and the message of an alert can itself fail in the same place. Call start() and stop() from one
/// thread.
class LateFailureReporter
{
public:
    /// `events` must outlive this object.
    explicit LateFailureReporter(EventBus &events) : m_events(events) {}

    /// Returns a thread-safe function that is valid as long as this object.
    LateFailureSink sink();
    /// Begins to report, on its own thread. The arguments are used until stop().
    void start(const ChannelRepository &channels, const ConnectorHost &router);
    /// Reports what is left, and ends the thread.
    void stop() { m_thread = {}; }

private:
    struct Batch
    {
        LateFailure first = {};
        qint64 count = 0;
        QDeadlineTimer due = {};
    };
    enum class Selection { Due, All };

    std::vector<Batch> take(Selection selection);
    void report(const Batch &batch, const ChannelRepository &channels, const ConnectorHost &router);

    EventBus &m_events;
    std::mutex m_mutex;
    /// By kind, name and sender. Guarded by m_mutex.
    std::map<std::tuple<LateFailure::Kind, QString, QString>, Batch> m_batches;
    std::jthread m_thread; ///< Declared last because it uses the other members.
};

} // namespace millrace
