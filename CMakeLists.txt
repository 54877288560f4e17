# SPDX-License-Identifier: GPL-3.0-or-later
cmake_minimum_required(VERSION 4.4)
project(millrace VERSION 2.0.0 LANGUAGES C CXX
    DESCRIPTION "A workbench that builds, runs and debugs healthcare message channels")
# "dev" until this version is released, and empty in the commit of the release.
set(MILLRACE_PRERELEASE "")

if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU" AND CMAKE_CXX_COMPILER_VERSION VERSION_LESS 16)
    message(FATAL_ERROR "Millrace needs GCC 16 or later, and this is ${CMAKE_CXX_COMPILER_VERSION}")
endif()

# Clang would take Debian's older C++ library instead of that of the g++ on the PATH.
if(CMAKE_CXX_COMPILER_ID STREQUAL "Clang")
    execute_process(COMMAND g++ -print-libgcc-file-name OUTPUT_VARIABLE libgcc COMMAND_ERROR_IS_FATAL ANY)
    cmake_path(GET libgcc PARENT_PATH gcc_folder)
    add_compile_options(--gcc-install-dir=${gcc_folder})
    add_link_options(--gcc-install-dir=${gcc_folder})
endif()

set(CMAKE_CXX_STANDARD 23)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)
set(CMAKE_POSITION_INDEPENDENT_CODE ON)
# All modules end up in one executable. Without this, -fPIC keeps their functions from being inlined.
add_compile_options($<$<CONFIG:RelWithDebInfo,Release>:-fno-semantic-interposition>)
# Only some builds of GCC do this by default.
add_link_options(LINKER:--as-needed)
# Debian's C++ library is older than the compiler's, so the programs get a copy of that. Linking it
# statically would put it beside the one that Qt loads, and the two would mix their locales. The
# name is the one that the linker finds, because libstdc++.so.6 may be Debian's.
execute_process(COMMAND g++ -print-file-name=libstdc++.so
    OUTPUT_VARIABLE compilers_library OUTPUT_STRIP_TRAILING_WHITESPACE COMMAND_ERROR_IS_FATAL ANY)
set(CMAKE_BUILD_RPATH "${PROJECT_BINARY_DIR}/lib")
set(MILLRACE_CXX_LIBRARY "${CMAKE_BUILD_RPATH}/libstdc++.so.6")
configure_file("${compilers_library}" "${MILLRACE_CXX_LIBRARY}" COPYONLY)

option(MILLRACE_TESTS "Build the tests" ON)
option(MILLRACE_FUZZ "Build the fuzzers; needs clang, as the preset \"fuzz\" has it" OFF)
set(MILLRACE_QUICKJS "${PROJECT_SOURCE_DIR}/build/quickjs" CACHE PATH
    "Where packaging/quickjs.sh put QuickJS; not used where the system has a new enough one")

list(APPEND CMAKE_MODULE_PATH "${PROJECT_SOURCE_DIR}/packaging/cmake")
find_package(Qt6 6.4 REQUIRED COMPONENTS Core Concurrent DBus Network Sql Widgets Svg LinguistTools)
find_package(QScintilla 2.13 REQUIRED)
find_package(Qt6Keychain REQUIRED)
find_package(QuickJs REQUIRED)
find_package(Proton 0.37 REQUIRED)
find_package(spdlog REQUIRED)
find_package(Boost 1.74 CONFIG REQUIRED)
find_package(CLI11 2.1 REQUIRED)
find_package(PkgConfig REQUIRED)
pkg_check_modules(zstd REQUIRED IMPORTED_TARGET libzstd)
pkg_check_modules(sqlite3 REQUIRED IMPORTED_TARGET sqlite3)
pkg_check_modules(libpq REQUIRED IMPORTED_TARGET libpq)
pkg_check_modules(libmariadb REQUIRED IMPORTED_TARGET libmariadb)
pkg_check_modules(odbc REQUIRED IMPORTED_TARGET odbc)
pkg_check_modules(libcurl REQUIRED IMPORTED_TARGET libcurl)
pkg_check_modules(rdkafka REQUIRED IMPORTED_TARGET rdkafka>=2.0)
pkg_check_modules(icu REQUIRED IMPORTED_TARGET icu-uc icu-i18n)
pkg_check_modules(zlib REQUIRED IMPORTED_TARGET zlib)
pkg_check_modules(libxml2 REQUIRED IMPORTED_TARGET libxml-2.0)
pkg_check_modules(libxslt REQUIRED IMPORTED_TARGET libexslt libxslt libxml-2.0)
pkg_check_modules(xmlsec REQUIRED IMPORTED_TARGET xmlsec1-openssl)
pkg_check_modules(gmime REQUIRED IMPORTED_TARGET gmime-3.0)
# Its macros change nothing with _GNU_SOURCE, but would rule out the precompiled header.
set_target_properties(PkgConfig::gmime PROPERTIES INTERFACE_COMPILE_OPTIONS "")
pkg_check_modules(libcrypto REQUIRED IMPORTED_TARGET libcrypto)
pkg_check_modules(libssl REQUIRED IMPORTED_TARGET libssl libcrypto)
pkg_check_modules(poppler REQUIRED IMPORTED_TARGET poppler-qt6)
find_package(DCMTK CONFIG REQUIRED)
find_package(Threads REQUIRED)

include(BuildSpeed)
include(CompilerChecks)
include(EmbedJava)
include(Modules)

# Headers are included by their full path ("engine/model/message/message.h"), which shows their module.
include_directories("${PROJECT_SOURCE_DIR}")
# Qt 6.4 is the oldest supported version. It may lack replacements for later deprecations.
add_compile_definitions(
    QT_NO_CAST_FROM_ASCII
    QT_NO_FOREACH
    QT_NO_KEYWORDS
    QT_WARN_DEPRECATED_UP_TO=0x060400)

add_subdirectory(engine)
add_subdirectory(ui)
add_subdirectory(app)
include(Install)
if(MILLRACE_TESTS)
    enable_testing()
    add_subdirectory(tests)
endif()
