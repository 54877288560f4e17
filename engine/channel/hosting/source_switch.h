// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel/channel_tasks.h"
#include "engine/channel/spi/connector.h"

#include <mutex>

namespace millrace {

/// Runs a source connector while its channel wants it to run and the engine does not hold it. A
/// hold leaves the channel's state alone, so it never overrides the user's commands, and messages
/// from other channels are still accepted. Thread-safe.
class SourceSwitch
{
public:
    /// `source` must outlive this object.
    SourceSwitch(SourceConnector &source, const QString &threadSuffix);

    /// Starts the source, or fails with its error. During a hold the start is deferred.
    Result<void> start();
    void stop();
    void halt();

    /// Stops the source for `reason`, or lets it run again if that is empty. Does not block. Call
    /// it regularly, which also retries a source that failed to restart.
    void setHold(const QString &reason);
    /// Returns the reason for the hold or the error of the restart, or an empty string.
    QString problem() const;

private:
    bool isHeld() const;
    void applyHold();

    SourceConnector &m_source;
    const QString m_threadName;

    std::mutex m_switching; ///< Serializes the calls to the source, and guards the two flags.
    bool m_isWanted = false;
    bool m_isRunning = false;

    mutable std::mutex m_mutex; ///< Guards the two texts. Locked after m_switching.
    QString m_hold;
    QString m_restartError;

    ChannelTasks m_tasks; ///< Declared last because its thread uses the other members.
};

} // namespace millrace
