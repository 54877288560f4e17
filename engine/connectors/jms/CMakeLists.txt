# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_module(millrace_connector_jms
    DEPENDS
        millrace_amqp
        millrace_connector_support
    SOURCES
        jms_descriptor.cpp
        jms_listener.cpp
        jms_provider.cpp
        jms_sender.cpp
)
