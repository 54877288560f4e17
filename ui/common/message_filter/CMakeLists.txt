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
        chip_editor.cpp
        chip_strip.cpp
        choice_list.cpp
        condition_form.cpp
        facet_choice.cpp
        filter_completion.cpp
        filter_line.cpp
        filter_pickers.cpp
        saved_searches.cpp
        search_bar.cpp
        search_chips.cpp
        search_completer.cpp
)
