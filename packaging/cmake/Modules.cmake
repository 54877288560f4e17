# SPDX-License-Identifier: GPL-3.0-or-later

# millrace_add_module(<target> [AUTOMOC] [COLD]
#                     [UNITY_PER_FOLDER | UNITY_BATCH_SIZE <count>] [ALWAYS_DIVIDED]
#                     [DEPENDS <library>...] [PRIVATE_DEPENDS <library>...] SOURCES <file>...)
#
# Adds a module as a static library. A unity build compiles it as one translation unit, so names in
# anonymous namespaces must be unique. A large module is divided, so that an edit recompiles less:
# into one unit per folder with UNITY_PER_FOLDER, or into units of UNITY_BATCH_SIZE sources.
# MILLRACE_LARGE_UNITS undoes that, unless the module is ALWAYS_DIVIDED.
#
# COLD marks a module that takes no part in processing messages. Most presets optimize it
# less, which shortens the build.
function(millrace_add_module target)
    cmake_parse_arguments(ARG "ALWAYS_DIVIDED;AUTOMOC;COLD;UNITY_PER_FOLDER" "UNITY_BATCH_SIZE"
        "DEPENDS;PRIVATE_DEPENDS;SOURCES" ${ARGN})
    add_library(${target} STATIC ${ARG_SOURCES})
    target_link_libraries(${target} PUBLIC ${ARG_DEPENDS} PRIVATE ${ARG_PRIVATE_DEPENDS})
    set_target_properties(${target} PROPERTIES
        AUTOMOC ${ARG_AUTOMOC} AUTOMOC_EXECUTABLE "${MILLRACE_FAST_MOC}" UNITY_BUILD_BATCH_SIZE 0)
    string(REGEX REPLACE "^millrace_" "" name ${target})
    if(name IN_LIST MILLRACE_NO_UNITY)
        set_target_properties(${target} PROPERTIES UNITY_BUILD OFF)
    elseif(MILLRACE_LARGE_UNITS AND NOT ARG_ALWAYS_DIVIDED)
        # One unit.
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
    if((ARG_UNITY_BATCH_SIZE OR ARG_UNITY_PER_FOLDER) AND NOT ARG_ALWAYS_DIVIDED)
        set_property(GLOBAL APPEND PROPERTY MILLRACE_DIVIDED_MODULES ${target})
    endif()
    if(ARG_COLD AND MILLRACE_COLD_OPTIMIZATION)
        millrace_compile_as_cold(${target})
    else()
        millrace_precompile(${target})
    endif()
    file(RELATIVE_PATH path "${PROJECT_SOURCE_DIR}" "${CMAKE_CURRENT_SOURCE_DIR}")
    if(path MATCHES "^engine/" AND NOT ARG_COLD)
        set_property(GLOBAL APPEND PROPERTY MILLRACE_OPTIMIZED_MODULES ${target})
    endif()
endfunction()

# Sets <variable> to the absolute paths of the sources that a unity build of <target> combines.
function(millrace_unity_sources target variable)
    get_target_property(sources ${target} SOURCES)
    get_target_property(folder ${target} SOURCE_DIR)
    list(FILTER sources INCLUDE REGEX "\\.cpp$")
    set(combined)
    foreach(source IN LISTS sources)
        cmake_path(ABSOLUTE_PATH source BASE_DIRECTORY "${folder}")
        get_source_file_property(is_skipped "${source}"
            TARGET_DIRECTORY ${target} SKIP_UNITY_BUILD_INCLUSION)
        if(NOT is_skipped)
            list(APPEND combined "${source}")
        endif()
    endforeach()
    set(${variable} ${combined} PARENT_SCOPE)
endfunction()

# Makes the module <part> a part of the module <target>: a library that it links or, with
# MILLRACE_LARGE_UNITS, more sources of its translation unit.
function(millrace_add_part target part)
    if(NOT MILLRACE_LARGE_UNITS)
        target_link_libraries(${target} PUBLIC ${part})
        set_property(TARGET ${target} APPEND PROPERTY MILLRACE_PARTS ${part})
        return()
    endif()
    get_target_property(sources ${part} SOURCES)
    get_target_property(folder ${part} SOURCE_DIR)
    list(TRANSFORM sources PREPEND "${folder}/")
    target_sources(${target} PRIVATE ${sources})
    foreach(name LINK_LIBRARIES INTERFACE_LINK_LIBRARIES INCLUDE_DIRECTORIES)
        get_target_property(values ${part} ${name})
        set_property(TARGET ${target} APPEND PROPERTY ${name} ${values})
    endforeach()
    set_target_properties(${part} PROPERTIES EXCLUDE_FROM_ALL ON)
    get_property(optimized GLOBAL PROPERTY MILLRACE_OPTIMIZED_MODULES)
    list(REMOVE_ITEM optimized ${part})
    set_property(GLOBAL PROPERTY MILLRACE_OPTIMIZED_MODULES ${optimized})
endfunction()
