# SPDX-License-Identifier: GPL-3.0-or-later
# The engine's modules, lowest layer first. ARCHITECTURE.md describes them.

millrace_use_precompiled_header(engine DEPENDS Qt6::Core)

add_subdirectory(base)
add_subdirectory(jvm)
add_subdirectory(text)
add_subdirectory(xml)
add_subdirectory(model)
add_subdirectory(events)
add_subdirectory(net)
add_subdirectory(db)
add_subdirectory(channel_xml)
add_subdirectory(datatype)
add_subdirectory(template)
add_subdirectory(script)
add_subdirectory(script_database)
add_subdirectory(store)
add_subdirectory(channel)
add_subdirectory(connectors)
add_subdirectory(authoring)
add_subdirectory(api)
add_subdirectory(services)
