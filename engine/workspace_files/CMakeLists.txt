# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_module(millrace_workspace_files COLD
    DEPENDS
        millrace_authoring
        millrace_message_jobs
        millrace_testing
    SOURCES
        folder_items.cpp
        folder_layout.cpp
        folder_sync.cpp
        folder_tree.cpp
        import_screen.cpp
        isolation_mark.cpp
        lookup_items.cpp
        messaging_items.cpp
        millrace_layout.cpp
        mirth_sync_format.cpp
        mirth_sync_layout.cpp
        mirth_sync_writer.cpp
        project_folder.cpp
        type_definitions.cpp
        workspace_files.cpp
)
