# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_module(millrace_event_bus
    DEPENDS
        millrace_base
        millrace_model
    SOURCES
        event_bus.cpp
)
