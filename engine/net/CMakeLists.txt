# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_module(millrace_net
    DEPENDS
        millrace_base
        millrace_text
        millrace_xml
        millrace_model
    PRIVATE_DEPENDS
        Boost::headers
        PkgConfig::libcurl
        PkgConfig::libssl
    SOURCES
        certificates.cpp
        client_assertion.cpp
        connection_pool.cpp
        curl_session.cpp
        digest_verifier.cpp
        http_authentication.cpp
        http_client.cpp
        http_connection.cpp
        http_content.cpp
        http_exchange.cpp
        http_parser.cpp
        http_server.cpp
        in_flight_budget.cpp
        key_store.cpp
        mail.cpp
        mime.cpp
        oauth_tokens.cpp
        openssl_objects.cpp
        retry_after.cpp
        revocation.cpp
        smtp.cpp
        socket.cpp
        subject_filter.cpp
        tcp_connection.cpp
        tcp_server.cpp
        tls.cpp
)

# Keeps Boost.Beast, which is slow to compile, out of the other sources.
set_source_files_properties(http_parser.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)

add_subdirectory(files)
