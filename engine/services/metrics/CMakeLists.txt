# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_module(millrace_metrics COLD
    DEPENDS
        millrace_api
    PRIVATE_DEPENDS
        millrace_net
    SOURCES
        metrics_collector.cpp
        metrics_server.cpp
        metrics_text.cpp
        process_metrics.cpp
)
