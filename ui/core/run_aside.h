// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QFuture>
#include <QPromise>
#include <QThreadPool>

#include <memory>
#include <type_traits>

namespace millrace::ui {

/// Runs `work` on `pool` and returns a future of its result; pass that to whenReady() to continue
/// on the UI thread.
///
/// `work` must report failure in its result and not throw. Anything it refers to must outlive the
/// pool, whose destructor waits for it. Thread-safe.
template<typename Work>
auto runAside(QThreadPool &pool, Work work)
{
    using Outcome = std::invoke_result_t<Work>;
    auto promise = std::make_shared<QPromise<Outcome>>();
    promise->start();
    pool.start([promise, work = std::move(work)] {
        promise->addResult(work());
        promise->finish();
    });
    return promise->future();
}

} // namespace millrace::ui
