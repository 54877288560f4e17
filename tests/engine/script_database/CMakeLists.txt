# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_module_tests(script_database_tests
    DEPENDS
        millrace_script_database
)
