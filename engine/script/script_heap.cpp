// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/script_heap.h"

#include <cstdlib>
#include <cstring>
#include <new>
#include <utility>

#include <malloc.h>

namespace millrace {

namespace {

#ifdef __SANITIZE_ADDRESS__
constexpr size_t maxSpareBytes = 0; // Reuse would hide a use after free.
#else
constexpr size_t maxSpareBytes = 64u << 10;
#endif

// The size classes are those of glibc: 24, 40, 56 bytes and so on.
constexpr size_t smallestClass = 24;
constexpr size_t classStep = 16;

// Returns the smallest class whose blocks can hold `size` bytes.
size_t classForRequest(size_t size)
{
    return size <= smallestClass ? 0 : (size - smallestClass - 1) / classStep + 1;
}

size_t usableSize(const void *memory)
{
    return malloc_usable_size(const_cast<void *>(memory));
}

} // namespace

ScriptHeap::~ScriptHeap()
{
    for (SpareBlock *block : m_spareBlocks) {
        while (block)
            std::free(std::exchange(block, block->next));
    }
}

JSRuntime *ScriptHeap::newRuntime()
{
    static const JSMallocFunctions functions{allocate, release, resize, usableSize};
    return JS_NewRuntime2(&functions, this);
}

bool ScriptHeap::allows(size_t size)
{
    if (m_used + size <= m_limit)
        return true;
    if (size > smallAllocation)
        return false;
    if (m_used + size <= m_hardLimit)
        return true;
    if (m_grants < maxGrants) {
        ++m_grants;
        m_hardLimit += grant;
    }
    return false;
}

void *ScriptHeap::allocate(JSMallocState *state, size_t size)
{
    auto *heap = static_cast<ScriptHeap *>(state->opaque);
    if (!heap->allows(size))
        return nullptr;
    void *memory = nullptr;
    if (const size_t sizeClass = classForRequest(size);
        sizeClass < sizeClassCount && heap->m_spareBlocks[sizeClass]) {
        SpareBlock *const block = heap->m_spareBlocks[sizeClass];
        heap->m_spareBlocks[sizeClass] = block->next;
        heap->m_spareBytes -= block->size;
        heap->m_used += block->size;
        memory = block;
    } else if ((memory = std::malloc(size))) {
        heap->m_used += usableSize(memory);
    } else {
        return nullptr;
    }
    ++state->malloc_count;
    state->malloc_size = heap->m_used; // Used for the garbage collection threshold.
    return memory;
}

void ScriptHeap::release(JSMallocState *state, void *memory)
{
    if (!memory)
        return;
    auto *heap = static_cast<ScriptHeap *>(state->opaque);
    const size_t size = usableSize(memory);
    heap->m_used -= size;
    --state->malloc_count;
    state->malloc_size = heap->m_used;
    const size_t sizeClass = size < smallestClass ? sizeClassCount
                                                  : (size - smallestClass) / classStep;
    if (sizeClass >= sizeClassCount || heap->m_spareBytes + size > maxSpareBytes) {
        std::free(memory);
        return;
    }
    SpareBlock *&list = heap->m_spareBlocks[sizeClass];
    list = new (memory) SpareBlock{list, size};
    heap->m_spareBytes += size;
}

void *ScriptHeap::resize(JSMallocState *state, void *memory, size_t size)
{
    if (!memory)
        return size > 0 ? allocate(state, size) : nullptr;
    if (size == 0) {
        release(state, memory);
        return nullptr;
    }

    auto *heap = static_cast<ScriptHeap *>(state->opaque);
    const size_t before = usableSize(memory);
    if (size > before && classForRequest(size) < sizeClassCount) {
        void *larger = allocate(state, size);
        if (larger) {
            std::memcpy(larger, memory, before);
            release(state, memory);
        }
        return larger;
    }

    if (size > before && !heap->allows(size - before))
        return nullptr;
    void *resized = std::realloc(memory, size);
    if (!resized)
        return nullptr;

    heap->m_used += usableSize(resized) - before;
    state->malloc_size = heap->m_used;
    return resized;
}

} // namespace millrace
