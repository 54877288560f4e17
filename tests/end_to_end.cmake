# SPDX-License-Identifier: GPL-3.0-or-later
# Tests that run the built program. Each uses its own workspace and ports, so they run in parallel.
find_package(Python3 3.10 REQUIRED COMPONENTS Interpreter)

# Adds a test that runs a script from tests/tools. Remaining arguments are passed to the script.
function(add_end_to_end_test name label timeout script)
    millrace_add_test(${name} LABEL ${label} TIMEOUT ${timeout}
        COMMAND Python3::Interpreter "${PROJECT_SOURCE_DIR}/tests/tools/${script}"
            --millrace $<TARGET_FILE:millrace> ${ARGN})
endfunction()

# Adds tests/interop/<name>.py. Its peers are Debian's Python modules, which need Debian's Python.
find_program(MILLRACE_SYSTEM_PYTHON python3 HINTS /usr/bin REQUIRED)
function(add_interop_test name)
    millrace_add_test(interop_${name} LABEL rig TIMEOUT 900
        COMMAND "${MILLRACE_SYSTEM_PYTHON}" "${PROJECT_SOURCE_DIR}/tests/interop/${name}.py"
            --millrace $<TARGET_FILE:millrace> ${ARGN})
endfunction()

file(GLOB case_files CONFIGURE_DEPENDS RELATIVE "${CMAKE_CURRENT_LIST_DIR}/cases"
    "${CMAKE_CURRENT_LIST_DIR}/cases/*/case.json")
foreach(case_file IN LISTS case_files)
    cmake_path(GET case_file PARENT_PATH case)
    add_end_to_end_test(cases_${case} cases 300 run_cases.py --only ${case} --exact)
endforeach()

add_end_to_end_test(cases_on_postgres cases 300 on_postgres.py run_cases.py --only storage)
set_tests_properties(cases_on_postgres PROPERTIES SKIP_RETURN_CODE 77)
add_end_to_end_test(stored_data rig 900 stored_data.py --flips 100)
add_end_to_end_test(case_runner cases 300 test_run_cases.py)

add_interop_test(broker_proton)
add_interop_test(dicom_store)
add_interop_test(document)
add_interop_test(mail)
add_interop_test(web_service)
add_end_to_end_test(attach rig 600 attach.py)
add_end_to_end_test(untrusted_imports rig 600 untrusted_imports.py)
add_end_to_end_test(index_command rig 300 index_command.py)
add_end_to_end_test(plain_files rig 300 plain_files.py)
add_end_to_end_test(oie_files rig 600 oie_files.py)
add_end_to_end_test(java_resources rig 600 java_resources.py)
add_end_to_end_test(operations rig 300 operations.py)
add_end_to_end_test(signals rig 300 signals.py)
add_interop_test(sqlite)
add_interop_test(postgresql --rows 100)
add_end_to_end_test(lifecycle rig 600 lifecycle.py --restarts 3)
add_end_to_end_test(lifecycle_on_postgres rig 300 on_postgres.py lifecycle.py --only halt_cancels_a_query)
set_tests_properties(lifecycle_on_postgres PROPERTIES SKIP_RETURN_CODE 77)
add_end_to_end_test(kill_under_load rig 600 kill_under_load.py --runs 2)
add_end_to_end_test(kill_file_reader rig 600 kill_file_reader.py --runs 1)
add_end_to_end_test(ignored_settings rig 300 ignored_settings.py)
add_end_to_end_test(connector_settings rig 300 connector_settings.py)
add_end_to_end_test(template_failures rig 300 template_failures.py)
add_end_to_end_test(peer_tokens rig 300 peer_tokens.py)
add_end_to_end_test(privacy rig 600 privacy.py)
add_end_to_end_test(outgoing_settings rig 300 outgoing_settings.py)
add_end_to_end_test(durability rig 600 durability.py --shim $<TARGET_FILE:disk_shim>)
add_end_to_end_test(durability_on_postgres rig 600 on_postgres.py durability.py --suite postgres)
set_tests_properties(durability_on_postgres PROPERTIES SKIP_RETURN_CODE 77)
millrace_add_test(accounting LABEL rig TIMEOUT 900
    COMMAND Python3::Interpreter -m tests.accounting --millrace $<TARGET_FILE:millrace>
        --shim $<TARGET_FILE:disk_shim> --seeds 1-32)
set_tests_properties(accounting PROPERTIES WORKING_DIRECTORY "${PROJECT_SOURCE_DIR}")
add_end_to_end_test(failover rig 600 failover.py --failovers 2)
set_tests_properties(failover PROPERTIES SKIP_RETURN_CODE 77)
add_end_to_end_test(queue_order rig 600 queue_order.py --keys 40 --messages 20)
add_end_to_end_test(large_backlog rig 600 large_backlog.py --fill-store $<TARGET_FILE:fill_store>)
add_end_to_end_test(bad_input rig 900 bad_input.py)
add_interop_test(tcp_tls)
add_interop_test(curl)
add_interop_test(archives)
add_interop_test(as4_command)
add_interop_test(broker_command)
add_interop_test(publish_command)
add_interop_test(jms_peer)
add_interop_test(undelivered)
add_interop_test(test_peer)
add_interop_test(sftp)
add_interop_test(ftp)
add_interop_test(webdav)
add_interop_test(stalled_file_servers)
add_interop_test(file_gateways)
add_interop_test(doubtful_deliveries)
