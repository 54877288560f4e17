# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_module(millrace_connector_as4
    DEPENDS
        millrace_connector_support
    SOURCES
        as4_listener.cpp
        as4_sender.cpp
        delivered_message.cpp
)
