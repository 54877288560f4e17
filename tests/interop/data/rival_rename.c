// SPDX-License-Identifier: GPL-3.0-or-later
// A library for LD_PRELOAD that acts as another program just before a file "*.tmp" is renamed. If
// $RIVAL is "collects", it takes that file away. Otherwise it creates an empty target.
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/syscall.h>
#include <unistd.h>

int renameat2(int fromFolder, const char *from, int toFolder, const char *to, unsigned flags)
{
    const char *suffix = strrchr(from, '.');
    const char *rival = getenv("RIVAL");
    if (suffix && rival && strcmp(suffix, ".tmp") == 0) {
        if (strcmp(rival, "collects") == 0)
            unlinkat(fromFolder, from, 0);
        else
            close(openat(toFolder, to, O_WRONLY | O_CREAT, 0666));
    }
    return (int)syscall(SYS_renameat2, fromFolder, from, toFolder, to, flags);
}

int rename(const char *from, const char *to)
{
    return renameat2(AT_FDCWD, from, AT_FDCWD, to, 0);
}
