// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <stop_token>

namespace millrace {

/// Returns a new source. Use it for locals and temporaries: their constructor passes on a reference
/// to the unfinished object, which GCC 12 reports as uninitialized, depending on inlining.
[[gnu::noinline]] inline std::stop_source newStopSource()
{
    return {};
}

} // namespace millrace
