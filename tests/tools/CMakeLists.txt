# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_test_tool(fill_store DEPENDS millrace_store SOURCES fill_store.cpp)
millrace_add_test_tool(broker_host DEPENDS millrace_broker_server SOURCES broker_host.cpp)
millrace_add_test_tool(broker_load DEPENDS millrace_amqp SOURCES broker_load.cpp)

# The load client never frees its memory, and a leak report would replace its exit code.
add_executable(mllp_load mllp_load.c)
target_compile_options(mllp_load PRIVATE -w)
target_link_libraries(mllp_load PRIVATE Threads::Threads)
target_link_options(mllp_load PRIVATE -fno-sanitize=all)

add_library(disk_shim MODULE disk_shim.c)
target_compile_options(disk_shim PRIVATE -fno-sanitize=all -fvisibility=default)
target_link_options(disk_shim PRIVATE -fno-sanitize=all)
target_link_libraries(disk_shim PRIVATE ${CMAKE_DL_LIBS})

add_library(later_shim MODULE later_shim.c)
target_compile_options(later_shim PRIVATE -fno-sanitize=all -fvisibility=default)
target_link_options(later_shim PRIVATE -fno-sanitize=all)

add_library(kill_shim MODULE kill_shim.c)
target_compile_options(kill_shim PRIVATE -fno-sanitize=all -fvisibility=default)
target_link_options(kill_shim PRIVATE -fno-sanitize=all)

add_library(sql_log_shim MODULE sql_log_shim.c)
target_compile_options(sql_log_shim PRIVATE -fno-sanitize=all)
target_link_options(sql_log_shim PRIVATE -fno-sanitize=all)
target_link_libraries(sql_log_shim PRIVATE PkgConfig::sqlite3)
