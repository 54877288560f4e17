// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Helps to write fake services that answer at once. UI thread only.

#include "engine/base/result.h"
#include "engine/base/shared_promise.h"

#include <QStringList>

namespace millrace::ui::test {

template<typename T>
using Answer = QFuture<Result<T>>;

template<typename T>
Answer<T> answer(T value)
{
    return readyFuture(Result<T>(std::move(value)));
}

/// The record that a fake service keeps.
struct CallLog
{
    QStringList calls;
    std::optional<Error> refusal; ///< If set, changes fail with it.

    Answer<void> note(const QString &call)
    {
        calls << call;
        return readyFuture(refusal ? Result<void>(*refusal) : Result<void>());
    }
    template<typename T>
    Answer<T> note(const QString &call, T value)
    {
        calls << call;
        return readyFuture(refusal ? Result<T>(*refusal) : Result<T>(value));
    }
};

} // namespace millrace::ui::test
