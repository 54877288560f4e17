#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Installs what is missing, builds Millrace and starts it. Arguments go to the program:
#
#   packaging/run.sh                            the UI
#   packaging/run.sh --data-dir ~/interfaces    the UI, on that workspace
#   packaging/run.sh serve --deploy FILE        the engine alone, without a display
set -euo pipefail
from=$PWD
cd "$(dirname "${BASH_SOURCE[0]}")/.."
. packaging/setup.sh

program=$PWD/build/release/app/millrace
if [ -x "$program" ]; then
    say "Only what has changed is compiled: from seconds up to $(duration_of $program_cpu_minutes)"
else
    say "The first build takes $(duration_of $program_cpu_minutes) on this machine"
fi

install_packages "${build_packages[@]}" "${ui_packages[@]}" "${pdf_packages[@]}" "${speed_packages[@]}"
install_quickjs
configure_and_build release millrace

# Only the UI needs a display.
if [ -z "${DISPLAY:-}${WAYLAND_DISPLAY:-}${QT_QPA_PLATFORM:-}" ] && [ $# -eq 0 ]; then
    echo "Built $program. No display found. To run without the UI: packaging/run.sh serve --deploy FILE" >&2
    exit 1
fi
say "Starting millrace $*"
cd "$from"
exec "$program" "$@"
