// SPDX-License-Identifier: GPL-3.0-or-later
// A library for LD_PRELOAD with which durability.py simulates the disk below $DISK_SHIM_ROOT.
//
// The file `journal` there records what each sync made durable, and when a file left `in`.
// While the file `low` exists, no free space is reported. While `full` exists, the database and the
// log cannot be written; deleting the engine's reserve ends that.
#undef _FORTIFY_SOURCE
#define _GNU_SOURCE
#include <dirent.h>
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <unistd.h>

#define REAL(name) (__extension__(__typeof__(&name)) dlsym(RTLD_NEXT, #name))

static const char *inRoot(char *buffer, const char *name)
{
    snprintf(buffer, PATH_MAX, "%s/%s", getenv("DISK_SHIM_ROOT"), name);
    return buffer;
}

static int isSet(const char *flag)
{
    char path[PATH_MAX];
    return access(inRoot(path, flag), F_OK) == 0;
}

static const char *pathOf(char *buffer, int descriptor)
{
    char name[32];
    snprintf(name, sizeof name, "/proc/self/fd/%d", descriptor);
    const ssize_t length = readlink(name, buffer, PATH_MAX - 1);
    buffer[length < 0 ? 0 : length] = 0;
    return buffer;
}

static int openJournal(void)
{
    char path[PATH_MAX];
    return open(inRoot(path, "journal"), O_WRONLY | O_APPEND | O_CREAT | O_CLOEXEC, 0600);
}

int fsync(int descriptor)
{
    char path[PATH_MAX];
    struct stat status;
    if (fstat(descriptor, &status) != 0)
        return -1;
    const int journal = openJournal();
    dprintf(journal, "size %llu %lld\n", (unsigned long long)status.st_ino,
            (long long)status.st_size);
    DIR *folder = opendir(pathOf(path, descriptor));
    if (folder) {
        for (const struct dirent *entry; (entry = readdir(folder));)
            dprintf(journal, "name %s/%s\n", path, entry->d_name);
        closedir(folder);
    }
    return close(journal);
}

static void noteRemoval(const char *path)
{
    char buffer[PATH_MAX];
    if (strstr(path, "/millrace.reserve"))
        REAL(unlink)(inRoot(buffer, "full"));
    if (strstr(path, inRoot(buffer, "in/"))) {
        const int journal = openJournal();
        dprintf(journal, "gone %s\n", path);
        close(journal);
    }
}

int unlink(const char *path)
{
    noteRemoval(path);
    return REAL(unlink)(path);
}

int rename(const char *from, const char *to)
{
    noteRemoval(from);
    return REAL(rename)(from, to);
}

int renameat2(int fromFolder, const char *from, int toFolder, const char *to, unsigned flags)
{
    noteRemoval(from);
    return REAL(renameat2)(fromFolder, from, toFolder, to, flags);
}

int statvfs(const char *path, struct statvfs *disk)
{
    const int result = REAL(statvfs)(path, disk);
    if (result == 0 && isSet("low"))
        disk->f_bavail = 0;
    return result;
}

static int lacksSpace(int descriptor)
{
    char path[PATH_MAX];
    if (!isSet("full") || !strstr(pathOf(path, descriptor), "/millrace."))
        return 0;
    errno = ENOSPC;
    return 1;
}

ssize_t pwrite64(int descriptor, const void *bytes, size_t size, off64_t offset)
{
    return lacksSpace(descriptor) ? -1 : REAL(pwrite64)(descriptor, bytes, size, offset);
}

size_t fwrite(const void *items, size_t size, size_t count, FILE *file)
{
    return lacksSpace(fileno(file)) ? 0 : REAL(fwrite)(items, size, count, file);
}
