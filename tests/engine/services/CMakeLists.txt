# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_module_tests(services_tests
    FOLDERS
        ../channel/preview
        ../runtime
        ../runtime/jobs
        ../testing/peer
        ../workspace
        ../workspace_files
    DEPENDS
        millrace_attachable
        millrace_authoring
        millrace_services
        Qt6::Network
)
# <QTest> checks this macro, and the precompiled header was built without it.
target_compile_options(services_tests PRIVATE -UQT_NETWORK_LIB)
millrace_add_attached_tests(services_tests tst_engine tst_history tst_monitoring tst_preview)
