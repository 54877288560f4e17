// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QFutureWatcher>

namespace millrace {

/// Calls `onResult` with the result of `future` when it finishes, or `onCanceled` if it has no
/// result. Calls neither if `context` is destroyed first. Does not block. Call this on the thread
/// of `context`; the callbacks run there too.
///
/// Use this instead of QFuture::then(), which crashes in Qt 6.4 if the future is canceled or the
/// context is destroyed.
template<typename T, typename OnResult, typename OnCanceled>
void whenReady(QObject *context, const QFuture<T> &future, OnResult onResult, OnCanceled onCanceled)
{
    auto *watcher = new QFutureWatcher<T>(context);
    QObject::connect(
        watcher, &QFutureWatcherBase::finished, context,
        [watcher, onResult = std::move(onResult), onCanceled = std::move(onCanceled)]() mutable {
            watcher->deleteLater();
            const QFuture<T> ended = watcher->future();
            if (ended.resultCount() > 0)
                onResult(ended.resultAt(0));
            else
                onCanceled();
        });
    watcher->setFuture(future);
}

/// An overload that ignores cancellation.
template<typename T, typename OnResult>
void whenReady(QObject *context, const QFuture<T> &future, OnResult onResult)
{
    whenReady(context, future, std::move(onResult), [] {});
}

} // namespace millrace
