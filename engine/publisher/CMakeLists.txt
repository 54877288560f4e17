# SPDX-License-Identifier: GPL-3.0-or-later
find_path(VALIJSON_INCLUDE_DIR valijson/validator.hpp REQUIRED)
find_path(NLOHMANN_JSON_INCLUDE_DIR nlohmann/json.hpp REQUIRED)

millrace_add_module(millrace_publisher
    DEPENDS
        millrace_amqp
        millrace_store
    SOURCES
        broker_link.cpp
        catalog.cpp
        discard_watch.cpp
        dispatcher.cpp
        document_store.cpp
        document_validator.cpp
        json_schema.cpp
        publisher.cpp
)
target_include_directories(millrace_publisher SYSTEM PRIVATE
    "${VALIJSON_INCLUDE_DIR}" "${NLOHMANN_JSON_INCLUDE_DIR}")
# Its templates take as long to compile as the rest of the module.
set_source_files_properties(json_schema.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
