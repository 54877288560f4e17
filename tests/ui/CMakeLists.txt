# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_module_tests(ui_tests
    DEPENDS
        millrace_ui_shell
        millrace_services
        Qt6::Network
)
set_tests_properties(
    tst_channel_editor
    tst_channel_editor_summary
    tst_frame_look
    tst_german
    tst_main_window
    tst_workbench
    tst_message_workflows
    PROPERTIES TIMEOUT 300)
