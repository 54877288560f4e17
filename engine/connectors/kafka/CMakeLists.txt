# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_module(millrace_connector_kafka
    DEPENDS
        millrace_connector_support
    PRIVATE_DEPENDS
        PkgConfig::libssl
        PkgConfig::rdkafka
    SOURCES
        kafka_client.cpp
        kafka_consumer.cpp
        kafka_descriptor.cpp
        kafka_listener.cpp
        kafka_producer.cpp
        kafka_sender.cpp
        kafka_settings.cpp
        supervised_consumer.cpp
)
