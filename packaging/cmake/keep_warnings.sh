#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Runs a compiler, and keeps a copy of its warnings in OUTPUT.warnings until OUTPUT is built again.
# So packaging/test.sh also sees the warnings of what packaging/run.sh has compiled before it.
#
#   keep_warnings.sh COMMAND... -o OUTPUT ...
#   keep_warnings.sh --for OUTPUT COMMAND...
if [ "$1" = --for ]; then
    output=$2
    shift 2
else
    for argument; do
        [ "${previous:-}" != -o ] || output=$argument
        previous=$argument
    done
fi

mkdir -p "$(dirname "${output:?the command has no output file}")"
# ccache takes an old precompiled header for an input of the new one, which no other checkout has.
case $output in *.gch | *.pch) rm -f "$output" ;; esac
# The word "warning" must not be translated.
LC_ALL=C.UTF-8 "$@" 2>"$output.warnings"
status=$?
cat "$output.warnings" >&2
exit $status
