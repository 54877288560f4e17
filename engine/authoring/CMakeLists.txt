# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_module(millrace_authoring
    DEPENDS
        millrace_base
        millrace_model
    PRIVATE_DEPENDS
        millrace_channel_xml
        millrace_datatype
        millrace_script
        millrace_connectors
    SOURCES
        connector_types.cpp
        data_types.cpp
        documents.cpp
        scripts.cpp
)
