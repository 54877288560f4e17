#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Starts the program in the archive's folder libexec that has the name of this file.
# It exports nothing, because the programs that a channel starts must not load our libraries.

millrace_file=$(readlink -f -- "$0") || exit
millrace_top=${millrace_file%/*/*}
millrace_program=$millrace_top/libexec/${millrace_file##*/}
millrace_needed=@GLIBC_MINOR@ # Of our glibc, such as 36 for 2.36.

case $millrace_top in
*[:\;]*)
    echo "millrace: move $millrace_top to a path without a colon or semicolon" >&2
    exit 1
    ;;
esac

# The system's glibc is preferred, because the system's Java and ODBC drivers may need its version.
millrace_glibc=$(getconf GNU_LIBC_VERSION 2>/dev/null) # Such as "glibc 2.39".
millrace_glibc=${millrace_glibc#glibc 2.}
if [ -x /lib64/ld-linux-x86-64.so.2 ] && [ "${millrace_glibc%%.*}" -ge "$millrace_needed" ] 2>/dev/null; then
    exec "$millrace_program" "$@"
fi
# This is the loader of our glibc.
exec "$millrace_top/glibc/millrace" \
    --library-path "$millrace_top/glibc:$millrace_top/fallback${LD_LIBRARY_PATH:+:$LD_LIBRARY_PATH}" \
    "$millrace_program" "$@"
