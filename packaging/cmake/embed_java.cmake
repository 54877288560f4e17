# SPDX-License-Identifier: GPL-3.0-or-later
# Writes the class files below `classes` into the C++ header `output`. See EmbedJava.cmake.

file(GLOB_RECURSE files "${classes}/*.class")
set(number 0)
foreach(file IN LISTS files)
    math(EXPR number "${number} + 1")
    file(READ "${file}" bytes HEX)
    string(REGEX REPLACE "(..)" "0x\\1," bytes "${bytes}")
    string(APPEND arrays "inline constexpr unsigned char ${variable}${number}[] = {${bytes}};\n")
    string(APPEND names "${variable}${number}, ")
endforeach()

configure_file("${template}" "${output}" @ONLY)
