# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_module_tests(rules_tests
    DEPENDS
        millrace_connectors
    SOURCES
        include_rules.cpp
        type_rules.cpp
)
# These tests consist mostly of ASCII literals. The precompiled header was built with the macro.
target_compile_options(rules_tests PRIVATE -UQT_NO_CAST_FROM_ASCII)
set_target_properties(rules_tests PROPERTIES DISABLE_PRECOMPILE_HEADERS ON)

# Only optimized builds have fortified calls.
if(CMAKE_BUILD_TYPE MATCHES "Rel")
    millrace_add_test(hardening LABEL rules
        COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/hardening.py" $<TARGET_FILE:millrace>
            $<TARGET_FILE:millrace-server> $<TARGET_FILE:millrace-render>
            $<TARGET_FILE:millrace_datatype> "${QUICKJS_LIBRARY}")
endif()
