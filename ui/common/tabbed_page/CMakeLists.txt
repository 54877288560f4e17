# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_module(millrace_ui_tabbed_page AUTOMOC COLD
    DEPENDS
        millrace_base
        millrace_model
        millrace_ui_theme
        millrace_ui_widgets
        millrace_ui_core
        millrace_ui_viewer
    SOURCES
        admin_page.cpp
        admin_tab.cpp
        content_preview.cpp
        feed.cpp
        form_dialog.cpp
        quantity.cpp
        row_table.cpp
)
