# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_module(millrace_ui_revisions AUTOMOC COLD
    DEPENDS
        millrace_model
        millrace_authoring
        millrace_api
        millrace_ui_theme
        millrace_ui_widgets
        millrace_ui_core
        millrace_ui_document
        millrace_ui_diff
    SOURCES
        changes_view.cpp
        files_page.cpp
        history_page.cpp
)
