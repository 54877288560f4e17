# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_module(millrace_ui_lookup AUTOMOC COLD
    DEPENDS
        millrace_base
        millrace_model
        millrace_authoring
        millrace_api
        millrace_ui_theme
        millrace_ui_widgets
        millrace_ui_core
    SOURCES
        lookup_tables_page.cpp
)
