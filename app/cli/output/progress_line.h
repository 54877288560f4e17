// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/cli/commands/engine_access.h"

#include <QElapsedTimer>
#include <QFuture>

#include <mutex>
#include <thread>

namespace millrace::commands {

/// Shows the progress of a command on one line of stderr, and erases the line when it is destroyed.
/// It does nothing unless stderr is a terminal. The elapsed time advances by itself, so the caller
/// may block.
class ProgressLine
{
public:
    /// `label` is a short, fixed text such as "Exporting".
    explicit ProgressLine(QByteArray label);
    ~ProgressLine();

    bool isVisible() const { return m_ticker.joinable(); }
    /// Shows `value` as a percentage of `maximum`, which is zero while it is unknown. Thread-safe.
    void setProgress(qint64 value, qint64 maximum);

private:
    void draw();

    const QByteArray m_label;
    QElapsedTimer m_clock;
    std::mutex m_mutex;
    int m_percent = -1; ///< Negative if unknown. Guarded by m_mutex.
    QByteArray m_shown; ///< Guarded by m_mutex.
    std::jthread m_ticker;
};

/// Blocks until `future` has finished, showing its progress, and returns its result.
template<typename T>
auto resultWithProgress(const QByteArray &label, const QFuture<T> &future)
{
    ProgressLine progress(label);
    for (bool isLast = !progress.isVisible(); !isLast;) {
        std::this_thread::sleep_for(std::chrono::milliseconds(20));
        isLast = future.isFinished();
        progress.setProgress(future.progressValue(), future.progressMaximum());
    }
    return awaitResult(future);
}

} // namespace millrace::commands
