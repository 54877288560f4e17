# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_module(millrace_ui_code AUTOMOC COLD
    DEPENDS
        millrace_base
        millrace_model
        millrace_authoring
        millrace_ui_theme
        millrace_ui_widgets
        QScintilla::QScintilla
    SOURCES
        bracket_closer.cpp
        call_tip.cpp
        channel_names.cpp
        code_area.cpp
        completion_popup.cpp
        editor_settings.cpp
        find_bar.cpp
        line_overlay.cpp
        line_shift.cpp
        problem_strip.cpp
        reference_list.cpp
        script_completion.cpp
        script_editor.cpp
        script_indentation.cpp
        script_scanner.cpp
        script_styler.cpp
        text_search.cpp
)
