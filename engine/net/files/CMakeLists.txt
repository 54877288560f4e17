# SPDX-License-Identifier: GPL-3.0-or-later
pkg_check_modules(libssh REQUIRED IMPORTED_TARGET GLOBAL libssh>=0.10)
pkg_check_modules(argon2 REQUIRED IMPORTED_TARGET GLOBAL libargon2)
pkg_check_modules(smbclient REQUIRED smbclient)

millrace_add_module(millrace_net_files
    DEPENDS
        millrace_net
    PRIVATE_DEPENDS
        PkgConfig::argon2
        PkgConfig::libcrypto
        PkgConfig::libcurl
        PkgConfig::libssh
        ${CMAKE_DL_LIBS}
    SOURCES
        aws_credentials.cpp
        ftp_file_system.cpp
        http_files.cpp
        putty_key.cpp
        remote_file_system.cpp
        s3_file_system.cpp
        sftp_file_system.cpp
        sftp_pipeline.cpp
        smb_file_system.cpp
        ssh_session.cpp
        webdav_file_system.cpp
)
# The library itself is loaded on first use.
target_include_directories(millrace_net_files SYSTEM PRIVATE ${smbclient_INCLUDE_DIRS})
