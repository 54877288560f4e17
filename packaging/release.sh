#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Writes the files of a release to build/dist/. Needs root. Run it on Debian 12: an archive from a
# later release would need its own glibc on more systems.
#
#   packaging/release.sh          installs what is missing, and builds the preset "package" first
#   packaging/release.sh BUILD    uses the programs that are in this build folder, as they are
#
# XZ_OPT=-0 and DPKG_DEB_COMPRESSOR_TYPE=gzip compress faster. packaging/check_release.sh tests the
# result, and docs/reference/installing.md describes it.
set -euo pipefail
build=${1:+$(realpath -e "$1")}
cd "$(dirname "${BASH_SOURCE[0]}")/.."
. packaging/setup.sh
. packaging/roots.sh
[ "$(id -u)" = 0 ] || fail "packaging/release.sh needs root, to create a Debian system"
umask 022

require_translations
packaging/package.sh ${build:+"$build"}
# Such as 1.1.0 or 1.1.0-dev.
version=$(sed -e 's/+.*//' -e 's/~/-/' "${build:-build/package}/generated/package_version")
dist=build/dist
rm -rf $dist
mkdir $dist
cp build/millrace{,-server}_*.deb $dist/

packaging/archive/build.sh "$version" $dist
packaging/image/build.sh "$version" $dist

sums=$(cd $dist && sha256sum -- *)
echo "$sums" >$dist/SHA256SUMS
say "Wrote $dist"
du -h $dist/*
