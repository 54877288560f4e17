// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <quickjs/quickjs.h>

#include <array>
#include <cstddef>

namespace millrace {

/// The allocator of one QuickJS runtime, with a soft memory limit.
///
/// QuickJS's own limit also fails the allocations needed to report the error, which can crash it.
/// Here, large allocations fail past the limit, while small ones draw on a reserve until the owner
/// sees used() exceed limit() and interrupts the script. Sizes are in bytes. Use from one thread at
/// a time.
class ScriptHeap
{
public:
    explicit ScriptHeap(size_t limit) : m_limit(limit), m_hardLimit(limit + reserve) {}
    ~ScriptHeap();
    ScriptHeap(const ScriptHeap &) = delete;
    ScriptHeap &operator=(const ScriptHeap &) = delete;

    /// Creates a runtime, which the caller must free before the heap. Returns null if out of
    /// memory.
    JSRuntime *newRuntime();
    size_t used() const { return m_used; }
    size_t limit() const { return m_limit; }

private:
    /// How far small allocations may exceed the limit.
    static constexpr size_t reserve = 32u << 20;
    static constexpr size_t smallAllocation = 4096;
    /// Extra memory for reporting a failed allocation, granted up to maxGrants times.
    static constexpr size_t grant = 256u << 10;
    static constexpr int maxGrants = 32;

    /// Scripts create and free small objects all the time, so some freed blocks are kept for reuse.
    /// They do not count as used.
    struct SpareBlock
    {
        SpareBlock *next;
        size_t size;
    };
    static constexpr size_t sizeClassCount = 32;

    bool allows(size_t size);
    static void *allocate(JSMallocState *state, size_t size);
    static void release(JSMallocState *state, void *memory);
    static void *resize(JSMallocState *state, void *memory, size_t size);

    const size_t m_limit;
    size_t m_hardLimit;
    size_t m_used = 0;
    int m_grants = 0;
    std::array<SpareBlock *, sizeClassCount> m_spareBlocks{}; ///< A list for each size class.
    size_t m_spareBytes = 0;
};

} // namespace millrace
