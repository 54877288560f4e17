# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_module_tests(store_tests
    FOLDERS
        journal
        search
        spool
    DEPENDS
        millrace_store
)
