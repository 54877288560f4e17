# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_module_tests(script_tests
    DEPENDS
        millrace_script
)

# Runs Rhino's E4X suite, which is not part of this repository. See e4x_suite.md.
millrace_add_test_tool(e4x_suite DEPENDS millrace_script SOURCES e4x_suite.cpp)
