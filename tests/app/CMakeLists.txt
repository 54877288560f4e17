# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_module_tests(app_tests
    DEPENDS
        millrace_app
)
target_compile_definitions(app_tests PRIVATE MILLRACE_BINARY="$<TARGET_FILE:millrace>")
add_dependencies(app_tests millrace)
