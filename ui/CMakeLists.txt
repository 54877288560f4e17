# SPDX-License-Identifier: GPL-3.0-or-later
# The UI's modules, lowest layer first. ARCHITECTURE.md describes them.

# packaging/translations.sh updates the .ts files from the sources.
add_library(millrace_resources STATIC ../resources/millrace.qrc)
set_target_properties(millrace_resources PROPERTIES AUTORCC ON UNITY_BUILD OFF)
target_link_libraries(millrace_resources PRIVATE Qt6::Core millrace_channel_files)
qt_add_lrelease(millrace_resources
    TS_FILES ../translations/millrace_de.ts ../translations/millrace_en.ts
    QM_FILES_OUTPUT_VARIABLE compiled_translations)
qt_add_resources(millrace_resources translations
    PREFIX /translations BASE "${CMAKE_CURRENT_BINARY_DIR}" FILES ${compiled_translations})
# The Help page shows the documentation.
file(GLOB_RECURSE documents CONFIGURE_DEPENDS
    "${PROJECT_SOURCE_DIR}/docs/*.md" "${PROJECT_SOURCE_DIR}/docs/images/*.png")
qt_add_resources(millrace_resources documentation
    PREFIX /docs BASE "${PROJECT_SOURCE_DIR}/docs" FILES ${documents})

millrace_use_precompiled_header(ui DEPENDS Qt6::Widgets HEADERS ${MILLRACE_WIDGET_HEADERS})

add_subdirectory(common/theme)
add_subdirectory(common/widgets)
add_subdirectory(common/hl7)
add_subdirectory(common/core)
add_subdirectory(shell/help)
add_subdirectory(common/document)
add_subdirectory(common/diff)
add_subdirectory(common/channel_commands)
add_subdirectory(common/code_editor)
add_subdirectory(common/forms)
add_subdirectory(editor/problems)
add_subdirectory(common/message_filter)
add_subdirectory(common/viewer)
add_subdirectory(messages)
add_subdirectory(editor/review/effects)
add_subdirectory(editor/preview)
add_subdirectory(editor/send)
add_subdirectory(editor/shared_code)
add_subdirectory(editor/steps)
add_subdirectory(workspace/lookup)
add_subdirectory(editor/channel)
add_subdirectory(monitor/map)
add_subdirectory(monitor/dashboard)
add_subdirectory(workspace/settings)
add_subdirectory(monitor/alerts)
add_subdirectory(monitor/panels)
add_subdirectory(editor/test_peer)
add_subdirectory(common/tabbed_page)
add_subdirectory(messaging/prerequisites)
add_subdirectory(messaging/broker)
add_subdirectory(messaging/as4)
add_subdirectory(workspace/servers)
add_subdirectory(workspace/endpoints)
add_subdirectory(editor/revisions)
add_subdirectory(editor/replace)
add_subdirectory(shell/start)
add_subdirectory(editor/tests)
add_subdirectory(editor/review)
add_subdirectory(shell)

# The modules that share a translation unit, as in engine/CMakeLists.txt.
millrace_group_modules(ui_basics ui_theme ui_widgets ui_core ui_help ui_document ui_diff
    ui_channel_commands ui_code_editor ui_forms ui_problems)
millrace_group_modules(ui_content ui_hl7 ui_viewer_content)
millrace_group_modules(ui_messages ui_message_filter ui_viewer ui_messages)
millrace_group_modules(ui_editors ui_effects ui_preview ui_send ui_shared_code ui_steps
    ui_channel)
millrace_group_modules(ui_pages ui_lookup ui_dashboard ui_settings ui_alerts ui_panels ui_test_peer
    ui_tabbed_page ui_prerequisites ui_broker ui_as4 ui_servers ui_endpoints)
millrace_group_modules(ui_window ui_revisions ui_replace ui_start ui_tests_page ui_review
    ui_shell)
