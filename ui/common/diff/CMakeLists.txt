# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_module(millrace_ui_diff COLD
    DEPENDS
        millrace_base
        millrace_model
        millrace_authoring
        millrace_api
        millrace_ui_core
        millrace_ui_theme
        millrace_ui_widgets
    SOURCES
        deploy_review.cpp
        diff_view.cpp
        file_differences.cpp
        import_review_dialog.cpp
)
