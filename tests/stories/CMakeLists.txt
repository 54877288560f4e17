# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_module_tests(stories_tests
    DEPENDS
        millrace_attachable
        millrace_ui_shell
        millrace_services
        Qt6::Network
    SOURCES
        monkey.cpp
        simulated_user.cpp
)
set_tests_properties(
    tst_build_a_channel
    tst_contact_sheet
    tst_crash_recovery
    tst_find_a_failure
    tst_first_channel
    tst_fix_in_preview
    tst_forty_edits
    tst_test_a_channel
    tst_live_preview
    tst_operate
    PROPERTIES TIMEOUT 300)
set_tests_properties(
    tst_monkey
    PROPERTIES TIMEOUT 600)
target_compile_definitions(stories_tests PRIVATE MILLRACE_MLLP_LOAD="$<TARGET_FILE:mllp_load>")
add_dependencies(stories_tests mllp_load)
millrace_add_attached_tests(stories_tests tst_first_channel)
