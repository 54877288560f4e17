# SPDX-License-Identifier: GPL-3.0-or-later
# These are built only on request: by their names, or all as the target "benchmarks".
unset(MILLRACE_PCH)

millrace_add_test_tool(bench_comparison HOT DEPENDS millrace_authoring SOURCES bench_comparison.cpp)
millrace_add_test_tool(bench_datatypes HOT DEPENDS millrace_datatype SOURCES bench_datatypes.cpp)
millrace_add_test_tool(bench_history_check HOT
    DEPENDS millrace_authoring millrace_services
    SOURCES bench_history_check.cpp)
millrace_add_test_tool(bench_large_store HOT DEPENDS millrace_store SOURCES bench_large_store.cpp)
millrace_add_test_tool(bench_mapping HOT
    DEPENDS millrace_authoring millrace_channel millrace_script millrace_datatype
    SOURCES bench_mapping.cpp)
millrace_add_test_tool(bench_store HOT DEPENDS millrace_store SOURCES bench_store.cpp)
millrace_add_test_tool(bench_transformers HOT
    DEPENDS millrace_script millrace_datatype
    SOURCES bench_transformers.cpp)
millrace_add_test_tool(bench_window HOT
    DEPENDS millrace_ui_shell millrace_services
    SOURCES bench_window.cpp stall_meter.cpp)
target_link_options(bench_window PRIVATE -rdynamic) # for function names in stack traces
millrace_add_test_tool(bench_window_task
    DEPENDS millrace_ui_shell millrace_services millrace_rpc
    SOURCES bench_window_task.cpp)
millrace_add_test_tool(bench_preview HOT
    DEPENDS millrace_ui_shell millrace_services
    SOURCES bench_preview.cpp stall_meter.cpp)

get_directory_property(benchmarks BUILDSYSTEM_TARGETS)
add_custom_target(benchmarks)
add_dependencies(benchmarks ${benchmarks} broker_host broker_load fill_store mllp_load)
