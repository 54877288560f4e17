# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_module(millrace_ui_testing AUTOMOC COLD
    DEPENDS
        millrace_base
        millrace_model
        millrace_authoring
        millrace_api
        millrace_ui_theme
        millrace_ui_widgets
        millrace_ui_core
        millrace_ui_document
        millrace_ui_review
        millrace_ui_commands
        millrace_ui_viewer
    SOURCES
        content_edit.cpp
        example_tests.cpp
        history_check_view.cpp
        recorded_calls_dialog.cpp
        replies_form.cpp
        saved_tests_view.cpp
        test_dialog.cpp
        test_display.cpp
        test_result_view.cpp
        tests_page.cpp
)
