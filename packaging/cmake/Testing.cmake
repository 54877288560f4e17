# SPDX-License-Identifier: GPL-3.0-or-later

# millrace_add_test(<name> [LABEL <label>] COMMAND <argument>... [NEEDS <target>...])
#
# Adds a CTest entry that runs without a display, in a fixed locale and time zone, as
# tests/schedule.cmake specifies. CTest enforces the timeout of packaging/test.sh in place of Qt Test.
#
# For this test, packaging/test.sh builds the targets that COMMAND names, and those of NEEDS.
function(millrace_add_test name)
    cmake_parse_arguments(ARG "" "LABEL" "COMMAND;NEEDS" ${ARGN})
    list(GET ARG_COMMAND 0 program)
    if(TARGET "${program}")
        list(APPEND ARG_NEEDS ${program})
    endif()
    foreach(argument IN LISTS ARG_COMMAND)
        if(argument MATCHES "^\\$<TARGET_FILE:(.+)>$")
            list(APPEND ARG_NEEDS ${CMAKE_MATCH_1})
        endif()
    endforeach()
    list(JOIN ARG_NEEDS " " targets)
    set_property(GLOBAL APPEND_STRING PROPERTY MILLRACE_TEST_TARGETS "${name} ${targets}\n")

    if(name IN_LIST MILLRACE_SHORT_EXTRA_TESTS
        OR ("${ARG_LABEL}" MATCHES "${MILLRACE_SHORT_LABELS}" AND NOT name IN_LIST MILLRACE_SLOW_TESTS))
        list(APPEND ARG_LABEL short)
    endif()
    add_test(NAME ${name} COMMAND ${ARG_COMMAND})
    set_property(GLOBAL APPEND PROPERTY MILLRACE_TEST_NAMES ${name})
    set_tests_properties(${name} PROPERTIES
        LABELS "${ARG_LABEL}"
        ENVIRONMENT "QT_QPA_PLATFORM=offscreen;QTEST_FUNCTION_TIMEOUT=3600000;LC_ALL=C.UTF-8;TZ=UTC")
    if(name IN_LIST MILLRACE_LONG_TESTS)
        set_tests_properties(${name} PROPERTIES COST 1000)
    endif()
endfunction()

# Fails if tests/schedule.cmake names a test that has not been added.
function(millrace_check_test_schedule)
    get_property(known GLOBAL PROPERTY MILLRACE_TEST_NAMES)
    set(unknown ${MILLRACE_SHORT_EXTRA_TESTS} ${MILLRACE_SLOW_TESTS} ${MILLRACE_LONG_TESTS})
    list(REMOVE_ITEM unknown ${known})
    if(unknown)
        message(FATAL_ERROR "tests/schedule.cmake names unknown tests: ${unknown}")
    endif()
endfunction()

# Writes test_targets.txt for packaging/test.sh. Each line has a test's name and the targets it needs.
function(millrace_write_test_targets)
    get_property(lines GLOBAL PROPERTY MILLRACE_TEST_TARGETS)
    file(CONFIGURE OUTPUT "${PROJECT_BINARY_DIR}/test_targets.txt" CONTENT "${lines}")
endfunction()

# millrace_add_test_tool(<target> [HOT] [DEPENDS <library>...] SOURCES <file>...)
#
# Adds an executable that can use the test support library. It is optimized only if it is HOT.
function(millrace_add_test_tool target)
    cmake_parse_arguments(ARG "HOT" "" "DEPENDS;SOURCES" ${ARGN})
    add_executable(${target} ${ARG_SOURCES})
    target_link_libraries(${target} PRIVATE millrace_test_support ${ARG_DEPENDS})
    if(ARG_HOT)
        millrace_compile_as(HOT ${target})
    else()
        millrace_compile_as(COLD ${target})
    endif()
    millrace_link_optimized_code_first(${target})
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
        AUTOMOC ON AUTOMOC_EXECUTABLE "${MILLRACE_FAST_MOC}" UNITY_BUILD_BATCH_SIZE 40)
    if(target IN_LIST MILLRACE_NO_UNITY)
        set_target_properties(${target} PROPERTIES UNITY_BUILD OFF)
    endif()
    foreach(file IN LISTS tests)
        get_filename_component(name "${file}" NAME_WE)
        file(RELATIVE_PATH path "${PROJECT_SOURCE_DIR}/tests" "${file}")
        get_filename_component(folder "${path}" DIRECTORY)
        millrace_add_test(${name} LABEL ${folder} COMMAND ${target} ${name})
    endforeach()
endfunction()
