# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_module(millrace_ui_send AUTOMOC COLD
    DEPENDS
        millrace_base
        millrace_model
        millrace_api
        millrace_ui_theme
        millrace_ui_widgets
        millrace_ui_core
        millrace_ui_channel_commands
        millrace_ui_viewer
        millrace_ui_preview
    SOURCES
        send_dialog.cpp
        send_options.cpp
)
