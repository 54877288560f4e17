# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_test_tool(bench_datatypes DEPENDS millrace_datatype SOURCES bench_datatypes.cpp)
millrace_add_test_tool(bench_history_check
    DEPENDS millrace_authoring millrace_services
    SOURCES bench_history_check.cpp)
millrace_add_test_tool(bench_large_store DEPENDS millrace_store SOURCES bench_large_store.cpp)
millrace_add_test_tool(bench_mapping
    DEPENDS millrace_authoring millrace_channel millrace_script millrace_datatype
    SOURCES bench_mapping.cpp)
millrace_add_test_tool(bench_search_index DEPENDS millrace_store SOURCES bench_search_index.cpp)
millrace_add_test_tool(bench_store DEPENDS millrace_store SOURCES bench_store.cpp)
millrace_add_test_tool(bench_transformers
    DEPENDS millrace_script millrace_datatype
    SOURCES bench_transformers.cpp)
millrace_add_test_tool(bench_window
    DEPENDS millrace_ui_shell millrace_services
    SOURCES bench_window.cpp stall_meter.cpp)
millrace_link_optimized_code_first(bench_window)
target_link_options(bench_window PRIVATE -rdynamic) # for function names in stack traces
millrace_add_test_tool(bench_preview
    DEPENDS millrace_ui_shell millrace_services
    SOURCES bench_preview.cpp stall_meter.cpp)
