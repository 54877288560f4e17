# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_module(millrace_ui_hl7
    DEPENDS
        millrace_authoring
        millrace_ui_theme
        Qt6::Widgets
    PRIVATE_DEPENDS
        millrace_resources
    SOURCES
        hl7_codes.cpp
)
