# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_module(millrace_ui_panels AUTOMOC COLD
    DEPENDS
        millrace_base
        millrace_model
        millrace_api
        millrace_ui_theme
        millrace_ui_widgets
        millrace_ui_core
        millrace_ui_channel_commands
        millrace_ui_message_filter
        millrace_ui_viewer
        millrace_ui_messages
    SOURCES
        bad_frame_dialog.cpp
        engine_panels.cpp
        event_model.cpp
        events_page.cpp
        queues_panel.cpp
        state_panel.cpp
        tail_panel.cpp
        timings_panel.cpp
        trace/trace_page.cpp
        trace/trace_view.cpp
)
