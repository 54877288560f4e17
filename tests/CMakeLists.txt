# SPDX-License-Identifier: GPL-3.0-or-later
find_package(Qt6 6.4 REQUIRED COMPONENTS Test)
include(Testing)
include(schedule.cmake)
# Qt Test defines macros with each target's folders for QFINDTESTDATA. The tests do not use it, and
# targets with different macros cannot share a precompiled header.
set_target_properties(Qt6::Test PROPERTIES INTERFACE_COMPILE_DEFINITIONS QT_TESTLIB_LIB)

set(CMAKE_RUNTIME_OUTPUT_DIRECTORY "${CMAKE_CURRENT_BINARY_DIR}")
# A program looks for this helper in its own folder.
file(CREATE_LINK ../app/millrace-render "${CMAKE_RUNTIME_OUTPUT_DIRECTORY}/millrace-render" SYMBOLIC)

if(MILLRACE_FUZZ)
    add_subdirectory(fuzz)
endif()

millrace_use_precompiled_header(tests DEPENDS Qt6::Test HEADERS <QTest> <QSignalSpy>)
add_subdirectory(support)
add_subdirectory(tools)
add_subdirectory(engine/base)
add_subdirectory(engine/channel_xml)
add_subdirectory(engine/datatype)
add_subdirectory(engine/script)
add_subdirectory(engine/store)
add_subdirectory(engine/broker)
add_subdirectory(engine/channel)
add_subdirectory(engine/connectors)
add_subdirectory(engine/services/rpc)
add_subdirectory(engine/services)
add_subdirectory(engine/publisher)
add_subdirectory(engine/as4)
add_subdirectory(engine/testing)
add_subdirectory(engine/authoring)
add_subdirectory(rules)
add_subdirectory(bench EXCLUDE_FROM_ALL)

millrace_use_precompiled_header(ui_tests
    DEPENDS Qt6::Test Qt6::Widgets Qt6::Network
    HEADERS <QTest> <QSignalSpy> ${MILLRACE_WIDGET_HEADERS})
add_subdirectory(app)
add_subdirectory(ui)
add_subdirectory(stories)

millrace_add_test(format COMMAND "${PROJECT_SOURCE_DIR}/packaging/format.sh" --check)
millrace_add_test(lint COMMAND "${PROJECT_SOURCE_DIR}/packaging/lint.py" --build "${PROJECT_BINARY_DIR}" NEEDS all)
# It needs minutes of CPU time, and shares the cores with other tests.
set_tests_properties(lint PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 3000)
millrace_add_test(translations COMMAND "${PROJECT_SOURCE_DIR}/packaging/translations.sh" --check)

include(end_to_end.cmake)
millrace_check_test_schedule()
millrace_write_test_targets()
