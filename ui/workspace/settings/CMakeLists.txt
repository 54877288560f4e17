# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_module(millrace_ui_settings AUTOMOC COLD
    DEPENDS
        millrace_base
        millrace_model
        millrace_api
        millrace_ui_theme
        millrace_ui_widgets
        millrace_ui_core
        millrace_ui_diff
        millrace_ui_code_editor
        millrace_ui_forms
    SOURCES
        certificate_dialog.cpp
        certificates_page.cpp
        configuration_model.cpp
        configuration_page.cpp
        editor_settings_form.cpp
        resource_dialog.cpp
        resources_page.cpp
        settings_page.cpp
        storage_panel.cpp
        warning_levels_list.cpp
)
