# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_module(millrace_workspace COLD
    DEPENDS
        millrace_event_bus
        millrace_net
        millrace_channel_xml
        millrace_script
        millrace_store
        millrace_settings
    PRIVATE_DEPENDS
        PkgConfig::libcrypto
    SOURCES
        as4_configuration_store.cpp
        certificate_store.cpp
        channel_repository.cpp
        endpoint_repository.cpp
        event_log.cpp
        lookup_repository.cpp
        reserved_files.cpp
        revision_log.cpp
        sample_repository.cpp
        shared_code.cpp
        test_repository.cpp
        workspace_keys.cpp
        workspace_repository.cpp
)
