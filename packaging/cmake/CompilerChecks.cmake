# SPDX-License-Identifier: GPL-3.0-or-later
# Warnings, the assertions of libraries, and hardening.

# Warnings never stop a build. They are kept beside each output, where packaging/test.sh finds them.
set(MILLRACE_KEEP_WARNINGS "${CMAKE_CURRENT_LIST_DIR}/keep_warnings.sh")
list(PREPEND CMAKE_CXX_COMPILER_LAUNCHER "${MILLRACE_KEEP_WARNINGS}")
list(PREPEND CMAKE_C_COMPILER_LAUNCHER "${MILLRACE_KEEP_WARNINGS}")
set(warnings -Wall -Wextra -Wpedantic -Wformat-security -Wnon-virtual-dtor -Woverloaded-virtual)
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
    list(APPEND warnings -Wshadow=local -Wno-psabi)
    # GCC reports this for sound uses of std::optional, std::variant and std::stop_source.
    list(APPEND warnings -Wno-maybe-uninitialized)
    # This one is meant for headers, but GCC takes the sources of a unity build for headers too.
    list(APPEND warnings -Wno-subobject-linkage)
else()
    # Clang's -Wshadow would also report the file-local names of the other sources in a unit.
    list(APPEND warnings -Wconditional-uninitialized)
    # The tables and scripts that are compiled in are longer than the standard's minimum limit.
    list(APPEND warnings -Wno-overlength-strings)
    # QuickJS's macros expand to compound literals.
    list(APPEND warnings -Wno-c99-extensions)
endif()
add_compile_options("$<$<COMPILE_LANGUAGE:CXX>:${warnings}>")

# Qt turns its own assertions on for the same builds. Ours, MILLRACE_CHECK(), are always on.
add_compile_definitions($<$<CONFIG:Debug>:_GLIBCXX_ASSERTIONS>)

# What dpkg-buildflags of Debian 13 gives for hardening=+all. packaging/quickjs.sh has the same
# flags, and tests/rules/hardening.py checks the result.
include(CheckPIESupported)
check_pie_supported(LANGUAGES CXX)
add_link_options(LINKER:-z,relro,-z,now)
add_compile_options(-fstack-protector-strong -fstack-clash-protection)
if(CMAKE_SYSTEM_PROCESSOR STREQUAL "x86_64")
    add_compile_options(-fcf-protection)
elseif(CMAKE_SYSTEM_PROCESSOR STREQUAL "aarch64")
    add_compile_options(-mbranch-protection=standard)
endif()
# Fortified calls need the optimizer, and would hide their accesses from the sanitizers.
if(CMAKE_BUILD_TYPE MATCHES "Rel" AND NOT CMAKE_CXX_FLAGS MATCHES "_FORTIFY_SOURCE")
    add_compile_options("SHELL:-U_FORTIFY_SOURCE -D_FORTIFY_SOURCE=2")
endif()
