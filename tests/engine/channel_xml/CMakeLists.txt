# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_module_tests(formats_tests
    FOLDERS
        ../script/template
    DEPENDS
        millrace_channel_xml
        millrace_template
)
