# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_module(millrace_connector_channel
    DEPENDS
        millrace_connector_support
    SOURCES
        channel_reader.cpp
        channel_writer.cpp
)
