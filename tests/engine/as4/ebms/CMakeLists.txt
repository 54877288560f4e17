# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_module_tests(ebms_tests
    DEPENDS millrace_ebms millrace_net millrace_store PkgConfig::libxml2)
