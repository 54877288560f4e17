# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_module_tests(channel_tests
    DEPENDS
        millrace_channel
        millrace_connectors
    SOURCES
        crash_harness.cpp
)
