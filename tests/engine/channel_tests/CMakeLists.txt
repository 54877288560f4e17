# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_module_tests(channel_tests_tests
    DEPENDS
        millrace_oie
        millrace_services
        millrace_channel_tests
)
