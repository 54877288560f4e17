# SPDX-License-Identifier: GPL-3.0-or-later

# millrace_add_test(<name> [TIMEOUT <seconds>] [LABEL <label>] COMMAND <argument>...)
#
# Adds a CTest entry that runs without a display, in a fixed locale and time zone. CTest enforces
# the timeout (120 s by default) in place of Qt Test.
function(millrace_add_test name)
    cmake_parse_arguments(ARG "" "TIMEOUT;LABEL" "COMMAND" ${ARGN})
    if(NOT ARG_TIMEOUT)
        set(ARG_TIMEOUT 120)
    endif()
    add_test(NAME ${name} COMMAND ${ARG_COMMAND})
    set_tests_properties(${name} PROPERTIES
        TIMEOUT ${ARG_TIMEOUT}
        LABELS "${ARG_LABEL}"
        ENVIRONMENT "QT_QPA_PLATFORM=offscreen;QTEST_FUNCTION_TIMEOUT=3600000;LC_ALL=C.UTF-8;TZ=UTC")
endfunction()

# millrace_add_test_tool(<target> [DEPENDS <library>...] SOURCES <file>...)
#
# Adds an executable that can use the test support library.
function(millrace_add_test_tool target)
    cmake_parse_arguments(ARG "" "" "DEPENDS;SOURCES" ${ARGN})
    add_executable(${target} ${ARG_SOURCES})
    target_link_libraries(${target} PRIVATE millrace_test_support ${ARG_DEPENDS})
    millrace_precompile(${target})
endfunction()

# millrace_add_module_tests(<target> [FOLDERS <folder>...] [DEPENDS <library>...]
#                           [SOURCES <helper file>...])
#
# Builds every tst_*.cpp of the current folder and of FOLDERS into one executable. Each file gets a
# CTest entry, labeled with its folder, such as engine/store. See tests/support/test_main.h.
function(millrace_add_module_tests target)
    cmake_parse_arguments(ARG "" "" "FOLDERS;DEPENDS;SOURCES" ${ARGN})
    list(TRANSFORM ARG_FOLDERS APPEND /tst_*.cpp OUTPUT_VARIABLE patterns)
    file(GLOB tests CONFIGURE_DEPENDS tst_*.cpp ${patterns})
    millrace_add_test_tool(${target}
        DEPENDS millrace_test_main ${ARG_DEPENDS}
        SOURCES ${tests} ${ARG_SOURCES})
    set_target_properties(${target} PROPERTIES
        AUTOMOC ON AUTOMOC_EXECUTABLE "${MILLRACE_FAST_MOC}" UNITY_BUILD_BATCH_SIZE 16)
    if(CMAKE_UNITY_BUILD AND CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
        # This warning is meant for headers. GCC takes the sources of a unity unit for headers.
        target_compile_options(${target} PRIVATE -Wno-subobject-linkage)
    endif()
    foreach(file IN LISTS tests)
        get_filename_component(name "${file}" NAME_WE)
        file(RELATIVE_PATH path "${PROJECT_SOURCE_DIR}/tests" "${file}")
        get_filename_component(folder "${path}" DIRECTORY)
        millrace_add_test(${name} LABEL ${folder} COMMAND ${target} ${name})
    endforeach()
endfunction()
