# SPDX-License-Identifier: GPL-3.0-or-later
# Lists of test names that millrace_add_test() reads. An unknown name fails the configuration.

# The label `quick`: a few tests of most modules, for about two minutes on two cores.
set(MILLRACE_QUICK_TESTS
    # Engine
    tst_alert_queue tst_amqp_client tst_as4_configuration tst_as4_connectors tst_as4_push
    tst_as4_transport tst_attach tst_channel_config tst_channel_connectors tst_channel_reader
    tst_charset tst_concurrency tst_content_codec tst_data_types tst_selector tst_document_types
    tst_e4x_reading tst_ebms_package tst_engine tst_er7 tst_event_bus tst_field_comparison
    tst_file_writer tst_history tst_http_server tst_journal tst_line_diff tst_message_path
    tst_message_search tst_plain_files tst_preview tst_registry tst_script_database tst_script_host
    tst_spool tst_stored_messages tst_tcp_listener tst_test_peer tst_velocity_template
    tst_write_batch tst_writer_pool tst_xml_syntax
    # UI
    tst_as4_page tst_broker_page tst_channel_document tst_channel_editor_summary tst_dashboard
    tst_deploying tst_first_channel tst_workspace_pane tst_help tst_hl7_names tst_message_table
    tst_preview_session tst_problems tst_property_form tst_script_editor_text tst_scripts
    tst_settings_pages tst_step_edits tst_theme tst_translations
    # The program and the rules
    cases_adt_mllp_basic cases_db_writer_sql cases_document_writer cases_http_listener_request
    cases_smtp_sender cases_ws_sender index_command operations
    tst_citations tst_command_line tst_connector_names tst_includes tst_privacy_rules
    tst_root_documents)

# These start first, so that the run does not end with one of them alone.
set(MILLRACE_LONG_TESTS
    accounting as4_command attach bad_input bystander cases_prepost_metadata cases_resp_d2
    cases_resp_dest_completed
    destination_faults send_results durability durability_on_postgres failover
    interop_broker_proton interop_document interop_ftp interop_postgresql interop_sftp
    interop_tcp_tls interop_webdav key_rotation key_rotation_on_postgres large_backlog lifecycle
    queue_order stalled_file_servers stored_data tst_conformance tst_disk_trouble
    tst_generated_filters
    tst_message_store tst_monkey tst_random_walk tst_search_index tst_crashes tst_shared_objects
    tst_hostile_scripts format halting tst_every_page_fits)
