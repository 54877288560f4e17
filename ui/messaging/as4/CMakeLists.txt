# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_module(millrace_ui_as4 AUTOMOC COLD
    DEPENDS
        millrace_base
        millrace_model
        millrace_api
        millrace_authoring
        millrace_settings
        millrace_ui_theme
        millrace_ui_widgets
        millrace_ui_core
        millrace_ui_diff
        millrace_ui_channel_commands
        millrace_ui_viewer
        millrace_ui_messages
        millrace_ui_tabbed_page
    SOURCES
        as4_dialogs.cpp
        as4_example.cpp
        as4_feed.cpp
        as4_page.cpp
        as4_text.cpp
        configuration_tabs.cpp
        fragment_map.cpp
        transfer_delegates.cpp
        transfer_view.cpp
        transfers_tab.cpp
)
