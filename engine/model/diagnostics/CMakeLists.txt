# SPDX-License-Identifier: GPL-3.0-or-later
# A library of its own, so that editing a text recompiles nothing else.
millrace_add_module(millrace_diagnostics
    COLD
    DEPENDS
        millrace_base
    SOURCES
        channel_problems.cpp
        diagnostic.cpp
        diagnostic_levels.cpp
        diagnostic_table.cpp
        input_warnings.cpp
        message_warnings.cpp
        output_warnings.cpp
        portability_notes.cpp
        script_mistakes.cpp
        stored_warnings.cpp
        text_warnings.cpp
)
