# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_module(millrace_connector_publisher
    DEPENDS
        millrace_connector_support
    SOURCES
        document_publisher.cpp
)
