# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_module_tests(testing_tests
    DEPENDS
        millrace_oie_server
        millrace_services
        millrace_testing
)

# For tst_new_data_type.
target_link_options(testing_tests PRIVATE "LINKER:--wrap=_ZN8millrace16builtInDataTypesEv")
