// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

namespace millrace {

/// Logs a failed MILLRACE_CHECK() and aborts the process. Thread-safe.
[[noreturn]] void failCheck(const char *condition, const char *file, int line) noexcept;

} // namespace millrace

/// States an invariant, which is checked in all builds. If it is broken, the process aborts before
/// it can write anything more, and the next start recovers from what is on disk.
///
/// Never use it for input, stored data or the result of a system call. Those fail with an Error.
#define MILLRACE_CHECK(condition)                                                                  \
    ((condition) ? void() : ::millrace::failCheck(#condition, __FILE__, __LINE__))
