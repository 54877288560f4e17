# SPDX-License-Identifier: GPL-3.0-or-later
# The programs. millrace-server has the commands; millrace has the commands and the UI.

millrace_use_precompiled_header(engine)
millrace_add_module(millrace_commands AUTOMOC COLD
    DEPENDS
        millrace_authoring
        millrace_rpc
        millrace_services
        millrace_settings
        millrace_matching
    PRIVATE_DEPENDS
        millrace_metrics
        millrace_site
        CLI11::CLI11
    SOURCES
        cli/broker_json.cpp
        cli/command_line.cpp
        cli/commands/about.cpp
        cli/commands/action_table.cpp
        cli/commands/as4.cpp
        cli/commands/broker.cpp
        cli/commands/certificates.cpp
        cli/commands/channel_control.cpp
        cli/commands/channels.cpp
        cli/commands/connector_action.cpp
        cli/commands/endpoints.cpp
        cli/commands/engine_access.cpp
        cli/commands/events.cpp
        cli/commands/examples.cpp
        cli/commands/failover.cpp
        cli/commands/fhir.cpp
        cli/commands/folder_workspace.cpp
        cli/commands/history.cpp
        cli/commands/import.cpp
        cli/commands/java.cpp
        cli/commands/lookup.cpp
        cli/commands/message_jobs.cpp
        cli/commands/message_queries.cpp
        cli/commands/message_reports.cpp
        cli/commands/names.cpp
        cli/commands/oie.cpp
        cli/commands/preview.cpp
        cli/commands/preview_cases.cpp
        cli/commands/preview_options.cpp
        cli/commands/pruner.cpp
        cli/commands/publish.cpp
        cli/commands/relay.cpp
        cli/commands/report.cpp
        cli/commands/serve.cpp
        cli/commands/storage.cpp
        cli/commands/test_peer.cpp
        cli/commands/test_updates.cpp
        cli/commands/testing.cpp
        cli/commands/warnings.cpp
        cli/commands/workspace.cpp
        cli/commands/workspace_check.cpp
        cli/control_socket.cpp
        cli/message_json.cpp
        cli/message_selection.cpp
        cli/monitor_json.cpp
        cli/output/console.cpp
        cli/output/error_advice.cpp
        cli/output/listing.cpp
        cli/output/problem_places.cpp
        cli/output/progress_line.cpp
        cli/output/record_text.cpp
        cli/output/reprocess_plan_output.cpp
        cli/output/table_layouts.cpp
        cli/output/terminal.cpp
        cli/output/test_report.cpp
        cli/output/text_table.cpp
        cli/program.cpp
        cli/ssh_dialer.cpp
        cli/workspace_folder.cpp
        server/control_server.cpp
        server/engine_process.cpp
        server/service_notifier.cpp
)
# Every command waits while CLI11 declares all options, which is slow without optimization.
if(MILLRACE_COLD_OPTIMIZATION STREQUAL "-O0")
    set_source_files_properties(cli/command_line.cpp PROPERTIES
        COMPILE_OPTIONS -O1 SKIP_PRECOMPILE_HEADERS ON SKIP_UNITY_BUILD_INCLUSION ON)
endif()

# Every build looks up the commit. A new one recompiles only version.cpp.
set(generated "${PROJECT_BINARY_DIR}/generated")
add_custom_target(millrace_write_version
    COMMAND "${CMAKE_COMMAND}" "-Dsource=${PROJECT_SOURCE_DIR}" "-Doutput=${generated}"
        "-Dversion=${PROJECT_VERSION}" "-Dprerelease=${MILLRACE_PRERELEASE}"
        -P "${PROJECT_SOURCE_DIR}/packaging/cmake/write_version.cmake"
    BYPRODUCTS "${generated}/version.cpp" "${generated}/package_version"
    COMMENT "Looking up the commit"
    VERBATIM)
add_library(millrace_version OBJECT "${generated}/version.cpp")
add_dependencies(millrace_version millrace_write_version)

add_executable(millrace-server server/server_main.cpp)
target_link_libraries(millrace-server PRIVATE millrace_commands millrace_version)
millrace_compile_as(COLD millrace-server)
millrace_link_optimized_code_first(millrace-server)

millrace_use_precompiled_header(ui)
millrace_add_module(millrace_app AUTOMOC COLD
    DEPENDS
        millrace_commands
        millrace_ui_shell
    PRIVATE_DEPENDS
        Qt6Keychain::Qt6Keychain
    SOURCES
        desktop/application.cpp
        desktop/desktop_keyring.cpp
)

add_executable(millrace desktop/main.cpp)
target_link_libraries(millrace PRIVATE millrace_app millrace_version)
millrace_compile_as(COLD millrace)
millrace_link_optimized_code_first(millrace)

add_subdirectory(render)
