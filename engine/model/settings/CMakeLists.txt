# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_module(millrace_settings
    DEPENDS
        millrace_model
    SOURCES
        as4_configuration.cpp
        broker_settings.cpp
        connector_content.cpp
        encoding_setting.cpp
        property_values.cpp
        setting_schema.cpp
)
