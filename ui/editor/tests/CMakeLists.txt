# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_module(millrace_ui_tests_page AUTOMOC COLD
    DEPENDS
        millrace_base
        millrace_model
        millrace_authoring
        millrace_api
        millrace_ui_theme
        millrace_ui_widgets
        millrace_ui_core
        millrace_ui_document
        millrace_ui_diff
        millrace_ui_channel_commands
        millrace_ui_viewer
        millrace_ui_effects
        millrace_ui_preview
    SOURCES
        content_edit.cpp
        example_tests.cpp
        recorded_calls_dialog.cpp
        replies_form.cpp
        saved_tests_view.cpp
        test_dialog.cpp
        test_display.cpp
        tests_page.cpp
)
