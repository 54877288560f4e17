# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_module(millrace_xml
    DEPENDS
        millrace_base
        millrace_text
    PRIVATE_DEPENDS
        PkgConfig::libxml2
    SOURCES
        libxml.cpp
        xml_escaping.cpp
        xml_json.cpp
        xml_json_util.cpp
        xml_pretty_print.cpp
        xml_reader.cpp
        xml_tokenizer.cpp
        xpath_query.cpp
)
