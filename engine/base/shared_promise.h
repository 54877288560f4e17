// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QFuture>
#include <QPromise>

#include <memory>

namespace millrace {

/// A started QPromise that can be copied into callbacks. Calling it finishes the future; call it
/// once, from any thread. If all copies are destroyed first, the future is canceled.
template<typename T>
class SharedPromise
{
public:
    SharedPromise() { m_promise->start(); }

    QFuture<T> future() const { return m_promise->future(); }
    bool isCanceled() const { return m_promise->isCanceled(); }

    /// Reports progress in thousandths, as the counts may exceed an int. A `total` of zero means
    /// that it is unknown.
    void setProgress(qint64 done, qint64 total) const
    {
        const int maximum = total > 0 ? 1000 : 0;
        if (future().progressMaximum() != maximum) // Each call posts an event to all watchers.
            m_promise->setProgressRange(0, maximum);
        if (maximum > 0)
            m_promise->setProgressValue(int(done * maximum / total));
    }

    void operator()(T result) const
    {
        m_promise->addResult(std::move(result));
        m_promise->finish();
    }

private:
    std::shared_ptr<QPromise<T>> m_promise = std::make_shared<QPromise<T>>();
};

/// Returns a finished future. Qt's own function for this has different names in Qt 6.4 and 6.8.
template<typename T>
QFuture<T> readyFuture(T value)
{
    const SharedPromise<T> promise;
    promise(std::move(value));
    return promise.future();
}

} // namespace millrace
