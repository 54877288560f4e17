# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_module(millrace_ui_replace AUTOMOC COLD
    DEPENDS
        millrace_model
        millrace_authoring
        millrace_api
        millrace_ui_theme
        millrace_ui_widgets
        millrace_ui_core
        millrace_ui_document
        millrace_ui_code_editor
        millrace_ui_problems
        millrace_ui_steps
    SOURCES
        search_page.cpp
        search_results.cpp
        searched_fields.cpp
        workspace_edits.cpp
        workspace_search.cpp
        workspace_text.cpp
)
