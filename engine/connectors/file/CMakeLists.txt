# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_module(millrace_connector_file
    DEPENDS
        millrace_connector_support
        millrace_net_files
        millrace_settings
    SOURCES
        connection_test.cpp
        file_listing.cpp
        file_properties.cpp
        file_reader.cpp
        file_readiness.cpp
        file_writer.cpp
        local_file_system.cpp
        partial_write.cpp
        remote_location.cpp
        remote_writer.cpp
)
