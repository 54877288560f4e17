# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_module(millrace_text
    DEPENDS
        millrace_base
    PRIVATE_DEPENDS
        PkgConfig::icu
        PkgConfig::zlib
    SOURCES
        byte_order_mark.cpp
        charset.cpp
        deflate.cpp
        java_date_format.cpp
        java_regex.cpp
        java_time_zone.cpp
        json_text.cpp
        json_tokenizer.cpp
        json_tree.cpp
)
