# SPDX-License-Identifier: GPL-3.0-or-later

# millrace_add_module(<target> [AUTOMOC] [UNITY_PER_FOLDER]
#                     [DEPENDS <library>...] [PRIVATE_DEPENDS <library>...] SOURCES <file>...)
#
# Adds a module as a static library. A unity build compiles it as one translation unit, or as one
# per folder with UNITY_PER_FOLDER, so names in anonymous namespaces must be unique within that unit.
function(millrace_add_module target)
    cmake_parse_arguments(ARG "AUTOMOC;UNITY_PER_FOLDER" "" "DEPENDS;PRIVATE_DEPENDS;SOURCES" ${ARGN})
    add_library(${target} STATIC ${ARG_SOURCES})
    target_link_libraries(${target} PUBLIC ${ARG_DEPENDS} PRIVATE ${ARG_PRIVATE_DEPENDS})
    set_target_properties(${target} PROPERTIES
        AUTOMOC ${ARG_AUTOMOC} AUTOMOC_EXECUTABLE "${MILLRACE_FAST_MOC}" UNITY_BUILD_BATCH_SIZE 0)
    if(ARG_UNITY_PER_FOLDER)
        set_target_properties(${target} PROPERTIES UNITY_BUILD_MODE GROUP)
        foreach(source IN LISTS ARG_SOURCES)
            get_filename_component(folder "${target}/${source}" DIRECTORY)
            string(MAKE_C_IDENTIFIER "${folder}" group)
            set_source_files_properties(${source} PROPERTIES UNITY_GROUP ${group})
        endforeach()
    endif()
    millrace_precompile(${target})
endfunction()
