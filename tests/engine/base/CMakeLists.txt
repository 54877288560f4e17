# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_module_tests(foundation_tests
    FOLDERS
        ../db
        ../events
        ../fhir
        ../model
        ../text
        ../xml
    DEPENDS
        millrace_db
        millrace_events
        millrace_fhir
        millrace_model
        PkgConfig::libxml2
)
