# SPDX-License-Identifier: GPL-3.0-or-later
# The program: the command line, and the composition root of the engine and the UI.

add_compile_options(${MILLRACE_UI_OPTIMIZATION})
millrace_use_precompiled_header(ui)

millrace_add_module(millrace_app AUTOMOC
    DEPENDS
        millrace_authoring
        millrace_services
        millrace_ui_shell
        Qt6::Network
    PRIVATE_DEPENDS
        CLI11::CLI11
        Qt6::Concurrent
        Qt6Keychain::Qt6Keychain
    SOURCES
        action_request.cpp
        action_table.cpp
        application.cpp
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
        commands/folder_workspace.cpp
        commands/history.cpp
        commands/import.cpp
        commands/java.cpp
        commands/message_jobs.cpp
        commands/open_workspace.cpp
        commands/preview.cpp
        commands/preview_options.cpp
        commands/pruner.cpp
        commands/publish.cpp
        commands/serve.cpp
        commands/storage.cpp
        commands/test_peer.cpp
        commands/test_report.cpp
        commands/testing.cpp
        commands/workspace.cpp
        control_protocol.cpp
        control_request.cpp
        control_server.cpp
        desktop_keyring.cpp
        engine_process.cpp
        history_requests.cpp
        index_requests.cpp
        message_selection.cpp
        monitor_json.cpp
        publisher_requests.cpp
        workspace_actions.cpp
)

add_executable(millrace main.cpp)
target_link_libraries(millrace PRIVATE millrace_app)
millrace_precompile(millrace)

add_subdirectory(render)
