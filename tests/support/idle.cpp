// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/idle.h"

#include "engine/services/engine.h"

#include <QCoreApplication>
#include <QDebug>
#include <QPointer>
#include <QSet>

namespace millrace::test {

namespace {

// Discovers watchers and timers from the application's events, so the UI needs no test hooks.
class IdleTracker : public QObject
{
public:
    static IdleTracker &instance()
    {
        static QPointer<IdleTracker> tracker;
        if (!tracker)
            tracker = new IdleTracker(QCoreApplication::instance());
        return *tracker;
    }

    void addEngine(Engine &engine)
    {
        m_engines.append(&engine);
        connect(&engine.channels(), &QObject::destroyed, this,
                [this, destroyed = &engine] { m_engines.removeOne(destroyed); });
    }

    bool wait()
    {
        QTimer deadline;
        deadline.setSingleShot(true);
        deadline.start(waitTimeout);
        while (deadline.isActive()) {
            if (deliverEvents())
                continue;
            if (!m_pendingCalls.isEmpty())
                QCoreApplication::processEvents(QEventLoop::WaitForMoreEvents);
            else if (!fireNextDebounceTimer())
                return true;
        }
        qWarning("The UI did not become idle");
        for (const QObject *watcher : std::as_const(m_pendingCalls))
            qWarning() << "Pending call of" << watcher->parent();
        return false;
    }

    std::function<void()> observer;

protected:
    bool eventFilter(QObject *receiver, QEvent *event) override
    {
        ++m_eventCount;
        if (event->type() == QEvent::FutureCallOut) {
            if (auto *watcher = qobject_cast<QFutureWatcherBase *>(receiver))
                track(watcher);
        } else if (event->type() == QEvent::ChildAdded) {
            // The child is still being constructed, so its class is checked later.
            if (QObject *child = static_cast<QChildEvent *>(event)->child(); !child->isWidgetType())
                m_possibleTimers.append(child);
        }
        return false;
    }

private:
    explicit IdleTracker(QCoreApplication *application) : QObject(application)
    {
        application->installEventFilter(this);
    }

    // A watcher's first event makes it emit started(), even if its future has already finished.
    void track(QFutureWatcherBase *watcher)
    {
        constexpr auto once = Qt::UniqueConnection;
        connect(watcher, &QFutureWatcherBase::started, this, &IdleTracker::callStarted, once);
        connect(watcher, &QFutureWatcherBase::finished, this, &IdleTracker::callEnded, once);
        connect(watcher, &QObject::destroyed, this, &IdleTracker::callEnded, once);
    }
    void callStarted() { m_pendingCalls.insert(sender()); }
    void callEnded() { m_pendingCalls.remove(sender()); }

    // Returns whether there were any.
    bool deliverEvents()
    {
        const quint64 before = m_eventCount;
        // Flushing during a long job would cause a refresh for each of its messages.
        if (m_pendingCalls.isEmpty()) {
            for (Engine *engine : std::as_const(m_engines))
                engine->flushNotifications();
        }
        QCoreApplication::sendPostedEvents();
        QCoreApplication::processEvents();
        QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
        return m_eventCount != before;
    }

    bool fireNextDebounceTimer()
    {
        m_possibleTimers.removeIf([](QObject *object) { return !qobject_cast<QTimer *>(object); });
        QTimer *next = nullptr;
        for (QObject *object : std::as_const(m_possibleTimers)) {
            auto *timer = static_cast<QTimer *>(object);
            if (timer->isActive() && timer->isSingleShot()
                && timer->intervalAsDuration() <= longestDebounce
                && (!next || timer->remainingTime() < next->remainingTime())) {
                next = timer;
            }
        }
        if (!next)
            return false;
        QTimerEvent expiry(next->timerId());
        QCoreApplication::sendEvent(next, &expiry);
        return true;
    }

    QList<Engine *> m_engines;
    QList<QPointer<QObject>> m_possibleTimers;
    QSet<const QObject *> m_pendingCalls;
    quint64 m_eventCount = 0;
};

void installIdleTracker()
{
    IdleTracker::instance();
}

} // namespace

Q_COREAPP_STARTUP_FUNCTION(installIdleTracker)

void trackEngine(Engine &engine)
{
    IdleTracker::instance().addEngine(engine);
}

bool waitForIdle()
{
    IdleTracker &tracker = IdleTracker::instance();
    const bool isIdle = tracker.wait();
    if (isIdle && tracker.observer)
        tracker.observer();
    return isIdle;
}

void observeIdle(std::function<void()> observer)
{
    IdleTracker::instance().observer = std::move(observer);
}

} // namespace millrace::test
