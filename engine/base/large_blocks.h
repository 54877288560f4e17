// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <cstdlib>

#ifdef __GLIBC__
#include <malloc.h>
#endif

namespace millrace {

/// Makes glibc allocate blocks of 4 MiB or more with mmap(). Call once at startup, on the main
/// thread. Does nothing with other C libraries and cannot fail.
///
/// By default glibc raises this threshold up to 32 MiB. Below it, a growing buffer is copied rather
/// than remapped, which blocked the UI for up to 384 ms while showing a 20 MB message. A
/// fixed threshold also makes glibc return small amounts of memory at once, only to ask for them
/// again, so each arena keeps a reserve.
inline void pinMmapThreshold()
{
#ifdef __GLIBC__
    mallopt(M_MMAP_THRESHOLD, 4 << 20);
    mallopt(M_TOP_PAD, 1 << 20);
#endif
}

/// Returns the allocator's free memory to the system. Otherwise each arena keeps what lies below
/// its last block in use. Takes milliseconds, so call it only after much has been freed.
inline void returnFreeMemory()
{
#ifdef __GLIBC__
    malloc_trim(0);
#endif
}

} // namespace millrace
