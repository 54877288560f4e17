# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_module_tests(channel_xml_tests
    DEPENDS
        millrace_channel_xml
)
