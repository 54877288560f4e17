# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_module(millrace_test_peer COLD
    DEPENDS
        millrace_net
        millrace_authoring
        millrace_connectors
    SOURCES
        exchange_log.cpp
        test_listener.cpp
        test_messages.cpp
        test_sender.cpp
)
