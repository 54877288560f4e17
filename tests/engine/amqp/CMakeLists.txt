# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_module_tests(amqp_tests
    DEPENDS
        millrace_broker_server
        millrace_connectors
)
