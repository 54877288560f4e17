# SPDX-License-Identifier: GPL-3.0-or-later
# Building needs a JDK, for javac and jni.h. The program does not link to it.

find_package(Java 25 REQUIRED COMPONENTS Development)
file(REAL_PATH "${Java_JAVAC_EXECUTABLE}" javac_path)
get_filename_component(javac_folder "${javac_path}" DIRECTORY)
find_path(MILLRACE_JNI_INCLUDE jni.h HINTS "${javac_folder}/../include" REQUIRED)
find_path(MILLRACE_JAR_FOLDER rhino.jar PATHS /usr/share/java REQUIRED
    DOC "The system's folder of JAR files")

# millrace_embed_java(<target> <variable> <source>...)
#
# Compiles Java sources into java_classes.h, which the target includes by the path of its module.
# The header defines <variable> as an array for Jvm::define(). The classes also run on Java 17, which
# is OIE's, because a channel's own JAR files may work on no later one.
function(millrace_embed_java target variable)
    file(RELATIVE_PATH module "${PROJECT_SOURCE_DIR}" "${CMAKE_CURRENT_SOURCE_DIR}")
    set(header "${PROJECT_BINARY_DIR}/generated/${module}/java_classes.h")
    set(classes "${CMAKE_CURRENT_BINARY_DIR}/classes")
    set(script "${PROJECT_SOURCE_DIR}/packaging/cmake/embed_java.cmake")
    set(template "${PROJECT_SOURCE_DIR}/engine/base/jvm/java_classes.h.in")
    add_custom_command(OUTPUT "${header}"
        COMMAND "${CMAKE_COMMAND}" -E rm -rf "${classes}"
        COMMAND "${MILLRACE_KEEP_WARNINGS}" --for "${header}"
            "${Java_JAVAC_EXECUTABLE}" --release 17 -encoding UTF-8 -Xlint:all,-serial,-path
            -cp "${MILLRACE_JAR_FOLDER}/rhino.jar" -d "${classes}" ${ARGN}
        COMMAND "${CMAKE_COMMAND}" "-Dclasses=${classes}" "-Dvariable=${variable}"
            "-Dtemplate=${template}" "-Doutput=${header}" -P "${script}"
        DEPENDS ${ARGN} "${script}" "${template}"
        WORKING_DIRECTORY "${CMAKE_CURRENT_SOURCE_DIR}"
        COMMENT "Compiling the Java classes of ${module}"
        VERBATIM)
    target_sources(${target} PRIVATE "${header}")
    target_include_directories(${target} PRIVATE "${PROJECT_BINARY_DIR}/generated")
endfunction()
