# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_module(millrace_connector_support
    DEPENDS
        millrace_channel
        millrace_net
        millrace_settings
    PRIVATE_DEPENDS
        PkgConfig::libcrypto
    SOURCES
        attachment_entries.cpp
        http_authentication_properties.cpp
        http_authenticator.cpp
        http_source.cpp
        local_file.cpp
        name_pattern.cpp
        name_values.cpp
        output_names.cpp
        retry_properties.cpp
        setting_rules.cpp
        shared_properties.cpp
        tcp_connect.cpp
        tls_plugins.cpp
        tls_properties.cpp
        url_content.cpp
        write_claims.cpp
)

millrace_add_module(millrace_connectors
    DEPENDS
        millrace_connector_support
    SOURCES
        builtin_connectors.cpp
        connector_portability.cpp
)

# Each subfolder <name> defines the library millrace_connector_<name>.
file(GLOB lists CONFIGURE_DEPENDS RELATIVE "${CMAKE_CURRENT_SOURCE_DIR}" */CMakeLists.txt)
set(connectors)
foreach(list IN LISTS lists)
    get_filename_component(name "${list}" DIRECTORY)
    add_subdirectory(${name})
    target_link_libraries(millrace_connectors PUBLIC millrace_connector_${name})
    list(APPEND connectors connector_${name})
endforeach()
millrace_group_modules(connectors connector_support connectors ${connectors})
