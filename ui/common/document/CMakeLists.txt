# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_module(millrace_ui_document AUTOMOC COLD
    DEPENDS
        millrace_base
        millrace_model
        millrace_authoring
        millrace_api
        millrace_settings
        Qt6::Widgets
    SOURCES
        change_location.cpp
        channel_document.cpp
        channel_documents.cpp
        channel_edits.cpp
        data_type_edits.cpp
        follow_ups.cpp
        iterator_indexes.cpp
        step_edits.cpp
        step_kinds.cpp
        step_text.cpp
        table_edits.cpp
        tree_change.cpp
        type_memory.cpp
)
