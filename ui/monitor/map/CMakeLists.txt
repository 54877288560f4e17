# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_module(millrace_ui_map AUTOMOC COLD
    DEPENDS
        millrace_site
        millrace_ui_theme
        millrace_ui_widgets
        millrace_ui_core
        millrace_ui_channel_commands
    SOURCES
        map_canvas.cpp
        map_columns.cpp
        map_view.cpp
)
