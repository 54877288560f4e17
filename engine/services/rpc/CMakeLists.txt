# SPDX-License-Identifier: GPL-3.0-or-later
# This code spends its time inside Qt, and optimizing its many templates takes minutes.
millrace_add_module(millrace_rpc AUTOMOC COLD
    DEPENDS
        millrace_api
        Qt6::Network
    PRIVATE_DEPENDS
        millrace_authoring
    SOURCES
        connection.cpp
        protocol.cpp
        remote_engine.cpp
        remote_services.cpp
        scalar_codecs.cpp
        server.cpp
        service_methods.cpp
        session.cpp
        state_cache.cpp
        state_tracker.cpp
        transport.cpp
        types.cpp
)
# Its macros must not reach other files.
set_source_files_properties(types.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
# With any optimization, these need too much memory to share a unit.
if(NOT MILLRACE_COLD_OPTIMIZATION STREQUAL "-O0")
    set_source_files_properties(remote_services.cpp service_methods.cpp
        PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
endif()
