# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_module(millrace_connector_document
    DEPENDS
        millrace_connector_support
        millrace_net
    SOURCES
        document_nodes.cpp
        document_writer.cpp
        render_process.cpp
        rtf_source.cpp
        rtf_styles.cpp
)

file(READ render_pdf.py script)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS render_pdf.py)
configure_file(render_pdf.h.in
    "${PROJECT_BINARY_DIR}/generated/engine/connectors/document/render_pdf.h" @ONLY)
target_include_directories(millrace_connector_document PRIVATE "${PROJECT_BINARY_DIR}/generated")
