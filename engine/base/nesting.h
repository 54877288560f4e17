// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QtGlobal>

#include <algorithm>

#include <pthread.h>

namespace millrace {

/// Returns whether a recursive parser must refuse its input: because `depth` exceeds `limit`, both
/// in the parser's own unit, or because the calling thread's stack is nearly used up. The latter
/// matters when a script calls the parser from deep in its own recursion. Thread-safe.
inline bool isNestedTooDeeply(qint64 depth, qint64 limit)
{
    thread_local const quintptr lowestFrame = [] {
        constexpr size_t reserveBytes = 256 << 10; // For one more level, and to report the error.
        void *bottom = nullptr;
        size_t size = 0;
        if (pthread_attr_t attributes; pthread_getattr_np(pthread_self(), &attributes) == 0) {
            pthread_attr_getstack(&attributes, &bottom, &size);
            pthread_attr_destroy(&attributes);
        }
        return quintptr(bottom) + std::min(reserveBytes, size / 4);
    }();
    return depth > limit || quintptr(__builtin_frame_address(0)) < lowestFrame;
}

} // namespace millrace
