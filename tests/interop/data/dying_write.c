// SPDX-License-Identifier: GPL-3.0-or-later
// A library for LD_PRELOAD that kills the process in its first write to a file in a folder "out",
// after at most $DYING_WRITE_BYTES bytes.
#define _GNU_SOURCE
#include <limits.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/syscall.h>
#include <unistd.h>

ssize_t write(int descriptor, const void *bytes, size_t size)
{
    char link[64], path[PATH_MAX] = {0};
    snprintf(link, sizeof link, "/proc/self/fd/%d", descriptor);
    if (readlink(link, path, sizeof path - 1) < 0 || !strstr(path, "/out/"))
        return syscall(SYS_write, descriptor, bytes, size);
    const size_t limit = strtoul(getenv("DYING_WRITE_BYTES"), NULL, 10);
    syscall(SYS_write, descriptor, bytes, size < limit ? size : limit);
    return raise(SIGKILL);
}
