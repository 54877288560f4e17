# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_module_tests(publisher_tests
    DEPENDS
        millrace_authoring
        millrace_broker_server
        millrace_services
)
