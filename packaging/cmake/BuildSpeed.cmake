# SPDX-License-Identifier: GPL-3.0-or-later
# Unity builds, precompiled headers, a compiler cache and a fast linker. All are optional: every
# source file includes what it uses, which the "debug" preset checks.

option(CMAKE_UNITY_BUILD "Compile the sources of a module as one translation unit" ON)
set(MILLRACE_NO_UNITY "" CACHE STRING
    "Modules to compile file by file in a unity build, such as store;channel")
set(MILLRACE_UI_OPTIMIZATION "" CACHE STRING
    "Optimization flag for ui/ and app/, which spend their time inside Qt; empty for the default")
set(MILLRACE_COLD_OPTIMIZATION "" CACHE STRING
    "Optimization flag for the modules that are marked COLD; empty for the default")
option(MILLRACE_LARGE_UNITS
    "Do not divide large modules, and compile the connectors together: a shorter first build" OFF)

find_program(MILLRACE_CCACHE ccache)
if(MILLRACE_CCACHE AND NOT CMAKE_CXX_COMPILER_LAUNCHER)
    # Precompiled headers need the sloppiness. Depend mode saves a preprocessor run on every miss.
    set(CMAKE_CXX_COMPILER_LAUNCHER
        env CCACHE_SLOPPINESS=pch_defines,time_macros CCACHE_DEPEND=1 "${MILLRACE_CCACHE}")
endif()
find_program(MILLRACE_MOLD mold)
if(MILLRACE_MOLD AND CMAKE_CXX_COMPILER_ID MATCHES "GNU|Clang")
    add_link_options(-fuse-ld=mold)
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
# call with a name builds it from HEADERS and the common Qt Core and standard headers.
function(millrace_use_precompiled_header name)
    cmake_parse_arguments(ARG "" "" "DEPENDS;HEADERS" ${ARGN})
    set(target millrace_pch_${name})
    set(MILLRACE_PCH ${target} PARENT_SCOPE)
    if(TARGET ${target})
        return()
    endif()
    file(CONFIGURE OUTPUT ${target}.cpp CONTENT "")
    add_library(${target} OBJECT "${CMAKE_CURRENT_BINARY_DIR}/${target}.cpp")
    target_link_libraries(${target} PRIVATE ${ARG_DEPENDS})
    target_precompile_headers(${target} PRIVATE ${ARG_HEADERS}
        <QByteArray> <QDateTime> <QDir> <QFuture> <QHash> <QJsonArray> <QJsonObject> <QList> <QMap>
        <QObject> <QRegularExpression> <QString> <QStringList> <QVariant>
        <algorithm> <atomic> <chrono> <condition_variable> <deque> <functional> <future> <map>
        <memory> <mutex> <optional> <set> <string> <thread> <unordered_map> <variant> <vector>)
endfunction()

# Compiles <target> with MILLRACE_COLD_OPTIMIZATION, and with a precompiled header that has this flag.
function(millrace_compile_as_cold target)
    millrace_use_precompiled_header(cold DEPENDS Qt6::Core)
    target_compile_options(${MILLRACE_PCH} PRIVATE ${MILLRACE_COLD_OPTIMIZATION})
    target_compile_options(${target} PRIVATE ${MILLRACE_COLD_OPTIMIZATION})
    millrace_precompile(${target})
endfunction()

# Makes <program> use the fully optimized copy of each template and inline function. Many modules
# contain a copy of QList<QString>::append(), for example, and the linker keeps the first that it sees.
# That would be a copy from a test or from the UI. Call this after linking the program's libraries.
function(millrace_link_optimized_code_first program)
    if(NOT MILLRACE_UI_OPTIMIZATION)
        return()
    endif()
    get_property(optimized GLOBAL PROPERTY MILLRACE_OPTIMIZED_MODULES)
    set(pending ${program})
    set(linked)
    while(pending)
        list(POP_FRONT pending target)
        if(TARGET "${target}" AND NOT target IN_LIST linked)
            list(APPEND linked ${target})
            get_property(libraries TARGET ${target} PROPERTY LINK_LIBRARIES)
            list(APPEND pending ${libraries})
        endif()
    endwhile()
    foreach(module IN LISTS optimized)
        if(module IN_LIST linked)
            # Unlike sources, options precede the program's own objects.
            target_link_options(${program} PRIVATE $<TARGET_OBJECTS:${module}>)
        endif()
    endforeach()
endfunction()

# Compiles <target> with the selected precompiled header, if there is one.
function(millrace_precompile target)
    if(MILLRACE_PCH)
        target_precompile_headers(${target} REUSE_FROM ${MILLRACE_PCH})
        # CMake compiles programs with -fPIE, which does not match the header's -fPIC.
        target_compile_options(${target} PRIVATE $<$<STREQUAL:$<TARGET_PROPERTY:TYPE>,EXECUTABLE>:-fPIC>)
        # Sources include their own moc output, which leaves this file empty.
        set_source_files_properties(
            "${CMAKE_CURRENT_BINARY_DIR}/${target}_autogen/mocs_compilation.cpp"
            PROPERTIES SKIP_PRECOMPILE_HEADERS ON)
    endif()
endfunction()
