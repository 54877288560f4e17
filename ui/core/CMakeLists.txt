# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_module(millrace_ui_core AUTOMOC COLD
    DEPENDS
        millrace_base
        millrace_model
        millrace_authoring
        millrace_api
        millrace_ui_document
        millrace_ui_theme
        millrace_ui_widgets
        Qt6::Concurrent
    SOURCES
        activity.cpp
        channel_list.cpp
        command_registry.cpp
        dock_table.cpp
        export_notice.cpp
        message_text.cpp
        navigation_target.cpp
        page.cpp
        path_mappings.cpp
        save_bar.cpp
        script_target.cpp
        state_model.cpp
        undelivered_feed.cpp
        value_text.cpp
        write_file.cpp
)
