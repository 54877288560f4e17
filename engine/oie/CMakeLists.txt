# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_module(millrace_oie COLD
    DEPENDS
        millrace_api
        millrace_message_jobs
        millrace_net
        millrace_channel_tests
    PRIVATE_DEPENDS
        millrace_authoring
        millrace_channel_xml
    SOURCES
        consequences.cpp
        message_sample.cpp
        oie_client.cpp
        packed_code.cpp
        proof.cpp
        proof_report.cpp
        pull.cpp
        push.cpp
        push_plan.cpp
        push_review.cpp
        pushed_libraries.cpp
        reprocess.cpp
        server_records.cpp
        server_state.cpp
        versions.cpp
)
