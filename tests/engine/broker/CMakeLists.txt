# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_module_tests(broker_tests
    FOLDERS
        ../net/amqp
    DEPENDS
        millrace_broker_server
        millrace_connectors
)
