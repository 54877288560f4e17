#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Runs moc without include paths. moc spends nearly all its time in Qt's headers, and needs them
# only for Q_INTERFACES and for macros that expand to signals, slots or properties. We use neither.
arguments=()
for argument; do
    [[ $argument == -I* ]] || arguments+=("$argument")
done
exec "@MILLRACE_MOC@" "${arguments[@]}"
