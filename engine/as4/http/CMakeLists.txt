# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_module(millrace_as4_http
    DEPENDS
        millrace_net
        millrace_store
    SOURCES
        http_transport.cpp
)
