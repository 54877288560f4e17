# SPDX-License-Identifier: GPL-3.0-or-later
# Unity builds, precompiled headers, a compiler cache and a fast linker. All are optional: every
# source file includes what it uses, which the "debug" preset checks.

option(CMAKE_UNITY_BUILD "Compile the sources of a module as one translation unit" ON)
set(MILLRACE_NO_UNITY "" CACHE STRING
    "Modules and test programs to compile file by file, such as store;ui_viewer;store_tests")
set(MILLRACE_COVERAGE "" CACHE STRING "Modules whose executed lines are counted; needs Clang")

# The level at which each compiler is fastest. For GCC, that is not -O0.
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
    set(fastest_level -Og)
else()
    set(fastest_level -O0)
endif()
set(MILLRACE_COLD_OPTIMIZATION ${fastest_level} CACHE STRING
    "Optimization flag for the tests and the modules marked COLD; empty to treat them like the rest")
set(MILLRACE_COLD_FLAGS ${MILLRACE_COLD_OPTIMIZATION})
if(MILLRACE_COLD_OPTIMIZATION STREQUAL "-O0")
    list(APPEND MILLRACE_COLD_FLAGS -U_FORTIFY_SOURCE) # It needs the optimizer.
endif()

find_program(MILLRACE_CCACHE ccache)
if(MILLRACE_CCACHE AND NOT CMAKE_CXX_COMPILER_LAUNCHER)
    # This lets checkouts share the cache. Clang's precompiled headers only work where they were made.
    if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
        set(relative_paths "CCACHE_BASEDIR=${PROJECT_SOURCE_DIR}")
    endif()
    # Precompiled headers need the sloppiness. Depend mode saves a preprocessor run on every miss.
    set(CMAKE_CXX_COMPILER_LAUNCHER
        env CCACHE_SLOPPINESS=pch_defines,time_macros CCACHE_DEPEND=1
            ${relative_paths} "${MILLRACE_CCACHE}")
endif()
# A source or macro with the path of its checkout would not be shared.
set(CMAKE_UNITY_BUILD_RELOCATABLE ON)
# Without this, a precompiled header from the cache would be rejected for the age of its inputs.
add_compile_options("$<$<COMPILE_LANG_AND_ID:CXX,Clang>:SHELL:-Xclang -fno-pch-timestamp>")
find_program(MILLRACE_MOLD mold)
if(MILLRACE_MOLD AND CMAKE_CXX_COMPILER_ID MATCHES "GNU|Clang")
    # Debian 13's mold cannot read the linker scripts with which GCC adds a library on demand.
    add_link_options(-fuse-ld=mold "$<$<CXX_COMPILER_ID:GNU>:-fno-link-libatomic;-shared-libgcc>")
endif()
mark_as_advanced(MILLRACE_CCACHE MILLRACE_MOLD)

# moc reads only a module's own sources, so it need not wait for the module's dependencies.
set(CMAKE_AUTOGEN_ORIGIN_DEPENDS OFF)
set(CMAKE_AUTOMOC_COMPILER_PREDEFINES OFF)
get_target_property(MILLRACE_MOC Qt6::moc LOCATION)
set(MILLRACE_FAST_MOC "${PROJECT_BINARY_DIR}/moc_without_includes.sh")
configure_file("${CMAKE_CURRENT_LIST_DIR}/moc_without_includes.sh" "${MILLRACE_FAST_MOC}" @ONLY)

set(CMAKE_CXX_SCAN_FOR_MODULES OFF)

set(MILLRACE_WIDGET_HEADERS
    <QAction> <QApplication> <QBoxLayout> <QComboBox> <QDialog> <QHeaderView> <QKeyEvent> <QLabel>
    <QLineEdit> <QMenu> <QPainter> <QPlainTextEdit> <QPushButton> <QStyledItemDelegate> <QTimer>
    <QToolButton> <QTreeView>)

# millrace_use_precompiled_header(<name> [DEPENDS <library>...] [HEADERS <header>...])
#
# Selects the precompiled header for the targets that follow in this directory and below. The first
# call with a name defines it, from HEADERS and the common Qt Core and standard headers. A header
# fits only one optimization level, so there are two variants, each built if a target uses it.
function(millrace_use_precompiled_header name)
    cmake_parse_arguments(ARG "" "" "DEPENDS;HEADERS" ${ARGN})
    set(header millrace_pch_${name})
    set(MILLRACE_PCH ${header} PARENT_SCOPE)
    if(TARGET ${header})
        return()
    endif()

    file(CONFIGURE OUTPUT ${header}.cpp CONTENT "")
    foreach(target ${header} ${header}_cold)
        add_library(${target} OBJECT EXCLUDE_FROM_ALL "${CMAKE_CURRENT_BINARY_DIR}/${header}.cpp")
        target_link_libraries(${target} PRIVATE ${ARG_DEPENDS})
        target_precompile_headers(${target} PRIVATE <packaging/cmake/precompiled.h> ${ARG_HEADERS})
    endforeach()
    target_compile_options(${header}_cold PRIVATE ${MILLRACE_COLD_FLAGS})
endfunction()

# millrace_compile_as(HOT|COLD <target>)
#
# Gives <target> its optimization level, and the selected precompiled header if there is one.
function(millrace_compile_as kind target)
    set_target_properties(${target} PROPERTIES MILLRACE_KIND ${kind})
    set(variant "")
    if(kind STREQUAL "COLD" AND MILLRACE_COLD_FLAGS)
        target_compile_options(${target} PRIVATE ${MILLRACE_COLD_FLAGS})
        set(variant _cold)
    endif()
    if(NOT MILLRACE_PCH)
        return()
    endif()

    target_precompile_headers(${target} REUSE_FROM ${MILLRACE_PCH}${variant})
    # CMake compiles programs with -fPIE, which does not match the header's -fPIC.
    target_compile_options(${target} PRIVATE $<$<STREQUAL:$<TARGET_PROPERTY:TYPE>,EXECUTABLE>:-fPIC>)
    # Sources include their own moc output, which leaves this file empty.
    set_source_files_properties(
        "${CMAKE_CURRENT_BINARY_DIR}/${target}_autogen/mocs_compilation.cpp"
        PROPERTIES SKIP_PRECOMPILE_HEADERS ON)
endfunction()

# Makes <program> use the fully optimized copy of each template and inline function. Many modules
# contain a copy of QList<QString>::append(), for example, and the linker keeps the first that it sees.
# That would be a copy from a test or from the UI. Call this after linking the program's libraries.
function(millrace_link_optimized_code_first program)
    if(NOT MILLRACE_COLD_FLAGS)
        return()
    endif()

    get_property(pending TARGET ${program} PROPERTY LINK_LIBRARIES)
    set(visited)
    while(pending)
        list(POP_FRONT pending library)
        if(NOT TARGET "${library}" OR library IN_LIST visited)
            continue()
        endif()
        list(APPEND visited ${library})
        get_property(dependencies TARGET ${library} PROPERTY LINK_LIBRARIES)
        list(APPEND pending ${dependencies})

        get_property(kind TARGET ${library} PROPERTY MILLRACE_KIND)
        if(kind STREQUAL "HOT")
            # Unlike sources, options precede the program's own objects.
            target_link_options(${program} PRIVATE $<TARGET_OBJECTS:${library}>)
        endif()
    endwhile()
endfunction()
