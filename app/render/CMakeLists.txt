# SPDX-License-Identifier: GPL-3.0-or-later
# The Document Writer's helper program. The engine expects it next to the running program.
pkg_check_modules(qpdf REQUIRED IMPORTED_TARGET libqpdf>=11)

add_executable(millrace-render html_document.cpp main.cpp pdf_output.cpp rtf_output.cpp)
target_link_libraries(millrace-render PRIVATE millrace_base Qt6::Gui PkgConfig::qpdf)
target_compile_definitions(millrace-render PRIVATE POINTERHOLDER_TRANSITION=4)
set_target_properties(millrace-render PROPERTIES RUNTIME_OUTPUT_DIRECTORY "${PROJECT_BINARY_DIR}/app")
add_dependencies(millrace millrace-render)
