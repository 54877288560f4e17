# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_module(millrace_ui_effects AUTOMOC COLD
    DEPENDS
        millrace_base
        millrace_model
        millrace_authoring
        millrace_api
        millrace_ui_theme
        millrace_ui_widgets
        millrace_ui_core
        millrace_ui_diff
        millrace_ui_viewer
    SOURCES
        edit_review.cpp
        effect_text.cpp
        result_comparison.cpp
        review_view.cpp
)
