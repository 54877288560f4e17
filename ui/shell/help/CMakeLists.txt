# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_module(millrace_ui_help AUTOMOC COLD
    DEPENDS
        millrace_full_text
        millrace_ui_theme
        millrace_ui_widgets
        millrace_ui_core
    PRIVATE_DEPENDS
        Qt6::Svg
    SOURCES
        context_help.cpp
        help_index.cpp
        help_library.cpp
        help_page.cpp
        help_view.cpp
)
