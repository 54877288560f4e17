# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_module_tests(ui_attach_tests
    DEPENDS
        millrace_rpc
        millrace_services
        millrace_ui_shell
)
