# SPDX-License-Identifier: GPL-3.0-or-later
# It needs the macros of Qt Test and Qt Network to match the precompiled header.
millrace_add_module(millrace_layout_flaws COLD
    DEPENDS
        millrace_ui_widgets
        Qt6::Network
        Qt6::Test
    SOURCES
        layout_flaws.cpp
)

millrace_add_module_tests(ui_tests
    FOLDERS
        as4
        broker
        channel
        code
        commands
        dashboard
        document
        endpoints
        forms
        help
        hl7
        lookup
        messages
        preview
        problems
        scripts
        settings
        shell
        shell/attached
        steps
        theme
    DEPENDS
        millrace_layout_flaws
        millrace_rpc
        millrace_ui_shell
        millrace_services
        Qt6::Network
)

add_dependencies(ui_tests millrace-render millrace-server)
