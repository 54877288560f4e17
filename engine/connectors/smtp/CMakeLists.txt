# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_module(millrace_connector_smtp
    DEPENDS
        millrace_connector_support
        millrace_net
    SOURCES
        smtp_sender.cpp
)
