# SPDX-License-Identifier: GPL-3.0-or-later
pkg_check_modules(libarchive REQUIRED IMPORTED_TARGET GLOBAL libarchive)

millrace_add_module(millrace_message_jobs
    DEPENDS
        millrace_runtime
    PRIVATE_DEPENDS
        millrace_authoring
        millrace_testing
        PkgConfig::libarchive
        PkgConfig::libcrypto
    SOURCES
        document_lines.cpp
        event_export.cpp
        field_comparison.cpp
        field_counter.cpp
        message_analysis.cpp
        message_archive.cpp
        message_audit.cpp
        message_files.cpp
        message_import.cpp
        message_jobs.cpp
        message_tracer.cpp
        newer_deliveries.cpp
        next_run.cpp
        order_numbers.cpp
        possible_replacements.cpp
        prune_scheduler.cpp
        repair_preview.cpp
        reprocess_decision.cpp
        reprocess_job_run.cpp
        reprocess_job_store.cpp
        reprocess_jobs.cpp
        reprocess_planner.cpp
        reprocess_results.cpp
        reprocess_selection.cpp
        take_out.cpp
)
