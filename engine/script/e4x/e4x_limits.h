// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <cstddef>
#include <functional>

namespace millrace::e4x {

/// The resource limits and current memory use of the XML in one script runtime.
///
/// Exceeding `maxBytes`, or a stop request, ends the script with an uncatchable error. Exceeding
/// `maxDepth` throws an ordinary error. The object must outlive the runtime and is used only by the
/// thread that has leased it.
struct E4xLimits
{
    size_t maxBytes = 256u << 20; ///< For nodes and text, which are outside the QuickJS heap.
    int maxDepth = 1000; ///< The maximum nesting of elements.
    std::function<bool()> shouldStop; ///< Polled during parsing and copying. May be null.
    size_t bytes = 0; ///< The current use, maintained by XmlPool.
};

} // namespace millrace::e4x
