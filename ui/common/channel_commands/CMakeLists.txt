# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_module(millrace_ui_channel_commands AUTOMOC COLD
    DEPENDS
        millrace_base
        millrace_authoring
        millrace_api
        millrace_matching
        millrace_ui_theme
        millrace_ui_widgets
        millrace_ui_core
        millrace_ui_diff
        millrace_ui_document
    SOURCES
        channel_commands.cpp
        channel_maker.cpp
        channel_template.cpp
        importer.cpp
        installed_examples.cpp
        related_channels.cpp
        waiting_notice.cpp
)
