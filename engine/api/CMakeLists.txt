# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_module(millrace_api AUTOMOC COLD
    DEPENDS
        millrace_base
        millrace_model
    SOURCES
        channel_service.h
        configuration_service.h
        deployment_service.h
        engine_services.h
        folder_service.h
        history_service.h
        message_deletion.cpp
        message_search.cpp
        message_service.h
        monitor_service.h
        storage_service.h
        test_peer_service.h
        test_service.h
)
