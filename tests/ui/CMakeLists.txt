# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_module_tests(ui_tests
    FOLDERS
        channel
        code
        commands
        dashboard
        document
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
        steps
        theme
    DEPENDS
        millrace_ui_shell
        millrace_services
        Qt6::Network
)

add_dependencies(ui_tests millrace-render)
