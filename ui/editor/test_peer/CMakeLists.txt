# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_module(millrace_ui_test_peer AUTOMOC COLD
    DEPENDS
        millrace_base
        millrace_model
        millrace_authoring
        millrace_api
        millrace_ui_theme
        millrace_ui_widgets
        millrace_ui_core
        millrace_ui_channel_commands
        millrace_ui_viewer
    SOURCES
        exchange_view.cpp
        listener_pane.cpp
        peer_fields.cpp
        sender_pane.cpp
        test_peer_page.cpp
)
