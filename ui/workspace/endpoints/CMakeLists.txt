# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_module(millrace_ui_endpoints AUTOMOC COLD
    DEPENDS
        millrace_base
        millrace_model
        millrace_matching
        millrace_api
        millrace_ui_theme
        millrace_ui_widgets
        millrace_ui_core
        millrace_ui_viewer
        millrace_ui_tabbed_page
    SOURCES
        consent_dialog.cpp
        endpoint_dialogs.cpp
        endpoint_labels.cpp
        endpoint_tree.cpp
        endpoints_page.cpp
        isolated_badge.cpp
        isolation_offer.cpp
)
