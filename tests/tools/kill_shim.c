// SPDX-License-Identifier: GPL-3.0-or-later
// A library for LD_PRELOAD that kills the process at the sync with the number $KILL_AT_SYNC.
#define _GNU_SOURCE
#include <signal.h>
#include <stdatomic.h>
#include <stdlib.h>
#include <sys/syscall.h>
#include <unistd.h>

int fsync(int descriptor)
{
    static atomic_int count;
    const char *fatal = getenv("KILL_AT_SYNC");
    if (fatal && ++count == atoi(fatal))
        raise(SIGKILL);
    return (int)syscall(SYS_fsync, descriptor);
}

int fdatasync(int descriptor)
{
    return fsync(descriptor);
}
