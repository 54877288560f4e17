# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_module(millrace_text
    DEPENDS
        millrace_base
    SOURCES
        charset.cpp
        java_date_format.cpp
        java_regex.cpp
)
