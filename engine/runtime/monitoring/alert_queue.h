// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/monitoring/alert.h"
#include "engine/model/monitoring/event.h"

#include <chrono>
#include <condition_variable>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <thread>

namespace millrace {

/// An alert that is to be sent.
struct FiredAlert
{
    std::shared_ptr<const Alert> alert;
    ErrorEvent error;
    qint64 errorCount = 1; ///< Includes the later errors that it stands for.
    /// The ConditionNotice::type, if `error` describes a condition instead of an error.
    QString condition = {};
};

/// Sends fired alerts in order on its own thread, and drops none. While `capacity` are waiting, a
/// new one is counted in the last waiting one of the same alert, connector and error type, if there
/// is one. Thread-safe.
class AlertQueue
{
public:
    using Sender = std::function<void(const FiredAlert &)>;

    AlertQueue(Sender sender, size_t capacity);
    /// Sends what is still waiting.
    ~AlertQueue();

    /// Does not wait for the sender.
    void add(FiredAlert fired);
    /// Blocks until all alerts have been sent.
    void flush();
    /// Like flush(), but gives up after `timeout`.
    void flush(std::chrono::seconds timeout);

private:
    using Origin = std::tuple<QString, ChannelId, std::optional<MetaDataId>, ErrorEventType>;
    static Origin originOf(const FiredAlert &fired);
    void work();

    const Sender m_sender;
    const size_t m_capacity;
    std::mutex m_mutex; ///< Guards the members below.
    std::condition_variable m_changed;
    std::deque<FiredAlert> m_waiting; ///< The first stays while it is being sent.
    std::map<Origin, FiredAlert *> m_latest; ///< Into m_waiting, but not to one being sent.
    bool m_isClosing = false;
    std::thread m_thread;
};

} // namespace millrace
