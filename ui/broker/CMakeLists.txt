# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_module(millrace_ui_broker AUTOMOC
    DEPENDS
        millrace_base
        millrace_model
        millrace_api
        millrace_ui_theme
        millrace_ui_widgets
        millrace_ui_core
        millrace_ui_messages_viewer
        millrace_ui_admin
    SOURCES
        audit_tab.cpp
        broker_dialogs.cpp
        broker_feed.cpp
        broker_page.cpp
        broker_tab.cpp
        clients_tab.cpp
        content_list.cpp
        dead_messages_tab.cpp
        deliveries_tab.cpp
        destinations_tab.cpp
        document_types_tab.cpp
        outbound_tab.cpp
        queue_browser.cpp
        sequence_diagram.cpp
        traffic_chart.cpp
)
