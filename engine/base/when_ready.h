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
template<typename T, typename Answer, typename Gone>
void whenReady(QObject *context, const QFuture<T> &future, Answer answer, Gone gone)
{
    auto *watcher = new QFutureWatcher<T>(context);
    QObject::connect(watcher, &QFutureWatcherBase::finished, context,
                     [watcher, answer = std::move(answer), gone = std::move(gone)]() mutable {
                         watcher->deleteLater();
                         const QFuture<T> ended = watcher->future();
                         if (ended.resultCount() > 0)
                             answer(ended.resultAt(0));
                         else
                             gone();
                     });
    watcher->setFuture(future);
}

/// An overload that ignores cancellation.
template<typename T, typename Answer>
void whenReady(QObject *context, const QFuture<T> &future, Answer answer)
{
    whenReady(context, future, std::move(answer), [] {});
}

} // namespace millrace
