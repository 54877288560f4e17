# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_module_tests(foundation_tests
    FOLDERS
        ../datatype/fhir
        ../db
        ../model
        ../model/event_bus
        ../text
        ../text/xml
    DEPENDS
        millrace_db
        millrace_event_bus
        millrace_matching
        millrace_fhir
        millrace_model
        PkgConfig::libxml2
)
