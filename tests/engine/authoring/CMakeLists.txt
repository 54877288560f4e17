# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_module_tests(authoring_tests
    DEPENDS
        millrace_authoring
        millrace_channel
        millrace_site
)
