// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QApplication>
#include <QElapsedTimer>

#include <atomic>
#include <map>
#include <thread>

namespace millrace {

/// Measures the elapsed and CPU time of each UI event. If an event uses too much CPU time, prints a
/// stack trace to stderr for addr2line. UI thread only.
class StallMeter : public QApplication
{
public:
    struct Stall
    {
        double wallMillis = 0;
        double ownMillis = 0; ///< The UI thread's CPU time.
        QString what; ///< The event and its receiver.
    };
    struct Figures
    {
        qint64 events = 0;
        qint64 over50 = 0; ///< Events that used more than 50 ms of CPU time.
        Stall longestOwn;
        Stall longestWall;
    };

    StallMeter(int &argc, char **argv);
    ~StallMeter() override;

    /// Sets the name under which events are recorded. An empty name stops recording.
    void setPhase(const QString &phase) { m_phase = phase; }
    const std::map<QString, Figures> &figures() const { return m_figures; }
    bool notify(QObject *receiver, QEvent *event) override;

private:
    void watch(const std::stop_token &stop);

    QString m_phase;
    std::map<QString, Figures> m_figures;
    int m_depth = 0;
    std::atomic<qint64> m_busySince{0}; ///< CPU time in nanoseconds, or 0 while idle.
    pthread_t m_thread;
    std::jthread m_watcher;
};

} // namespace millrace
