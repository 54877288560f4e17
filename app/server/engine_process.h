// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QObject>

#include <chrono>
#include <thread>

namespace millrace {

/// Prepares the process for running an engine unattended: raises the descriptor limit, ignores
/// SIGPIPE, and turns SIGTERM, SIGINT and SIGHUP into Qt signals. Three seconds after a second
/// SIGTERM or SIGINT the process exits with code 1, whatever its threads are doing.
///
/// Create one instance, on the main thread, and destroy it after the engine.
class EngineProcess : public QObject
{
    Q_OBJECT

public:
    /// The EngineOptions::haltTimeout that lets Halt return within a second.
    static constexpr std::chrono::milliseconds haltTimeout{750};

    EngineProcess();
    ~EngineProcess() override;

Q_SIGNALS:
    /// Emitted from the event loop after the first signal.
    void stopRequested();
    /// Emitted from the event loop after the second signal.
    void haltRequested();

private:
    void watchSignals();

    std::thread m_watcher;
};

} // namespace millrace
