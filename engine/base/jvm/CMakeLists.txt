# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_module(millrace_jvm
    DEPENDS
        millrace_base
    PRIVATE_DEPENDS
        ${CMAKE_DL_LIBS}
    SOURCES
        java_installation.cpp
        java_members.cpp
        jni_values.cpp
        jvm.cpp
)
target_include_directories(millrace_jvm SYSTEM PUBLIC "${MILLRACE_JNI_INCLUDE}" "${MILLRACE_JNI_INCLUDE}/linux")
target_compile_definitions(millrace_jvm PRIVATE MILLRACE_JAR_FOLDER="${MILLRACE_JAR_FOLDER}")
millrace_embed_java(millrace_jvm jvmJavaClasses ResourceLoader.java)

set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS java_members.txt)
file(READ java_members.txt java_members)
configure_file(java_members_text.h.in
    "${PROJECT_BINARY_DIR}/generated/engine/base/jvm/java_members_text.h" @ONLY)
