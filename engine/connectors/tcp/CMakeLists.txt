# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_module(millrace_connector_tcp
    DEPENDS
        millrace_connector_support
        millrace_net
        millrace_settings
    SOURCES
        frame_codec.cpp
        frame_source.cpp
        late_replies.cpp
        tcp_clients.cpp
        tcp_listener.cpp
        tcp_sender.cpp
        tcp_settings.cpp
)
