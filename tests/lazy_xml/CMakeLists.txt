# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_module_tests(lazy_xml_tests
    DEPENDS
        millrace_datatype
        millrace_script
)
