# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_module(millrace_ui_message_filter AUTOMOC COLD
    DEPENDS
        millrace_base
        millrace_model
        millrace_matching
        millrace_ui_core
        millrace_ui_theme
        millrace_ui_widgets
    SOURCES
        filter_completion.cpp
        filter_line.cpp
        filter_pickers.cpp
        saved_searches.cpp
        search_bar.cpp
)
