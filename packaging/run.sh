#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Installs what is missing, builds Millrace and starts it. Arguments go to the program:
#
#   packaging/run.sh                            the UI; without a display, a short demonstration
#   packaging/run.sh --data-dir ~/interfaces    the UI, on that workspace
#   packaging/run.sh serve --deploy FILE        the engine alone, without a display
#
# Outside Debian it builds in a container, and starts the result on the host; see container.sh.
set -euo pipefail
from=$PWD
cd "$(dirname "${BASH_SOURCE[0]}")/.."
top=$PWD
. packaging/setup.sh
. packaging/container.sh

announce_duration() {
    if [ -x "$program" ]; then
        say "Only what has changed is compiled; a full build takes $(duration_of $program_cpu_minutes)"
    else
        say "The first build takes $(duration_of $program_cpu_minutes) on this machine"
    fi
}

build_on_host() {
    program=$top/build/release/app/millrace
    require_toolchain
    announce_duration
    install_packages "${build_packages[@]}" "${ui_packages[@]}" "${pdf_packages[@]}" "${map_packages[@]}" \
        "${speed_packages[@]}"
    install_quickjs
    configure_and_build release millrace
}

build_in_container() {
    program=$top/build/container/portable/bin/millrace
    announce_duration
    in_container "$engine" short packaging/archive/portable.sh

    local probe='from importlib.util import find_spec; assert find_spec("weasyprint") and find_spec("pikepdf")'
    if ! "${MILLRACE_PYTHON:-/usr/bin/python3}" -c "$probe" 2>/dev/null; then
        say "To write PDF files, install WeasyPrint and pikepdf; see \"The archive\" in docs/reference/installing.md"
    fi
    command -v dot >/dev/null || say "To see the map of your channels, install Graphviz"
}

# The standard output is the program's, which the user may have redirected to a file.
engine=$(select_engine)
if [ "$engine" = none ]; then
    build_on_host >&2
else
    build_in_container >&2
fi

cd "$from"
if [ -z "${DISPLAY:-}${WAYLAND_DISPLAY:-}${QT_QPA_PLATFORM:-}" ] && [ $# -eq 0 ]; then
    say "There is no display, so the first example runs here instead of in a window"
    exec "$top/packaging/demo.sh" "$program"
fi
say "Starting $program" >&2
exec "$program" "$@"
