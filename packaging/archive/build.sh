#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# A part of packaging/release.sh: makes the relocatable archive from the two Debian packages in DIST
# and this machine's libraries, and writes it there with its list of libraries and its notices.
#
#   packaging/archive/build.sh VERSION DIST
set -euo pipefail
version=${1:?usage: packaging/archive/build.sh VERSION DIST}
dist=$(realpath -e "$2")
cd "$(dirname "${BASH_SOURCE[0]}")/../.."
. packaging/setup.sh
. packaging/roots.sh
. packaging/archive/assemble.sh

name=millrace-$version-linux-x86_64
work=$PWD/build/archive
top=$work/$name

add_notices() {
    local file packages package
    while read -r file; do
        package_of "$(find "$file" -type f ! -name '*.cache' -print -quit)"
    done <"$work/bundled" | sort -u >"$work/bundled_packages"
    mapfile -t packages <"$work/bundled_packages"
    list_packages "${packages[@]}" >"$top/LIBRARIES.txt"
    cp LICENSE "$top/"
    {
        cat "$top/share/doc/millrace/copyright"
        printf '\nThe notices of the bundled packages follow, and then the licenses that they refer to.\n'
        for package in "${packages[@]%:*}"; do notice "$package" "/usr/share/doc/$package/copyright"; done
        for file in /usr/share/common-licenses/*; do [ -L "$file" ] || notice "$file" "$file"; done
    } >"$top/NOTICES.txt"
    cp "$top/LIBRARIES.txt" "$dist/$name-libraries.txt"
    cp "$top/NOTICES.txt" "$dist/$name-notices.txt"
}

say "Making $name.tar.xz"
rm -rf "$work"
mkdir -p "$top"
for package in "$dist"/millrace{,-server}_*.deb; do dpkg-deb --extract "$package" "$work/installed"; done
assemble
add_notices
tar -C "$work" -c --sort=name --owner=0 --group=0 --numeric-owner --mode=u+w,go=rX "$name" \
    | xz --threads=0 >"$dist/$name.tar.xz"
rm -rf "$work"
