# SPDX-License-Identifier: GPL-3.0-or-later
# It needs the macros of Qt Test and Qt Network to match the precompiled header.
millrace_add_module(millrace_layout_flaws COLD
    DEPENDS
        millrace_ui_widgets
        Qt6::Network
        Qt6::Test
    SOURCES
        layout_flaws.cpp
        usability_flaws.cpp
)

millrace_add_module_tests(ui_tests
    FOLDERS
        common/channel_commands
        common/code_editor
        common/document
        common/forms
        common/hl7
        common/message_filter
        common/theme
        common/viewer
        editor/channel
        editor/preview
        editor/problems
        editor/shared_code
        editor/steps
        messages
        messaging/as4
        messaging/broker
        monitor/dashboard
        shell
        shell/attached
        shell/help
        workspace/endpoints
        workspace/lookup
        workspace/settings
    DEPENDS
        millrace_layout_flaws
        millrace_rpc
        millrace_ui_shell
        millrace_services
        Qt6::Network
)

add_dependencies(ui_tests millrace-render millrace-server)
