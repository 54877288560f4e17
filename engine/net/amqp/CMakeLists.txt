# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_module(millrace_amqp
    DEPENDS
        millrace_base
        millrace_model
        millrace_net
        Proton::Core
    SOURCES
        broker_list.cpp
        broker_product.cpp
        client.cpp
        drain_responder.cpp
        frame_filter.cpp
        message_codec.cpp
        transport.cpp
        value_codec.cpp
)
