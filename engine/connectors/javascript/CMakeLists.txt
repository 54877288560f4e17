# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_module(millrace_connector_javascript
    DEPENDS
        millrace_connector_support
    SOURCES
        javascript_reader.cpp
        javascript_writer.cpp
)
