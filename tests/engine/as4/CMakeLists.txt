# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_module_tests(as4_tests
    FOLDERS
        ../connectors/as4
        ../model/settings
        ebms
        http
    DEPENDS
        millrace_as4
        millrace_as4_http
        millrace_connector_as4
        millrace_net
        PkgConfig::libxml2
)
