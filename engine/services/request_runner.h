// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/literals.h"
#include "engine/base/ordered_tasks.h"
#include "engine/base/shared_promise.h"
#include "engine/base/stop_source.h"
#include "engine/base/thread_name.h"
#include "engine/base/worker_pool.h"
#include "engine/runtime/jobs/message_jobs.h"
#include "engine/workspace/event_log.h"

#include <chrono>
#include <type_traits>

namespace millrace {

/// Runs the blocking part of service calls on background threads and returns futures.
///
/// If no thread is available, or after shutDown(), the work is not run and its Result is an Io
/// error. Thread-safe.
class RequestRunner
{
public:
    /// Describes a request in the event log.
    struct Audit
    {
        QString name;
        QMap<QString, QString> attributes = {};
        /// If set, change() calls it just before the work, and records the result as `changes`.
        std::function<QStringList()> changes = {};
        Actor actor = Actor::current();
    };

    /// `afterChange` runs after each change() and before its future finishes, to update derived
    /// state. `events` must outlive this object.
    RequestRunner(EventBus &events, std::function<void()> afterChange)
        : m_events(events), m_afterChange(std::move(afterChange))
    {}

    /// Runs `work` concurrently with other requests. The result is `rejected` if it cannot run.
    template<typename Work, typename T = std::invoke_result_t<Work>>
    QFuture<T> run(Work work, std::type_identity_t<T> rejected = noThread())
    {
        const SharedPromise<T> promise;
        const auto task = [work, promise, actor = Actor::current()] {
            const ActorScope scope(actor);
            promise(work());
        };
        if (!m_pool.run(task).valid())
            promise(std::move(rejected));
        return promise.future();
    }

    /// Like run(), and logs the outcome.
    template<typename Work, typename T = std::invoke_result_t<Work>>
    QFuture<T> runAudited(const Audit &audit, Work work)
    {
        return run([this, audit, work] {
            T outcome = work();
            record(audit, outcome);
            return outcome;
        });
    }

    /// Like runAudited(), with a stop token that canceling the future or shutDown() triggers.
    /// Without `audit`, nothing is logged.
    template<typename Work, typename T = std::invoke_result_t<Work, std::stop_token>>
    QFuture<T> runCancelable(const std::optional<Audit> &audit, Work work)
    {
        const SharedPromise<T> promise;
        const auto task = [this, audit, work, promise] {
            std::stop_source stop = newStopSource();
            T outcome = noThread();
            const std::future<void> running = m_pool.run([&] { outcome = work(stop.get_token()); });
            // Without an event loop, a QPromise reveals its cancellation only when asked.
            constexpr std::chrono::milliseconds interval(50);
            while (running.valid() && running.wait_for(interval) != std::future_status::ready) {
                if (promise.isCanceled() || m_shutdown.stop_requested())
                    stop.request_stop();
            }
            if (audit)
                record(*audit, outcome);
            promise(std::move(outcome));
        };
        if (!m_pool.run(task).valid())
            promise(noThread());
        return promise.future();
    }

    /// Runs `work` after all earlier changes with the same `key`, and logs its outcome.
    template<typename Work, typename T = std::invoke_result_t<Work>>
    QFuture<T> change(const QString &key, const Audit &audit, Work work)
    {
        const SharedPromise<T> promise;
        const auto task = [this, audit, work, promise] {
            Audit entry = audit;
            if (audit.changes)
                entry.attributes.insert(u"changes"_s, audit.changes().join(u", "_s));
            T outcome = work();
            m_afterChange();
            record(entry, outcome);
            promise(std::move(outcome));
        };
        m_changes.run(key, task, [promise] { promise(noThread()); });
        return promise.future();
    }

    /// Runs `work` with a JobControl that is tied to the future, and logs its outcome unless
    /// `audit` has no name.
    template<typename Work, typename T = std::invoke_result_t<Work, JobControl>>
    QFuture<T> job(const QString &threadName, const Audit &audit, Work work)
    {
        const SharedPromise<T> promise;
        const auto task = [this, threadName, audit, work, promise] {
            const ThreadName name(threadName);
            std::stop_source stop = newStopSource();
            const std::stop_callback onShutdown(shutdownToken(), [&stop] { stop.request_stop(); });
            const auto report = [&stop, &promise](qint64 done, qint64 total) {
                promise.setProgress(done, total);
                if (promise.isCanceled())
                    stop.request_stop();
            };
            const ActorScope scope(audit.actor);
            Audit entry = audit;
            const auto annotate = [&entry](const QString &key, const QString &value) {
                entry.attributes.insert(key, value);
            };
            T outcome = work(JobControl{stop.get_token(), report, annotate});
            if (!entry.name.isEmpty())
                record(entry, outcome);
            promise(std::move(outcome));
        };
        if (!m_pool.run(task).valid())
            promise(noThread());
        return promise.future();
    }

    /// Writes the outcome of a request to the event log.
    template<typename T>
    void record(const Audit &audit, const Result<T> &outcome)
    {
        m_events.publish(auditEvent(audit.name, outcome ? Result<void>() : outcome.error(),
                                    audit.attributes, audit.actor));
    }

    /// An overload for which a job that has ended early is a failure.
    void record(const Audit &audit, const Result<JobOutcome> &outcome)
    {
        if (outcome && !outcome->abortReason.isEmpty())
            record<void>(audit, Error{ErrorCode::Stopped, outcome->abortReason});
        else
            record<JobOutcome>(audit, outcome);
    }

    /// Returns a token that shutDown() triggers.
    std::stop_token shutdownToken() const { return m_shutdown.get_token(); }

    /// Cancels jobs and waits for all requests.
    void shutDown()
    {
        m_shutdown.request_stop();
        m_pool.shutDown();
    }

private:
    static Error noThread() { return {ErrorCode::Io, u"The system allows no more threads"_s}; }

    EventBus &m_events;
    const std::function<void()> m_afterChange;
    std::stop_source m_shutdown;
    OrderedTasks m_changes{m_pool};
    WorkerPool m_pool; ///< Declared last because its threads use the other members.
};

} // namespace millrace
