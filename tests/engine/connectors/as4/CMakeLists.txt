# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_module_tests(as4_connectors_tests
    FOLDERS
        ../../as4/http
        ../../settings
    DEPENDS
        millrace_as4_http
        millrace_connector_as4
)
