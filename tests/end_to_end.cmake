# SPDX-License-Identifier: GPL-3.0-or-later
find_package(Python3 3.9 REQUIRED COMPONENTS Interpreter)

# add_end_to_end_test(name TIMEOUT seconds COMMAND script arguments…): a script of tests/tools with --millrace BIN.
function(add_end_to_end_test name)
    cmake_parse_arguments(E2E "" "TIMEOUT;LABEL" "COMMAND" ${ARGN})
    list(POP_FRONT E2E_COMMAND script)
    add_test(NAME ${name}
        COMMAND ${Python3_EXECUTABLE} "${CMAKE_CURRENT_SOURCE_DIR}/tools/${script}" --millrace $<TARGET_FILE:millrace> ${E2E_COMMAND})
    # One at a time: the channels of the cases listen on fixed ports, and the rigs take the machine's whole strength.
    set_tests_properties(${name} PROPERTIES TIMEOUT ${E2E_TIMEOUT} LABELS ${E2E_LABEL} RESOURCE_LOCK end_to_end
        ENVIRONMENT
    "QT_QPA_PLATFORM=offscreen;QTEST_FUNCTION_TIMEOUT=3600000;LC_ALL=C.UTF-8;TZ=UTC") # CTest watches the time
endfunction()

# Each group that passes whole; --only takes the start of a name.
foreach(case adt_mllp_basic channel_writer delimited_ dest_error filter_reject hl7_ hl7v3_ java_ json_ mllp_ack_msh15 ncpdp_pass queue_retry raw_raw
        remove_filtered_only resp_ response_transformer x12_steps xml_to_json_no_steps
        api_util script_e4x_ns script_e4x_read script_e4x_write_xml script_errors_props script_globals script_lang script_maps script_preprocessor
        source_queue
        att_not_stored att_regex att_removed
        code_templates prepost_metadata script_js_writer step_iterator step_misc step_rules
        step_destination_set step_mapper storage template_connectors template_maps_key template_vars xml_batch_level)
    add_end_to_end_test(cases_${case} LABEL cases TIMEOUT 300 COMMAND run_cases.py --only ${case})
endforeach()

# att_entire_hl7 cannot pass: an acknowledgement in it has an attachment's id where the runner does not mask it.
add_end_to_end_test(cases_att_entire LABEL cases TIMEOUT 300 COMMAND run_cases.py --only att_entire --exact)
# The same on a PostgreSQL server, where one is installed.
add_end_to_end_test(cases_on_postgres LABEL cases TIMEOUT 300 COMMAND on_postgres.py run_cases.py --only storage)
set_tests_properties(cases_on_postgres PROPERTIES SKIP_RETURN_CODE 77)

add_end_to_end_test(signals LABEL rig TIMEOUT 300 COMMAND signals.py)
add_end_to_end_test(kill_under_load LABEL rig TIMEOUT 600 COMMAND kill_under_load.py --runs 2)
add_end_to_end_test(kill_file_reader LABEL rig TIMEOUT 600 COMMAND kill_file_reader.py --runs 1)
add_end_to_end_test(queue_order LABEL rig TIMEOUT 600 COMMAND queue_order.py --keys 40 --messages 20)
add_end_to_end_test(large_backlog LABEL rig TIMEOUT 600 COMMAND large_backlog.py --fill-store $<TARGET_FILE:fill_store>)
add_end_to_end_test(bad_input LABEL rig TIMEOUT 900 COMMAND bad_input.py)
