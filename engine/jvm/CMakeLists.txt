# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_module(millrace_jvm
    DEPENDS
        millrace_base
    PRIVATE_DEPENDS
        ${CMAKE_DL_LIBS}
    SOURCES
        java_installation.cpp
        jni_values.cpp
        jvm.cpp
)
target_include_directories(millrace_jvm SYSTEM PUBLIC "${MILLRACE_JNI_INCLUDE}" "${MILLRACE_JNI_INCLUDE}/linux")
target_compile_definitions(millrace_jvm PRIVATE MILLRACE_JAR_FOLDER="${MILLRACE_JAR_FOLDER}")
millrace_embed_java(millrace_jvm jvmJavaClasses ResourceLoader.java)
