# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_module(millrace_ui_forms AUTOMOC COLD
    DEPENDS
        millrace_authoring
        millrace_base
        millrace_model
        millrace_settings
        millrace_ui_theme
        millrace_ui_widgets
        millrace_ui_core
        millrace_ui_document
        millrace_ui_code
    SOURCES
        field_help.cpp
        form_groups.cpp
        form_section.cpp
        list_fields.cpp
        metadata_columns.cpp
        property_check.cpp
        property_field.cpp
        property_form.cpp
        script_field.cpp
        template_highlighter.cpp
        template_variables.cpp
        text_fields.cpp
        value_fields.cpp
        variable_completer.cpp
)
