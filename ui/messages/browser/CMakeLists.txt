# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_module(millrace_ui_messages_browser AUTOMOC
    DEPENDS
        millrace_base
        millrace_model
        millrace_authoring
        millrace_api
        millrace_ui_theme
        millrace_ui_widgets
        millrace_ui_core
        millrace_ui_review
        millrace_ui_messages_filter
        millrace_ui_messages_viewer
    SOURCES
        compare_page.cpp
        job_panel.cpp
        message_actions.cpp
        message_browser.cpp
        message_table_model.cpp
        message_table_view.cpp
        messages_page.cpp
        stage_comparison.cpp
        status_legend.cpp
)
