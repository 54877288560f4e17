# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_module(millrace_xml
    DEPENDS
        millrace_base
    SOURCES
        xml_escaping.cpp
        xml_reader.cpp
        xml_tokenizer.cpp
)
