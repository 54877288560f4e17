# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_module(millrace_full_text COLD
    DEPENDS
        millrace_base
    PRIVATE_DEPENDS
        Qt6::Sql
    SOURCES
        full_text_index.cpp
)
