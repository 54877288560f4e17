# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_module(millrace_connector_http
    DEPENDS
        millrace_connector_support
        millrace_net
    SOURCES
        http_listener.cpp
        http_oauth.cpp
        http_reply_builder.cpp
        http_request_builder.cpp
        http_sender.cpp
        http_xml.cpp
        operation_outcome.cpp
        request_encoding.cpp
        static_resources.cpp
)
