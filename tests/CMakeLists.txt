# SPDX-License-Identifier: GPL-3.0-or-later
find_package(Qt6 6.4 REQUIRED COMPONENTS Test)
include(Testing)
# Qt Test defines macros with each target's folders for QFINDTESTDATA. The tests do not use it, and
# targets with different macros cannot share a precompiled header.
set_target_properties(Qt6::Test PROPERTIES INTERFACE_COMPILE_DEFINITIONS QT_TESTLIB_LIB)

set(CMAKE_RUNTIME_OUTPUT_DIRECTORY "${CMAKE_CURRENT_BINARY_DIR}")
add_compile_definitions(
    MILLRACE_SOURCE_DIR="${PROJECT_SOURCE_DIR}"
    MILLRACE_TEST_DATA="${CMAKE_CURRENT_SOURCE_DIR}")

if(MILLRACE_BENCH)
    add_subdirectory(bench)
endif()
if(MILLRACE_FUZZ)
    add_subdirectory(fuzz)
endif()

# Test code runs once, so optimizing it costs more time than it saves.
add_compile_options(-O0)

millrace_use_precompiled_header(tests DEPENDS Qt6::Test HEADERS <QTest> <QSignalSpy>)
add_subdirectory(support)
add_subdirectory(tools)
add_subdirectory(base)
add_subdirectory(text)
add_subdirectory(xml)
add_subdirectory(model)
add_subdirectory(events)
add_subdirectory(channel_xml)
add_subdirectory(datatype)
add_subdirectory(db)
add_subdirectory(template)
add_subdirectory(script)
add_subdirectory(script_database)
add_subdirectory(store)
add_subdirectory(ebms)
add_subdirectory(broker)
add_subdirectory(channel)
add_subdirectory(amqp)
add_subdirectory(connectors)
add_subdirectory(as4_connectors)
add_subdirectory(streaming)
add_subdirectory(journal)
add_subdirectory(search_index)
add_subdirectory(lazy_xml)
add_subdirectory(rpc)
add_subdirectory(services)
add_subdirectory(publisher)
add_subdirectory(as4)
add_subdirectory(testing)
add_subdirectory(engine/authoring)
add_subdirectory(rules)

millrace_use_precompiled_header(ui_tests
    DEPENDS Qt6::Test Qt6::Widgets Qt6::Network
    HEADERS <QTest> <QSignalSpy> ${MILLRACE_WIDGET_HEADERS})
add_subdirectory(app)
add_subdirectory(ui)
add_subdirectory(ui_broker)
add_subdirectory(ui_as4)
add_subdirectory(ui_attach)
add_subdirectory(stories)

millrace_add_test(format TIMEOUT 600 COMMAND "${PROJECT_SOURCE_DIR}/packaging/format.sh" --check)
millrace_add_test(translations COMMAND "${PROJECT_SOURCE_DIR}/packaging/translations.sh" --check)

include(end_to_end.cmake)
