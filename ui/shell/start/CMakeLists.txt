# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_module(millrace_ui_start AUTOMOC COLD
    DEPENDS
        millrace_ui_theme
        millrace_ui_widgets
        millrace_ui_core
        millrace_ui_channel_commands
    SOURCES
        start_choice.cpp
        start_page.cpp
)
