# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_module(millrace_net
    DEPENDS
        millrace_base
        millrace_text
        millrace_model
    PRIVATE_DEPENDS
        PkgConfig::libcurl
    SOURCES
        connection_pool.cpp
        curl_session.cpp
        http_authentication.cpp
        http_client.cpp
        http_content.cpp
        mime.cpp
        smtp.cpp
        socket.cpp
)
