# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_module(millrace_template
    DEPENDS
        millrace_base
        millrace_text
        millrace_xml
        millrace_model
    SOURCES
        template_java_members.cpp
        template_methods.cpp
        template_operators.cpp
        template_parser.cpp
        template_renderer.cpp
        template_string_methods.cpp
        template_tools.cpp
        template_value.cpp
        velocity_template.cpp
)
