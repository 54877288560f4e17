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

# packaging/run.sh compiles larger translation units than this build does. Writes them out, so that a
# test finds the file-local names that would clash there.
if(CMAKE_UNITY_BUILD AND NOT MILLRACE_LARGE_UNITS)
    get_property(modules GLOBAL PROPERTY MILLRACE_DIVIDED_MODULES)
    set(units)
    foreach(module IN LISTS modules ITEMS millrace_connectors)
        get_property(parts TARGET ${module} PROPERTY MILLRACE_PARTS)
        set(text "// ${module};${parts}\n")
        foreach(target IN LISTS module parts)
            millrace_unity_sources(${target} sources)
            foreach(source IN LISTS sources)
                string(APPEND text "#include \"${source}\"\n")
            endforeach()
        endforeach()
        file(CONFIGURE OUTPUT ${module}.cpp CONTENT "${text}")
        list(APPEND units "${CMAKE_CURRENT_BINARY_DIR}/${module}.cpp")
    endforeach()
    millrace_add_test(large_units LABEL rules
        COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/large_units.py" "${PROJECT_BINARY_DIR}" ${units}
        NEEDS ${modules} millrace_connectors)
endif()
