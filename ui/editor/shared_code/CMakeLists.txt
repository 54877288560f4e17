# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_module(millrace_ui_shared_code AUTOMOC COLD
    DEPENDS
        millrace_model
        millrace_authoring
        millrace_api
        millrace_ui_theme
        millrace_ui_widgets
        millrace_ui_core
        millrace_ui_diff
        millrace_ui_document
        millrace_ui_code_editor
        millrace_ui_forms
        millrace_ui_preview
    SOURCES
        channel_scripts_view.cpp
        code_libraries.cpp
        code_library_form.cpp
        code_template_form.cpp
        code_template_tree.cpp
        code_templates_page.cpp
        global_scripts_page.cpp
        reference_page.cpp
        script_set.cpp
)
