# SPDX-License-Identifier: GPL-3.0-or-later
# Qpid Proton's protocol engine as Proton::Core. Debian 12 has no CMake package, pkg-config file or
# unversioned link for it, so the library is also looked for under its soname.
find_path(Proton_INCLUDE_DIR proton/connection_driver.h)
find_library(Proton_LIBRARY NAMES qpid-proton-core libqpid-proton-core.so.10)

if(Proton_INCLUDE_DIR)
    file(STRINGS "${Proton_INCLUDE_DIR}/proton/version.h" version_lines REGEX "define PN_VERSION_(MAJOR|MINOR)")
    string(REGEX MATCHALL "[0-9]+" version_parts "${version_lines}")
    list(JOIN version_parts "." Proton_VERSION)
endif()

include(FindPackageHandleStandardArgs)
find_package_handle_standard_args(Proton REQUIRED_VARS Proton_LIBRARY Proton_INCLUDE_DIR VERSION_VAR Proton_VERSION)

if(Proton_FOUND AND NOT TARGET Proton::Core)
    add_library(Proton::Core UNKNOWN IMPORTED)
    set_target_properties(Proton::Core PROPERTIES IMPORTED_LOCATION "${Proton_LIBRARY}"
        INTERFACE_INCLUDE_DIRECTORIES "${Proton_INCLUDE_DIR}")
endif()
