# SPDX-License-Identifier: GPL-3.0-or-later
# Tests that run the built program. Each uses its own workspace and ports, so they run in parallel.
# They get millrace-server, which starts faster. A test that uses another program of the build
# without an argument for it, such as millrace for a window, names it after NEEDS.

# packaging/python.sh makes this environment. It need not exist until the tests run.
set(MILLRACE_TEST_PYTHON "${PROJECT_SOURCE_DIR}/build/python/bin/python"
    CACHE FILEPATH "The Python that runs the tests")

# Adds a test that runs a script below tests/. Remaining arguments are passed to the script.
function(add_script_test name label script)
    millrace_add_test(${name} LABEL ${label}
        COMMAND "${MILLRACE_TEST_PYTHON}" "${PROJECT_SOURCE_DIR}/tests/${script}"
            --millrace $<TARGET_FILE:millrace-server> ${ARGN})
endfunction()

# Like add_script_test(), with the workspaces on PostgreSQL.
function(add_postgres_test name label script)
    add_script_test(${name}_on_postgres ${label} tools/on_postgres.py
        "${PROJECT_SOURCE_DIR}/tests/${script}" ${ARGN})
    set_tests_properties(${name}_on_postgres PROPERTIES SKIP_RETURN_CODE 77)
endfunction()

# For the path files/file_names, adds the test file_names with the label e2e/files.
function(add_e2e_test path)
    cmake_path(GET path FILENAME name)
    cmake_path(GET path PARENT_PATH feature)
    add_script_test(${name} e2e/${feature} e2e/${path}.py ${ARGN})
endfunction()

function(add_interop_test name)
    add_script_test(interop_${name} interop interop/${name}.py ${ARGN})
endfunction()

file(GLOB case_files CONFIGURE_DEPENDS RELATIVE "${CMAKE_CURRENT_LIST_DIR}/cases"
    "${CMAKE_CURRENT_LIST_DIR}/cases/*/case.json")
foreach(case_file IN LISTS case_files)
    cmake_path(GET case_file PARENT_PATH case)
    add_script_test(cases_${case} cases tools/run_cases.py --only ${case} --exact)
endforeach()

# Together, these seeds have every source, transport, storage mode, answer and fault, and PostgreSQL.
millrace_add_test(accounting LABEL e2e
    COMMAND "${MILLRACE_TEST_PYTHON}" -m tests.accounting --millrace $<TARGET_FILE:millrace-server>
        --shim $<TARGET_FILE:disk_shim> --jobs 2
        --seeds 11,13,15,22-24,27,28,31 --nightly-seeds 1-32)
millrace_add_test(accounting_of_repairs LABEL e2e
    COMMAND "${MILLRACE_TEST_PYTHON}" -m tests.accounting --millrace $<TARGET_FILE:millrace-server>
        --shim $<TARGET_FILE:disk_shim> --repairs --seeds 2,7 --nightly-seeds 1-12)
millrace_add_test(accounting_of_queues LABEL e2e
    COMMAND "${MILLRACE_TEST_PYTHON}" -m tests.accounting --millrace $<TARGET_FILE:millrace-server>
        --shim $<TARGET_FILE:disk_shim> --queues --seeds 1,12 --nightly-seeds 1-24)
set_tests_properties(accounting accounting_of_repairs accounting_of_queues
    PROPERTIES WORKING_DIRECTORY "${PROJECT_SOURCE_DIR}")
add_script_test(case_runner cases e2e/testing/test_run_cases.py)
add_script_test(generated_steps e2e tools/generated_steps
    --ignore-notes --replay "${PROJECT_SOURCE_DIR}/tests/tools/generated_steps/ordinary.jsonl")
add_script_test(generated_step_kinds e2e tools/generated_steps --kinds)
add_script_test(script_table e2e tools/script_table)
add_script_test(mutate_channels e2e tools/mutate_channels.py --channels 2 --edits 14 --harmless 4)
add_script_test(kill_under_load e2e tools/kill_under_load.py --runs 1 --nightly-runs 2)

add_e2e_test(as4/as4_command)
add_e2e_test(channels/connector_settings)
add_e2e_test(channels/disabled_channels)
add_e2e_test(channels/ignored_settings)
add_e2e_test(channels/oie_files)
add_e2e_test(channels/one_validation)
add_e2e_test(channels/site_report)
add_e2e_test(channels/setting_problems)
add_e2e_test(channels/validation)
add_e2e_test(channels/isolated_workspace)
add_e2e_test(commands/commands_in_a_clone)
add_e2e_test(commands/default_workspace NEEDS millrace)
add_e2e_test(commands/first_minute NEEDS millrace)
add_e2e_test(commands/guides)
add_e2e_test(commands/recipes)
add_e2e_test(commands/snippets)
add_e2e_test(commands/setup_scripts)
add_e2e_test(commands/mistakes)
add_e2e_test(commands/terminal_output)
add_e2e_test(commands/version)
add_e2e_test(damage/inputs)
add_e2e_test(damage/own_output)
add_e2e_test(damage/pipeline)
add_e2e_test(damage/values)
add_e2e_test(databases/sqlite)
add_e2e_test(delivery/destination_faults)
add_e2e_test(delivery/duplicate_warnings)
add_e2e_test(delivery/new_connectors)
add_e2e_test(delivery/outgoing_settings)
add_e2e_test(queues/queued_credentials)
add_e2e_test(delivery/send_results)
add_e2e_test(delivery/stored_warnings)
add_e2e_test(delivery/template_failures)
add_e2e_test(files/file_gateways)
add_e2e_test(files/file_names)
add_e2e_test(files/file_warnings)
add_e2e_test(files/kill_file_reader --runs 1)
add_e2e_test(files/read_only_folders)
add_e2e_test(files/stalled_file_servers)
add_e2e_test(files/whole_local_files NEEDS millrace-render)
add_e2e_test(files/windows_paths)
add_e2e_test(git/file_references)
add_e2e_test(git/git_histories)
add_e2e_test(git/git_workflow)
add_e2e_test(git/plain_files)
add_e2e_test(oie/oie_pull)
add_e2e_test(oie/oie_push)
add_e2e_test(oie/bridgelink)
add_e2e_test(operations/attach NEEDS millrace)
add_e2e_test(operations/broker_restart)
add_e2e_test(operations/halting)
add_e2e_test(operations/held_work)
add_e2e_test(operations/lifecycle --restarts 3 NEEDS millrace)
add_e2e_test(operations/operations)
add_e2e_test(operations/signals)
add_e2e_test(operations/time_zone)
add_e2e_test(operations/undelivered)
add_e2e_test(queues/blocked_queues)
add_e2e_test(queues/ended_failures)
add_e2e_test(queues/journaled_queues)
add_e2e_test(queues/large_backlog --fill-store $<TARGET_FILE:fill_store>)
add_e2e_test(recovery/durability --shim $<TARGET_FILE:disk_shim>)
add_e2e_test(recovery/failover --failovers 2)
add_e2e_test(recovery/interrupted_writes)
add_e2e_test(recovery/queue_order --keys 40 --messages 20)
add_e2e_test(repairs/connector_errors)
add_e2e_test(repairs/corrections)
add_e2e_test(repairs/earlier_runs)
add_e2e_test(repairs/error_causes)
add_e2e_test(repairs/incidents)
add_e2e_test(repairs/newer_messages)
add_e2e_test(repairs/refused_repairs --shim $<TARGET_FILE:later_shim>)
add_e2e_test(repairs/repair_rules)
add_e2e_test(repairs/repairs)
add_e2e_test(repairs/repairs_in_place)
add_e2e_test(repairs/stored_jobs)
add_e2e_test(repairs/two_ways)
add_e2e_test(scripts/built_in_changes)
add_e2e_test(scripts/generated_scripts --scripts 6)
add_e2e_test(scripts/environment_variables)
add_e2e_test(scripts/java_resources)
add_e2e_test(scripts/jdbc_drivers)
add_e2e_test(scripts/lookup_tables)
add_e2e_test(scripts/script_safety)
add_e2e_test(scripts/script_warnings)
add_script_test(diagnostic_codes rules rules/diagnostic_codes.py)
add_script_test(earlier_versions rules rules/earlier_versions.py)
add_e2e_test(damage/text)
add_e2e_test(warnings/message_codes)
add_e2e_test(warnings/named_items)
add_e2e_test(warnings/oie_notes)
add_e2e_test(warnings/script_mistakes)
add_e2e_test(scripts/stylesheets)
add_e2e_test(search/conditions)
add_e2e_test(search/field_names)
add_e2e_test(search/field_stages)
add_e2e_test(search/grammar)
add_e2e_test(search/matching)
add_e2e_test(search/message_lists)
add_e2e_test(search/one_receiver)
add_e2e_test(search/patients_at_receivers)
add_e2e_test(search/patients)
add_e2e_test(search/people)
add_e2e_test(search/search_gaps)
add_e2e_test(search/word_lists)
add_e2e_test(security/bystander)
add_e2e_test(security/hostile_workspace)
add_e2e_test(security/key_rotation --shim $<TARGET_FILE:kill_shim>)
add_e2e_test(security/marked_values)
add_e2e_test(security/peer_tokens)
add_e2e_test(security/privacy)
add_e2e_test(security/choices)
add_e2e_test(security/isolation)
add_e2e_test(security/untrusted_imports)
add_e2e_test(sources/bad_input)
add_e2e_test(sources/batches)
add_e2e_test(sources/connections)
add_e2e_test(sources/input_limits)
add_e2e_test(sources/size_limit)
add_e2e_test(storage/archives)
add_e2e_test(storage/kept_data)
add_e2e_test(storage/query_plans --shim $<TARGET_FILE:sql_log_shim>)
add_e2e_test(storage/shared_content)
add_e2e_test(storage/stored_data --flips 100)
add_e2e_test(storage/database_encoding)
add_e2e_test(storage/old_workspaces)
add_e2e_test(storage/upgrade)
add_e2e_test(testing/changed_output)
add_e2e_test(testing/generated_code)
add_e2e_test(testing/global_objects)
add_e2e_test(testing/offline_lookup)
add_e2e_test(testing/recordings --shim $<TARGET_FILE:later_shim>)
add_e2e_test(testing/reviewed_edits)
add_e2e_test(testing/sample_isolation)
add_e2e_test(testing/simulation)
add_e2e_test(testing/variations)
add_e2e_test(warnings/problem_codes)
add_e2e_test(warnings/problem_noise)
add_e2e_test(warnings/resolving_warnings)
# The AS4 example takes the first free port, which another test could take at the same moment.
set_tests_properties(query_plans PROPERTIES RUN_SERIAL ON)
# The examples choose the first free port from a fixed one on, so two engines could choose the same.
set_tests_properties(first_minute guides terminal_output PROPERTIES RESOURCE_LOCK ports_of_examples)
set_tests_properties(failover isolation read_only_folders setup_scripts PROPERTIES SKIP_RETURN_CODE 77)

add_script_test(postgres_faults e2e tools/postgres_faults.py --only admin_
    --cells pg_dump:remove_all,table_lock:new_column)
set_tests_properties(postgres_faults PROPERTIES SKIP_RETURN_CODE 77)
add_postgres_test(cases cases tools/run_cases.py --only storage)
add_postgres_test(durability e2e/recovery e2e/recovery/durability.py --suite postgres)
# CI runs all checks of these on SQLite, and here those that depend most on the database.
add_postgres_test(blocked_queues e2e/queues e2e/queues/blocked_queues.py --sample
    a_message_that_is_taken_out_is_an_ordinary_failure
    a_copy_passes_its_place_on)
add_postgres_test(ended_failures e2e/queues e2e/queues/ended_failures.py --sample
    a_recovered_queue_keeps_its_last_failure_across_a_restart)
add_postgres_test(incidents e2e/repairs e2e/repairs/incidents.py --sample
    simultaneous_repairs_send_once
    a_user_resolves_a_failure_with_a_note
    all_channels_are_searched_and_their_errors_grouped)
add_postgres_test(repairs e2e/repairs e2e/repairs/repairs.py --sample
    a_routed_failure_is_repaired_where_it_happened
    a_send_that_a_kill_interrupted_may_have_arrived
    a_repair_warns_of_newer_messages_for_the_same_patient)
add_postgres_test(repairs_in_place e2e/repairs e2e/repairs/repairs_in_place.py --sample
    a_repaired_message_joins_the_end_of_its_queue
    routing_again_closes_the_failures_below_the_earlier_run
    the_earlier_tries_of_a_sender_are_held_back)
add_postgres_test(stored_jobs e2e/repairs e2e/repairs/stored_jobs.py --sample
    a_killed_resend_is_reported_and_resumed
    results_follow_the_queue)
add_postgres_test(resolving_warnings e2e/warnings e2e/warnings/resolving_warnings.py --sample
    resolving_warnings_leaves_failures_open a_warning_of_the_source_needs_all_destinations)
add_postgres_test(validation e2e/channels e2e/channels/validation.py --only the_embedded_broker_needs)
add_postgres_test(word_lists e2e/search e2e/search/word_lists.py --first 3 --searches 8)
add_postgres_test(grammar e2e/search e2e/search/grammar.py --only its_tree --first 30 --searches 12)
add_postgres_test(one_receiver e2e/search e2e/search/one_receiver.py --only not_reached)
add_postgres_test(kept_data e2e/storage e2e/storage/kept_data.py)
add_postgres_test(key_rotation e2e/security e2e/security/key_rotation.py --shim $<TARGET_FILE:kill_shim>)
add_postgres_test(shared_content e2e/storage e2e/storage/shared_content.py --sample in_production)
add_postgres_test(lifecycle e2e/operations e2e/operations/lifecycle.py --only halt_cancels_a_query)

add_interop_test(broken_links --points 2 --without mariadb smb)
add_interop_test(broker_command)
add_interop_test(broker_proton NEEDS broker_host)
add_interop_test(curl)
add_interop_test(dicom_store)
add_interop_test(document)
add_interop_test(ftp)
add_interop_test(jms_peer)
add_interop_test(mail)
add_interop_test(oauth)
add_interop_test(postgresql --rows 100)
add_interop_test(proxies)
add_interop_test(publish_command)
add_interop_test(sftp)
add_interop_test(tcp_tls)
add_interop_test(tls_manager)
add_interop_test(field_statistics)
add_interop_test(test_peer)
add_interop_test(web_service)
add_interop_test(webdav)
