# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_module_tests(xml_tests DEPENDS millrace_xml PkgConfig::libxml2)
