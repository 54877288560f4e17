# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_module_tests(store_tests
    FOLDERS
        journal
        search
    DEPENDS
        millrace_store
)
set_tests_properties(
    tst_attachments
    tst_data_pruner
    tst_event_store
    tst_message_removal
    tst_message_search
    tst_message_store
    tst_postgres
    tst_queue_reading
    PROPERTIES TIMEOUT 300)
