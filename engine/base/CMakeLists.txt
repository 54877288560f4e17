# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_module(millrace_base
    DEPENDS
        Qt6::Core
        Threads::Threads
    PRIVATE_DEPENDS
        spdlog::spdlog
    SOURCES
        cron_schedule.cpp
        durable_file.cpp
        fair_semaphore.cpp
        folder_lock.cpp
        log.cpp
        ordered_tasks.cpp
        private_files.cpp
        thread_name.cpp
        worker_pool.cpp
)
