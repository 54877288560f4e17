// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QElapsedTimer>
#include <QTimer>

namespace millrace::ui {

/// Detects stalls of its thread's event loop by measuring how late a timer fires. It counts stalls
/// and logs them at Debug level, but never interrupts them. Debug builds run one on the UI thread.
/// No operation can fail.
class StallWatchdog : public QObject
{
    Q_OBJECT

public:
    static constexpr qint64 limitMillis = 50;

    explicit StallWatchdog(QObject *parent = nullptr);

    /// Returns the number of stalls longer than limitMillis since the last reset().
    qint64 stalls() const { return m_stalls; }
    qint64 longestMillis() const { return m_longest; }
    void reset();

private:
    void beat();

    QTimer m_timer;
    QElapsedTimer m_sinceBeat;
    qint64 m_stalls = 0;
    qint64 m_longest = 0;
};

} // namespace millrace::ui
