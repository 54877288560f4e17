# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_module_tests(ui_as4_tests
    DEPENDS
        millrace_layout_flaws
        millrace_ui_as4
        millrace_services
        Qt6::Network
)
