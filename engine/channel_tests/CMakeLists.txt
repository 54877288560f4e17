# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_module(millrace_channel_tests COLD
    DEPENDS
        millrace_base
        millrace_model
        millrace_authoring
        millrace_store
    PRIVATE_DEPENDS
        millrace_channel
        millrace_channel_xml
        millrace_preview
        millrace_xml
    SOURCES
        assumptions.cpp
        changing_values.cpp
        deidentification.cpp
        history_check.cpp
        history_tally.cpp
        hl7_xml_values.cpp
        ignore_rules.cpp
        imported_results.cpp
        message_results.cpp
        output_comparison.cpp
        stored_input.cpp
        test_files.cpp
        test_runner.cpp
)
