#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Builds the preset "release", and puts its programs into build/portable with their libraries, like
# an unpacked archive. packaging/run.sh runs this in the container, and starts the result on the host.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."
. packaging/setup.sh
. packaging/roots.sh
. packaging/archive/assemble.sh

configure_and_build release millrace millrace-server
inputs=(build/release/app/millrace{,-server,-render} packaging/archive /var/lib/dpkg/status)
if [ -d build/portable ] && [ -z "$(find "${inputs[@]}" -newer build/portable)" ]; then
    exit 0
fi

say "Collecting the libraries that Millrace needs outside the container"
work=$PWD/build/portable.part
top=$work/portable
rm -rf "$work"
for component in Desktop Server; do
    cmake --install build/release --prefix "$work/installed/usr" --component $component >/dev/null
done
assemble

rm -rf build/portable
mv "$top" build/portable
rm -rf "$work"
