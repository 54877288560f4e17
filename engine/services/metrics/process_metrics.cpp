// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/services/metrics/process_metrics.h"

#include "engine/base/abandoned_thread.h"
#include "engine/base/literals.h"
#include "engine/services/metrics/metrics_text.h"

#include <QFile>

#include <dirent.h>
#include <sys/resource.h>
#include <unistd.h>

namespace millrace {

void addProcessMetrics(MetricsText &text)
{
    if (QFile file(u"/proc/self/stat"_s); file.open(QIODevice::ReadOnly)) {
        // See proc(5). The second field is the name, in parentheses, and may contain spaces.
        const QByteArray line = file.readAll();
        const QByteArrayList fields = line.mid(line.lastIndexOf(')') + 2).split(' ');
        const auto field = [&fields](int number) { return fields.value(number - 3).toDouble(); };
        text.add("process_cpu_seconds_total", "User and system processor time.", {},
                 (field(14) + field(15)) / double(::sysconf(_SC_CLK_TCK)));
        text.add("process_threads", "Threads of the process.", {}, field(20));
        text.add("process_virtual_memory_bytes", "Virtual memory size.", {}, field(23));
        text.add("process_resident_memory_bytes", "Resident memory size.", {},
                 field(24) * double(::sysconf(_SC_PAGESIZE)));
    }

    text.add("millrace_abandoned_threads", "Abandoned scripts that are still running.", {},
             qint64(AbandonedThread::all().size()));
    if (DIR *folder = ::opendir("/proc/self/fd")) {
        qint64 count = -1; // Without the descriptor of `folder`.
        while (const dirent *entry = ::readdir(folder))
            count += entry->d_name[0] == '.' ? 0 : 1;
        ::closedir(folder);
        text.add("process_open_fds", "Open file descriptors.", {}, count);
    }

    if (rlimit limit = {}; ::getrlimit(RLIMIT_NOFILE, &limit) == 0)
        text.add("process_max_fds", "The limit of file descriptors.", {}, double(limit.rlim_cur));
}

} // namespace millrace
