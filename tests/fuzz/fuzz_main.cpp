// SPDX-License-Identifier: GPL-3.0-or-later
// libFuzzer's own limits measure elapsed time and the whole process, which depend on the machine's
// load and on the corpus. These measure one input.
#include "tests/fuzz/fuzz_main.h"

#include <sanitizer/allocator_interface.h>

#include <algorithm>
#include <cstdint>
#include <cstdio>
#include <ctime>

namespace {

constexpr double maxSeconds = 1;
constexpr qint64 maxBytes = 256 << 20;

thread_local qint64 liveBytes = 0;
thread_local qint64 peakBytes = 0;

void allocated(const volatile void *, size_t size)
{
    liveBytes += qint64(size);
    peakBytes = std::max(peakBytes, liveBytes);
}

void freed(const volatile void *memory)
{
    if (__sanitizer_get_ownership(memory))
        liveBytes -= qint64(__sanitizer_get_allocated_size(memory));
}

} // namespace

// Recording a stack for each allocation, and returning free pages to the system, would count
// toward the time limit. Set ASAN_OPTIONS=malloc_context_size=30 to investigate a report.
extern "C" const char *__asan_default_options()
{
    return "malloc_context_size=0:allocator_release_to_os_interval_ms=-1";
}

extern "C" int LLVMFuzzerInitialize(int *, char ***)
{
    millrace::fuzz::run(QByteArray(2, '\0')); // Loads dictionaries and other static data.
    __sanitizer_install_malloc_and_free_hooks(allocated, freed);
    return 0;
}

extern "C" int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    liveBytes = peakBytes = 0;
    const std::clock_t start = std::clock();
    millrace::fuzz::run(QByteArray(reinterpret_cast<const char *>(data), qsizetype(size)));
    const double seconds = double(std::clock() - start) / CLOCKS_PER_SEC;
    if (seconds > maxSeconds || peakBytes > maxBytes) {
        std::fprintf(stderr, "ERROR: %zu bytes took %.2f s and %lld MB\n", size, seconds,
                     peakBytes >> 20);
        std::abort();
    }
    return 0;
}
