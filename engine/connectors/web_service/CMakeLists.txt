# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_module(millrace_connector_web_service
    DEPENDS
        millrace_connector_support
        millrace_net
        millrace_xml
        millrace_settings
    SOURCES
        default_service.cpp
        sample_envelope.cpp
        soap_client.cpp
        soap_envelope.cpp
        web_service_actions.cpp
        web_service_listener.cpp
        web_service_sender.cpp
        wsdl.cpp
)
