# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_module_tests(as4_tests
    DEPENDS
        millrace_as4
        millrace_net
)
