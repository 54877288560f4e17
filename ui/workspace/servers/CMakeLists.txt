# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_module(millrace_ui_servers AUTOMOC COLD
    DEPENDS
        millrace_base
        millrace_model
        millrace_api
        millrace_ui_theme
        millrace_ui_widgets
        millrace_ui_core
        millrace_ui_diff
        millrace_ui_effects
        millrace_ui_tabbed_page
    SOURCES
        server_channel_table.cpp
        server_dialogs.cpp
        servers_page.cpp
)
