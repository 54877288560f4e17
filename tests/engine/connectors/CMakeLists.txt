# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_module_tests(connectors_tests
    FOLDERS
        ../net
    DEPENDS
        millrace_broker_server
        millrace_connectors
        PkgConfig::rdkafka
)

add_dependencies(connectors_tests millrace-render)
