# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_module_tests(ui_broker_tests
    DEPENDS
        millrace_layout_flaws
        millrace_ui_broker
        millrace_ui_commands
        millrace_services
        Qt6::Network
)
