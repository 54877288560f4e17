# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_module_tests(script_tests
    FOLDERS
        database
    DEPENDS
        millrace_datatype
        millrace_script
        millrace_script_database
)

# Runs Rhino's E4X suite, which is not part of this repository. See e4x_suite.md.
millrace_add_test_tool(e4x_suite DEPENDS millrace_script SOURCES e4x_suite.cpp)

# A JAR file for the tests of the JVM.
find_program(MILLRACE_JAR jar HINTS "${javac_folder}" REQUIRED)
set(example_jar "${CMAKE_CURRENT_BINARY_DIR}/example_library.jar")
set(example_source "${CMAKE_CURRENT_SOURCE_DIR}/data/example_library/Counter.java")
add_custom_command(OUTPUT "${example_jar}"
    COMMAND "${Java_JAVAC_EXECUTABLE}" --release 17 -d example_library "${example_source}"
    COMMAND "${MILLRACE_JAR}" --create --file "${example_jar}" -C example_library .
    DEPENDS "${example_source}"
    VERBATIM)
target_sources(script_tests PRIVATE "${example_jar}")
