# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_module(millrace_fhir
    DEPENDS
        millrace_base
    PRIVATE_DEPENDS
        millrace_text
    SOURCES
        definitions.cpp
        invariants.cpp
        validator.cpp
)

set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS definitions.txt)
file(READ definitions.txt fhir_definitions)
configure_file(definitions_text.h.in generated/engine/datatype/fhir/definitions_text.h @ONLY)
target_include_directories(millrace_fhir PRIVATE "${CMAKE_CURRENT_BINARY_DIR}/generated")
