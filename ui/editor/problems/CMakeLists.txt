# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_module(millrace_ui_problems AUTOMOC COLD
    DEPENDS
        millrace_base
        millrace_model
        millrace_api
        millrace_ui_theme
        millrace_ui_widgets
        millrace_ui_core
        millrace_ui_document
        millrace_ui_channel_commands
    SOURCES
        problem_list.cpp
        problem_model.cpp
        problem_remedy.cpp
        problems_panel.cpp
)
