# SPDX-License-Identifier: GPL-3.0-or-later
add_library(millrace_attachable OBJECT attachable.cpp)
target_link_libraries(millrace_attachable PUBLIC millrace_commands)
target_compile_options(millrace_attachable PRIVATE ${MILLRACE_COLD_FLAGS})
# Engine::services(), Engine::flushNotifications() and Engine::~Engine(); see attachable.cpp.
target_link_options(millrace_attachable INTERFACE
    "LINKER:--wrap=_ZNK8millrace6Engine8servicesEv"
    "LINKER:--wrap=_ZN8millrace6Engine18flushNotificationsEv"
    "LINKER:--wrap=_ZN8millrace6EngineD1Ev")

millrace_add_module_tests(rpc_tests
    DEPENDS
        millrace_rpc
        millrace_services
        millrace_authoring
)
# <QTest> checks this macro, and the precompiled header was built without it.
target_compile_options(rpc_tests PRIVATE -UQT_NETWORK_LIB)

# Runs tests of <target> once more, with each engine behind a socket. `packaging/interop.sh attached`
# does that for all of them.
function(millrace_add_attached_tests target)
    foreach(name IN LISTS ARGN)
        millrace_add_test(attached_${name} LABEL rpc COMMAND ${target} ${name})
        set_property(TEST attached_${name} APPEND PROPERTY ENVIRONMENT MILLRACE_TEST_ATTACH=socket)
    endforeach()
endfunction()
