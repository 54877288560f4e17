# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_module_tests(connectors_tests
    DEPENDS
        millrace_connectors
)

# The Document Writer looks for its renderer next to the running program.
file(CREATE_LINK "${PROJECT_BINARY_DIR}/app/millrace-render"
    "${CMAKE_RUNTIME_OUTPUT_DIRECTORY}/millrace-render" SYMBOLIC)
add_dependencies(connectors_tests millrace-render)
