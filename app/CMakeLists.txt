# SPDX-License-Identifier: GPL-3.0-or-later
# The programs. millrace-server has the commands; millrace has the commands and the UI.

add_compile_options(${MILLRACE_UI_OPTIMIZATION})

millrace_add_module(millrace_commands AUTOMOC UNITY_PER_FOLDER
    DEPENDS
        millrace_authoring
        millrace_rpc
        millrace_services
    PRIVATE_DEPENDS
        millrace_metrics
        CLI11::CLI11
        Qt6::Concurrent
    SOURCES
        action_request.cpp
        action_table.cpp
        as4_requests.cpp
        broker_json.cpp
        broker_requests.cpp
        command_line.cpp
        commands/about.cpp
        commands/actions.cpp
        commands/certificates.cpp
        commands/channel_control.cpp
        commands/connector_action.cpp
        commands/console.cpp
        commands/events.cpp
        commands/failover.cpp
        commands/folder_workspace.cpp
        commands/history.cpp
        commands/import.cpp
        commands/java.cpp
        commands/listing.cpp
        commands/message_jobs.cpp
        commands/open_workspace.cpp
        commands/preview.cpp
        commands/preview_options.cpp
        commands/progress_line.cpp
        commands/pruner.cpp
        commands/publish.cpp
        commands/relay.cpp
        commands/serve.cpp
        commands/storage.cpp
        commands/table_layouts.cpp
        commands/terminal.cpp
        commands/test_peer.cpp
        commands/test_report.cpp
        commands/testing.cpp
        commands/text_table.cpp
        commands/workspace.cpp
        control_protocol.cpp
        control_request.cpp
        control_server.cpp
        engine_process.cpp
        history_requests.cpp
        index_requests.cpp
        message_selection.cpp
        monitor_json.cpp
        program.cpp
        publisher_requests.cpp
        service_notifier.cpp
        ssh_dialer.cpp
        workspace_actions.cpp
)
target_compile_definitions(millrace_commands PRIVATE MILLRACE_VERSION="${PROJECT_VERSION}")

add_executable(millrace-server server_main.cpp)
target_link_libraries(millrace-server PRIVATE millrace_commands)

millrace_use_precompiled_header(ui)
millrace_add_module(millrace_app AUTOMOC
    DEPENDS
        millrace_commands
        millrace_ui_shell
    PRIVATE_DEPENDS
        Qt6Keychain::Qt6Keychain
    SOURCES
        application.cpp
        desktop_keyring.cpp
)

add_executable(millrace main.cpp)
target_link_libraries(millrace PRIVATE millrace_app)

add_subdirectory(render)
