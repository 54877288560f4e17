// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QObject>

#include <chrono>
#include <thread>

namespace millrace {

/// Prepares the process for running an engine unattended: raises the descriptor limit, ignores
/// SIGPIPE, and turns SIGTERM, SIGINT and SIGHUP into Qt signals. Whatever its threads are doing,
/// the process exits with code 1 ten seconds after the stop timeout, or three seconds after a
/// second SIGTERM or SIGINT.
///
/// Create one instance, on the main thread, and destroy it after the engine.
class EngineProcess : public QObject
{
    Q_OBJECT

public:
    /// The EngineOptions::haltTimeout. It leaves time to abandon a script.
    static constexpr std::chrono::seconds haltTimeout{5};
    /// With this stop timeout, one signal ends the process within a minute.
    static constexpr std::chrono::seconds defaultStopTimeout{45};

    /// `stopTimeout` is the time from the first signal until the stop turns into a halt.
    explicit EngineProcess(std::chrono::seconds stopTimeout = defaultStopTimeout);
    ~EngineProcess() override;

Q_SIGNALS:
    /// Emitted from the event loop after the first signal.
    void stopRequested();
    /// Emitted from the event loop after the second signal or the stop timeout, and then every two
    /// seconds, for the undeploy scripts that begin later.
    void haltRequested();

private:
    void watchSignals();

    const std::chrono::seconds m_stopTimeout;
    std::thread m_watcher;
};

} // namespace millrace
