# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_module(millrace_channel_xml
    DEPENDS
        millrace_base
        millrace_xml
        millrace_model
    SOURCES
        channel_reader.cpp
        channel_writer.cpp
        millrace_settings.cpp
        server_configuration.cpp
        workspace_parts.cpp
        workspace_xml.cpp
        xml_tree.cpp
)
