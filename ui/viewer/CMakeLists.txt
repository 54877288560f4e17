# SPDX-License-Identifier: GPL-3.0-or-later

# These sources go through all of a message while the user waits, so they are optimized.
millrace_add_module(millrace_ui_viewer_content AUTOMOC
    DEPENDS
        millrace_search
        millrace_ui_hl7
        millrace_ui_core
    SOURCES
        base64_fold.cpp
        content_search.cpp
        content_tree.cpp
        display_text.cpp
        field_differences.cpp
        field_map.cpp
        message_changes.cpp
        named_fields.cpp
        patient_mask.cpp
        sent_properties.cpp
        stage_content.cpp
        x12_names.cpp
)

millrace_add_module(millrace_ui_viewer AUTOMOC COLD
    DEPENDS
        millrace_authoring
        millrace_base
        millrace_model
        millrace_search
        millrace_ui_theme
        millrace_ui_widgets
        millrace_ui_hl7
        millrace_ui_core
        millrace_ui_messages_filter
        millrace_ui_viewer_content
    SOURCES
        attachments_page.cpp
        changes_page.cpp
        code_spans.cpp
        content_editor.cpp
        content_header.cpp
        content_menu.cpp
        content_pane.cpp
        content_text.cpp
        content_views.cpp
        hex_view.cpp
        maps_page.cpp
        message_details.cpp
        message_panes.cpp
        message_path.cpp
        name_value_tree.cpp
        notice_page.cpp
        pane_find_bar.cpp
        pane_grid.cpp
        pane_panels.cpp
        pane_tools.cpp
        pdf_view.cpp
        picture_decoder.cpp
        picture_view.cpp
        readable_tables.cpp
        readable_view.cpp
        save_content.cpp
        stack_frames.cpp
        tree_page.cpp
        value_wrap.cpp
)
