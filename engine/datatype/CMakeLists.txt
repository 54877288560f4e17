# SPDX-License-Identifier: GPL-3.0-or-later
pkg_check_modules(libjpeg REQUIRED IMPORTED_TARGET GLOBAL libjpeg)

set(strict_hl7_sources
    hl7v2_strict/group_tracker.cpp
    hl7v2_strict/strict_reader.cpp
    hl7v2_strict/strict_value.cpp
    hl7v2_strict/strict_writer.cpp
    hl7v2_strict/structures.cpp
)

millrace_add_module(millrace_datatype
    DEPENDS
        millrace_base
        millrace_text
        millrace_xml
        millrace_model
        millrace_settings
    PRIVATE_DEPENDS
        DCMTK::dcmdata
        PkgConfig::libjpeg
        PkgConfig::libxml2
        PkgConfig::zlib
    SOURCES
        builtin_data_types.cpp
        data_type_registry.cpp
        delimited/delimited_batch.cpp
        delimited/delimited_data_type.cpp
        delimited/delimited_header.cpp
        delimited/delimited_properties.cpp
        delimited/delimited_reader.cpp
        delimited/delimited_writer.cpp
        delimiter.cpp
        dicom/dicom_charset.cpp
        dicom/dicom_data_type.cpp
        dicom/dicom_deflate.cpp
        dicom/dicom_elements.cpp
        dicom/dicom_file.cpp
        dicom/dicom_image.cpp
        dicom/dicom_pixel_data.cpp
        dicom/dicom_scan.cpp
        dicom/dicom_streaming.cpp
        dicom/dicom_values.cpp
        dicom/dicom_xml.cpp
        dicom/picture_file.cpp
        edi/edi_data_type.cpp
        edi/edi_reader.cpp
        edi/edi_writer.cpp
        envelope_scanner.cpp
        hl7v2/acknowledgement.cpp
        hl7v2/er7_check.cpp
        hl7v2/er7_reader.cpp
        hl7v2/er7_writer.cpp
        hl7v2/hl7v2_batch.cpp
        hl7v2/hl7v2_data_type.cpp
        hl7v2/hl7v2_header.cpp
        hl7v2/hl7v2_outline.cpp
        hl7v2/hl7v2_properties.cpp
        hl7v2/response_validator.cpp
        ${strict_hl7_sources}
        hl7v3/hl7v3_data_type.cpp
        json/json_data_type.cpp
        json/json_keys.cpp
        json/json_numbers.cpp
        ncpdp/ncpdp_data_type.cpp
        ncpdp/ncpdp_reader.cpp
        ncpdp/ncpdp_vocabulary.cpp
        ncpdp/ncpdp_writer.cpp
        outline_builder.cpp
        output_check.cpp
        output_syntax.cpp
        part_order.cpp
        raw/raw_data_type.cpp
        text_encoding.cpp
        xml/xml_batch.cpp
        xml/xml_batch_reader.cpp
        xml/xml_data_type.cpp
        xml/xml_outline.cpp
        xml_text_writer.cpp
)

# The strict HL7 parser is a translation unit of its own, and its table is compiled in.
get_target_property(sources millrace_datatype SOURCES)
set_target_properties(millrace_datatype PROPERTIES UNITY_BUILD_MODE GROUP)
set_source_files_properties(${sources} PROPERTIES UNITY_GROUP formats)
set_source_files_properties(${strict_hl7_sources} PROPERTIES UNITY_GROUP strict_hl7)
# Lets the linker add a data type for tst_new_data_type.
set_source_files_properties(builtin_data_types.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
# Keeps the macros of libjpeg and zlib out of the other sources.
set_source_files_properties(dicom/picture_file.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)

set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS hl7v2_strict/structures.txt)
file(READ hl7v2_strict/structures.txt hl7_structures)
configure_file(hl7v2_strict/structures_text.h.in
    generated/engine/datatype/hl7v2_strict/structures_text.h @ONLY)
target_include_directories(millrace_datatype PRIVATE "${CMAKE_CURRENT_BINARY_DIR}/generated")
