# SPDX-License-Identifier: GPL-3.0-or-later
# The components Desktop and Server of `cmake --install`. They have no file in common, so each
# becomes a package. See docs/reference/installing.md.
include(GNUInstallDirs)

set(linux_files "${PROJECT_SOURCE_DIR}/packaging/linux")

# Installs `program` with its C++ library, man page, shell completion, documentation and examples.
function(millrace_install_program component program)
    set(CMAKE_INSTALL_DEFAULT_COMPONENT_NAME ${component})
    set(data "${CMAKE_INSTALL_DATADIR}")
    set_target_properties(${program} PROPERTIES INSTALL_RPATH "$ORIGIN/../lib/${program}")
    install(TARGETS ${program} COMPONENT ${component})
    install(FILES "${MILLRACE_CXX_LIBRARY}" DESTINATION lib/${program})
    install(FILES "${linux_files}/completion.bash"
        DESTINATION "${data}/bash-completion/completions" RENAME ${program})
    install(FILES "${linux_files}/completion.zsh"
        DESTINATION "${data}/zsh/site-functions" RENAME _${program})
    install(DIRECTORY docs resources/examples DESTINATION "${data}/doc/${program}")
    install(FILES CHANGELOG.md DESTINATION "${data}/doc/${program}")

    # Written when installing, so that building does not have to run the program.
    set(page "${PROJECT_BINARY_DIR}/generated/${program}.1")
    install(CODE "execute_process(COMMAND_ERROR_IS_FATAL ANY OUTPUT_FILE \"${page}\"
        COMMAND \"${linux_files}/man_page.sh\" \"$<TARGET_FILE:${program}>\")")
    install(FILES "${page}" DESTINATION "${CMAKE_INSTALL_MANDIR}/man1")
endfunction()

set(CMAKE_INSTALL_DEFAULT_COMPONENT_NAME Desktop)
millrace_install_program(Desktop millrace)
set_target_properties(millrace-render PROPERTIES INSTALL_RPATH "$ORIGIN/../lib/millrace")
install(TARGETS millrace-render COMPONENT Desktop)
install(FILES "${linux_files}/millrace.desktop" DESTINATION "${CMAKE_INSTALL_DATADIR}/applications")
install(FILES "${linux_files}/millrace.svg"
    DESTINATION "${CMAKE_INSTALL_DATADIR}/icons/hicolor/scalable/apps")
install(FILES "${linux_files}/org.millrace.Millrace.metainfo.xml"
    DESTINATION "${CMAKE_INSTALL_DATADIR}/metainfo")

set(CMAKE_INSTALL_DEFAULT_COMPONENT_NAME Server)
millrace_install_program(Server millrace-server)
install(FILES "${linux_files}/sysusers.conf" DESTINATION lib/sysusers.d RENAME millrace-server.conf)
# Also written when installing, because --prefix can change the paths in it.
set(unit "${PROJECT_BINARY_DIR}/generated/millrace-server.service")
install(CODE "
    set(bindir \"${CMAKE_INSTALL_BINDIR}\")
    cmake_path(ABSOLUTE_PATH bindir BASE_DIRECTORY \"\${CMAKE_INSTALL_PREFIX}\")
    configure_file(\"${linux_files}/millrace-server.service.in\" \"${unit}\" @ONLY)")
install(FILES "${unit}" DESTINATION lib/systemd/system)
