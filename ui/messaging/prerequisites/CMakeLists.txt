# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_module(millrace_ui_prerequisites COLD
    DEPENDS
        millrace_base
        millrace_model
        millrace_api
        millrace_ui_widgets
        millrace_ui_core
        millrace_ui_channel_commands
        millrace_ui_settings
        millrace_ui_tabbed_page
    SOURCES
        prerequisites.cpp
)
