# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_module_tests(app_tests
    DEPENDS
        millrace_app
)
add_dependencies(app_tests millrace)
