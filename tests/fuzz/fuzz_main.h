// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The entry point of the libFuzzer programs; packaging/fuzz.sh builds and runs them. Any input
/// must yield a value or an error, without a sanitizer report, within 1 s of processor time and 256
/// MB.

#include "engine/base/budget.h"

#include <QByteArray>

#include <cstdlib>

namespace millrace::fuzz {

/// Tries one input. Each fuzzer defines this.
void run(const QByteArray &input);

/// Reports a finding unless `holds`.
inline void require(bool holds)
{
    if (!holds)
        std::abort();
}

/// Calls `work` as the engine does for a message. The memory limit is the lowest that can be set,
/// because instrumented code is slow. There is no time limit, which would hide slow algorithms.
template<typename Work>
void attempt(const QByteArray &input, Work work)
{
    (void)withinBudget({.memoryBytes = 1 << 20, .processorTime = {}}, input.size(), {}, work);
}

} // namespace millrace::fuzz
