# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_module(millrace_ui_theme AUTOMOC COLD
    DEPENDS
        millrace_model
        Qt6::Widgets
        Qt6::Svg
    PRIVATE_DEPENDS
        millrace_resources
        Qt6::DBus
    SOURCES
        focus.cpp
        fonts.cpp
        icons.cpp
        language.cpp
        status_chip.cpp
        style.cpp
        style_painting.cpp
        theme.cpp
        tokens.cpp
        tool_tips.cpp
)
