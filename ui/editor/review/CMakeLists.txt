# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_module(millrace_ui_review AUTOMOC COLD
    DEPENDS
        millrace_ui_effects
        millrace_ui_preview
        millrace_ui_tests_page
    SOURCES
        review_page.cpp
)
