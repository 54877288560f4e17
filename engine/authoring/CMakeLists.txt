# SPDX-License-Identifier: GPL-3.0-or-later
add_library(millrace_channel_files STATIC "${PROJECT_SOURCE_DIR}/resources/channels.qrc")
set_target_properties(millrace_channel_files PROPERTIES AUTORCC ON UNITY_BUILD OFF)
target_link_libraries(millrace_channel_files PRIVATE Qt6::Core)

millrace_add_module(millrace_authoring
    DEPENDS
        millrace_base
        millrace_model
        millrace_matching
        millrace_settings
        millrace_fhir
    PRIVATE_DEPENDS
        millrace_text
        millrace_channel_files
        millrace_channel_xml
        millrace_datatype
        millrace_script
        millrace_connectors
    SOURCES
        adt_example.cpp
        alerts.cpp
        as4_example.cpp
        broker_address.cpp
        broker_example.cpp
        built_in_channels.cpp
        channel_parts.cpp
        channel_routes.cpp
        channel_templates.cpp
        connector_element.cpp
        connector_forms.cpp
        connector_types.cpp
        content/attachment_file.cpp
        content/common_subsequence.cpp
        content/content_alignment.cpp
        content/content_pieces.cpp
        content/content_structure.cpp
        content/dicom_view.cpp
        content/field_comparison.cpp
        content/harmless_characters.cpp
        content/http_head.cpp
        content/indentation.cpp
        content/item_pairing.cpp
        content/outline.cpp
        content/syntax_spans.cpp
        data_types.cpp
        document_changes.cpp
        document_fields.cpp
        documents.cpp
        export_file.cpp
        export_secrets.cpp
        fhir_output.cpp
        handovers.cpp
        hl7_names.cpp
        import_conflicts.cpp
        line_diff.cpp
        mapping/condition_code.cpp
        mapping/conditions.cpp
        mapping/csv_rows.cpp
        mapping/date_formats.cpp
        mapping/drop_planner.cpp
        mapping/edits.cpp
        mapping/fhir_rows.cpp
        mapping/field_rule.cpp
        mapping/functions_step.cpp
        mapping/hl7_messages.cpp
        mapping/inputs.cpp
        mapping/lookup_files.cpp
        mapping/matched_items.cpp
        mapping/migration/earlier_functions.cpp
        mapping/migration/earlier_rows.cpp
        mapping/migration/missed_segments.cpp
        mapping/migration/table_update.cpp
        mapping/migration/earlier_conditions.cpp
        mapping/migration/earlier_rules.cpp
        mapping/own_segments.cpp
        mapping/plain_steps.cpp
        mapping/row_data.cpp
        mapping/row_reader.cpp
        mapping/row_text.cpp
        mapping/row_writer.cpp
        mapping/scope.cpp
        mapping/script_patterns.cpp
        mapping/script_text.cpp
        mapping/several_values.cpp
        mapping/steps.cpp
        mapping/stored_data.cpp
        mapping/table.cpp
        mapping/table_problems.cpp
        mapping/template_items.cpp
        message_file.cpp
        messaging_channels.cpp
        new_channel.cpp
        patient_fields.cpp
        rule_label.cpp
        samples/case_runs.cpp
        samples/hl7_problems.cpp
        samples/node_case_editor.cpp
        samples/read_fields.cpp
        samples/sample_format.cpp
        samples/sample_trait.cpp
        samples/sample_verdict.cpp
        samples/segment_case_editor.cpp
        samples/shape_census.cpp
        samples/step_cases.cpp
        schema_file.cpp
        scripts.cpp
        sent_content.cpp
        sent_request.cpp
        starting_values.cpp
        template_values.cpp
        text_file.cpp
        variable_rename.cpp
        windows_paths.cpp
)

find_path(DTL_INCLUDE_DIR dtl/dtl.hpp REQUIRED)
target_include_directories(millrace_authoring SYSTEM PRIVATE "${DTL_INCLUDE_DIR}")
# dtl 1.20 has an error in a method that we do not call, which compilers must be told to overlook.
if(CMAKE_CXX_COMPILER_ID STREQUAL "Clang")
    set(overlook -fdelayed-template-parsing -Wno-delayed-template-parsing-in-cxx20)
else()
    set(overlook -Wno-template-body)
endif()
set_source_files_properties(content/common_subsequence.cpp line_diff.cpp PROPERTIES
    COMPILE_OPTIONS "${overlook}" SKIP_PRECOMPILE_HEADERS ON SKIP_UNITY_BUILD_INCLUSION ON)

set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS mapping/functions.js)
file(READ mapping/functions.js mapping_functions)
configure_file(mapping/functions_text.h.in
    generated/engine/authoring/mapping/functions_text.h @ONLY)
target_include_directories(millrace_authoring PRIVATE "${CMAKE_CURRENT_BINARY_DIR}/generated")
