# SPDX-License-Identifier: GPL-3.0-or-later
# This library links no module, and each source stays an object file of its own. A test executable
# therefore needs only the modules behind the helpers that it calls.
millrace_add_module(millrace_test_support COLD
    DEPENDS
        Qt6::Sql
        Qt6::Test
        PkgConfig::libpq
        PkgConfig::sqlite3
    SOURCES
        http_peer.cpp
        idle.cpp
        mllp_peer.cpp
        paths.cpp
        pipeline_harness.cpp
        postgres_server.cpp
        power_loss_vfs.cpp
        store_filler.cpp
)
set_target_properties(millrace_test_support PROPERTIES UNITY_BUILD OFF)
set_property(SOURCE paths.cpp PROPERTY COMPILE_DEFINITIONS
    MILLRACE_SOURCE_DIR="${PROJECT_SOURCE_DIR}" MILLRACE_BUILD_DIR="${PROJECT_BINARY_DIR}")

# Separate, because tools and benchmarks have their own main().
millrace_add_module(millrace_test_main COLD DEPENDS Qt6::Test SOURCES test_main.cpp)
