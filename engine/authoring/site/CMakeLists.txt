# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_module(millrace_site COLD
    DEPENDS
        millrace_api
    PRIVATE_DEPENDS
        millrace_authoring
        millrace_connectors
    SOURCES
        connector_address.cpp
        long_routes.cpp
        map_layout.cpp
        map_svg.cpp
        site_map.cpp
        site_report.cpp
        step_lines.cpp
)
