# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_module(millrace_ui_alerts AUTOMOC COLD
    DEPENDS
        millrace_base
        millrace_model
        millrace_authoring
        millrace_api
        millrace_ui_theme
        millrace_ui_widgets
        millrace_ui_core
        millrace_ui_forms
    SOURCES
        alert_action_list.cpp
        alert_channel_tree.cpp
        alert_conditions_form.cpp
        alert_edits.cpp
        alert_form.cpp
        alerts_page.cpp
        desktop_notifier.cpp
)
