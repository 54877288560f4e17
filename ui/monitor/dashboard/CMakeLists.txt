# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_module(millrace_ui_dashboard AUTOMOC COLD
    DEPENDS
        millrace_model
        millrace_authoring
        millrace_site
        millrace_ui_theme
        millrace_ui_widgets
        millrace_ui_core
        millrace_ui_channel_commands
        millrace_ui_viewer
        millrace_ui_map
    SOURCES
        attention_causes.cpp
        attention_list.cpp
        clear_statistics_dialog.cpp
        connector_labels.cpp
        dashboard_model.cpp
        dashboard_page.cpp
        dashboard_view.cpp
        volume_feed.cpp
)
