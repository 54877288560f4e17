# SPDX-License-Identifier: GPL-3.0-or-later

# millrace_add_module(<target> [AUTOMOC] [UNITY_PER_FOLDER | UNITY_BATCH_SIZE <count>]
#                     [DEPENDS <library>...] [PRIVATE_DEPENDS <library>...] SOURCES <file>...)
#
# Adds a module as a static library. A unity build compiles it as one translation unit, so names in
# anonymous namespaces must be unique. A large module is divided, so that an edit recompiles less:
# into one unit per folder with UNITY_PER_FOLDER, or into units of UNITY_BATCH_SIZE sources.
function(millrace_add_module target)
    cmake_parse_arguments(ARG "AUTOMOC;UNITY_PER_FOLDER" "UNITY_BATCH_SIZE"
        "DEPENDS;PRIVATE_DEPENDS;SOURCES" ${ARGN})
    add_library(${target} STATIC ${ARG_SOURCES})
    target_link_libraries(${target} PUBLIC ${ARG_DEPENDS} PRIVATE ${ARG_PRIVATE_DEPENDS})
    set_target_properties(${target} PROPERTIES
        AUTOMOC ${ARG_AUTOMOC} AUTOMOC_EXECUTABLE "${MILLRACE_FAST_MOC}" UNITY_BUILD_BATCH_SIZE 0)
    string(REGEX REPLACE "^millrace_" "" name ${target})
    if(name IN_LIST MILLRACE_NO_UNITY)
        set_target_properties(${target} PROPERTIES UNITY_BUILD OFF)
    elseif(ARG_UNITY_BATCH_SIZE)
        set_target_properties(${target} PROPERTIES UNITY_BUILD_BATCH_SIZE ${ARG_UNITY_BATCH_SIZE})
    elseif(ARG_UNITY_PER_FOLDER)
        set_target_properties(${target} PROPERTIES UNITY_BUILD_MODE GROUP)
        foreach(source IN LISTS ARG_SOURCES)
            get_filename_component(folder "${target}/${source}" DIRECTORY)
            string(MAKE_C_IDENTIFIER "${folder}" group)
            set_source_files_properties(${source} PROPERTIES UNITY_GROUP ${group})
        endforeach()
    endif()
    millrace_precompile(${target})
endfunction()
