# SPDX-License-Identifier: GPL-3.0-or-later
# The helper program that writes RTF and decodes pictures. It is expected next to the running program.
add_executable(millrace-render html_document.cpp main.cpp pictures.cpp rtf_output.cpp)
target_link_libraries(millrace-render PRIVATE millrace_base Qt6::Gui PkgConfig::poppler)
millrace_use_precompiled_header(engine)
millrace_compile_as(HOT millrace-render)
set_target_properties(millrace-render PROPERTIES RUNTIME_OUTPUT_DIRECTORY "${PROJECT_BINARY_DIR}/app")
add_dependencies(millrace millrace-render)
add_dependencies(millrace-server millrace-render)
