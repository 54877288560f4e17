# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_module(millrace_connector_document
    DEPENDS
        millrace_connector_support
        millrace_net
    SOURCES
        document_writer.cpp
        printable_html.cpp
        render_process.cpp
)
target_compile_definitions(millrace_connector_document PRIVATE
    MILLRACE_BUILT_RENDERER="${PROJECT_BINARY_DIR}/app/millrace-render")
