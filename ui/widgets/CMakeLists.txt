# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_module(millrace_ui_widgets AUTOMOC
    DEPENDS
        millrace_base
        millrace_model
        millrace_ui_theme
    SOURCES
        caret.cpp
        cell_delegates.cpp
        revision_text.cpp
        elided_label.cpp
        engine_path.cpp
        error_line.cpp
        filter_edit.cpp
        focus_target.cpp
        mask_switch.cpp
        header_state.cpp
        color_label.cpp
        compact_row.cpp
        key_cap.cpp
        link_button.cpp
        message_bar.cpp
        saved_state.cpp
        segmented_switch.cpp
        selection_highlight.cpp
        tag_chips.cpp
        text.cpp
)
