# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_module(millrace_preview
    DEPENDS
        millrace_base
        millrace_model
        millrace_channel_xml
        millrace_script
        millrace_store
        millrace_channel
    SOURCES
        channel_preview.cpp
        debug_session.cpp
        simulated_connectors.cpp
        simulation_gaps.cpp
)
