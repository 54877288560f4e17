# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_module(millrace_matching
    DEPENDS
        millrace_model
    SOURCES
        base64_runs.cpp
        field_change_terms.cpp
        field_search.cpp
        field_stage.cpp
        filter_time.cpp
        filter_words.cpp
        list_columns.cpp
        message_filter.cpp
        ordered_values.cpp
        patient_search.cpp
        people_counter.cpp
        value_lists.cpp
)
