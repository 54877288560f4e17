# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_module(millrace_story_inspector COLD
    DEPENDS
        millrace_layout_flaws
    SOURCES
        story_inspector.cpp
)
target_link_options(millrace_story_inspector INTERFACE
    "LINKER:--wrap=_ZNK12QFontMetrics10elidedTextERK7QStringN2Qt13TextElideModeEii")

millrace_add_module_tests(stories_tests
    DEPENDS
        millrace_attachable
        millrace_layout_flaws
        millrace_story_inspector
        millrace_ui_shell
        millrace_services
        PkgConfig::rdkafka
        Qt6::Network
        Qt6::Sql
    SOURCES
        monkey.cpp
        simulated_user.cpp
)
# QDateTime::currentMSecsSinceEpoch(); see tst_thirty_hours.cpp.
target_link_options(stories_tests PRIVATE "LINKER:--wrap=_ZN9QDateTime22currentMSecsSinceEpochEv")
add_dependencies(stories_tests mllp_load)
millrace_add_attached_tests(stories_tests tst_first_channel)
millrace_add_test(attached_tst_thirty_hours LABEL rpc
    COMMAND stories_tests tst_thirty_hours "night:SQLite 1")
set_property(TEST attached_tst_thirty_hours APPEND PROPERTY ENVIRONMENT MILLRACE_TEST_ATTACH=socket)
