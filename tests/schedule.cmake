# SPDX-License-Identifier: GPL-3.0-or-later
# Lists of test names that millrace_add_test() reads. An unknown name fails the configuration.

# The label `short` is what packaging/test.sh runs by default. It has the tests with these labels,
# without the slow ones and with the extra ones, so a new test of a module is part of it.
# None of them may need a package of full_suite_packages in packaging/packages.sh, or one from PyPI.
set(MILLRACE_SHORT_LABELS "^(engine/|ui|app|rules|cases)")

set(MILLRACE_SHORT_EXTRA_TESTS
    tst_crash_recovery kill_under_load # Crashes of the window and of a busy engine
    tst_build_a_channel # The editor
    tst_find_a_failure # The Message Browser
    tst_watch_messaging # The publisher, the broker and AS4
    first_minute # README and the examples
    # Modules that have no folder of tests
    operations tst_operate tst_revert_and_search tst_test_a_channel tst_work_with_a_server)

# Each takes about four CPU seconds or more, mostly waits, or needs a server.
set(MILLRACE_SLOW_TESTS
    # Engine
    tst_abandoned_scripts tst_as4_faults tst_as4_push tst_channel_check tst_concurrent_saves
    tst_conformance tst_crashes tst_data_type_properties tst_destination_queue tst_disk_trouble
    tst_everyday_scripts tst_generated_mappings tst_hostile_scripts tst_java_needs tst_java_regex
    tst_jvm tst_kafka_joining tst_kafka_lanes tst_kafka_listener tst_kafka_offsets tst_kafka_outages
    tst_kafka_sender
    tst_mapping_table tst_message_jobs tst_mirth_sync tst_operations tst_paging tst_postgres
    tst_power_loss tst_power_loss_engine tst_recorded_calls tst_script_places tst_shared_objects
    tst_search_aids tst_workspace_parts
    # UI
    tst_channel_editor tst_destinations_page tst_editing_commands tst_empty_settings
    tst_frame_commands tst_frame_focus tst_generated_conditions
    tst_frame_look tst_generated_filters tst_german tst_main_window tst_message_actions
    tst_message_workflows tst_messages_page tst_search_field
    tst_one_receiver tst_pane_contents tst_pdf_view tst_steps_page tst_cases_pane
    tst_workbench tst_commands_follow_the_selection
    tst_edits_meet_changes tst_every_connector tst_first_day
    # The golden cases once more
    case_runner cases_on_postgres)

# These start first, so that the run does not end with one of them alone.
set(MILLRACE_LONG_TESTS
    accounting as4_command attach bad_input bystander cases_prepost_metadata cases_resp_d2
    cases_resp_dest_completed
    tst_empty_settings destination_faults send_results durability durability_on_postgres failover
    interop_broker_proton interop_document interop_ftp interop_postgresql interop_sftp
    interop_tcp_tls interop_webdav key_rotation key_rotation_on_postgres large_backlog lifecycle
    queue_order stalled_file_servers stored_data tst_conformance tst_disk_trouble
    tst_generated_filters
    tst_message_store tst_monkey tst_random_walk tst_search_index tst_crashes tst_shared_objects
    tst_hostile_scripts format lint halting tst_every_page_fits tst_map_in_a_table tst_thirty_hours
    tst_try_all_samples)
