// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/when_ready.h"

#include <QtConcurrentRun>

namespace millrace::ui {

/// The largest input, in bytes, that is processed on the UI thread.
constexpr qsizetype maxInlineBytes = 64 << 10;

/// Calls `show(work())`. For an input of up to maxInlineBytes it does so before returning, which
/// avoids flicker. Otherwise `work` runs on the global thread pool and `show` runs later on the UI
/// thread, unless `context` has been destroyed.
///
/// Results can arrive out of order, so `show` must check that its result is still current. `work`
/// must report failure in its result and not throw. Call from the UI thread.
template<typename Work, typename Show>
void runInlineOrAsync(QObject *context, qsizetype bytes, Work work, Show show)
{
    if (bytes <= maxInlineBytes)
        show(work());
    else
        whenReady(context, QtConcurrent::run(std::move(work)), std::move(show));
}

/// Moves `value` into a shared pointer that deletes it on the global thread pool, because freeing a
/// very large value would stall the UI. Thread-safe.
template<typename T>
std::shared_ptr<const T> shareWithAsyncDelete(T value)
{
    return {new T(std::move(value)), [](const T *owned) {
                QThreadPool::globalInstance()->start([owned] { delete owned; });
            }};
}

} // namespace millrace::ui
