#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Writes the Debian packages millrace and millrace-server to build/, for this release of Debian:
#
#   packaging/package.sh          installs what is missing, and builds the preset "package" first
#   packaging/package.sh BUILD    packages the programs that are in this build folder, as they are
#
# DPKG_DEB_COMPRESSOR_TYPE=gzip compresses faster. packaging/check_packages.sh tests the result.
set -euo pipefail
build=${1:+$(realpath -e "$1")}
cd "$(dirname "${BASH_SOURCE[0]}")/.."
. packaging/setup.sh

install_packages debhelper
if [ -z "$build" ]; then
    install_packages "${build_packages[@]}" "${speed_packages[@]}"
    install_quickjs
    configure_and_build package millrace millrace-server
    build=$PWD/build/package
fi

cached() { sed -n "s/^$1:[A-Z]*=//p" "$build/CMakeCache.txt"; }

# The dependencies differ between releases, so the version names the release.
version=$(cat "$build/generated/package_version")+$(. /etc/os-release && echo "$ID${VERSION_ID:-}")
[[ $version == *~* ]] || require_translations # Only a prerelease may lack some.
work=build/debian/millrace
rm -rf build/debian
mkdir -p "$work"
cp -r packaging/debian "$work/"
cat >"$work/debian/changelog" <<END
millrace ($version) unstable; urgency=medium

  * The changes are listed in CHANGELOG.md of the source.

 -- $(sed -n 's/^Maintainer: //p' packaging/debian/control)  $(date -R -d "@${SOURCE_DATE_EPOCH:-$(date +%s)}")
END

add_notice() { notice "$@" >>"$work/debian/copyright"; }
add_notice hl7v2-dictionary resources/hl7/names.LICENSE
quickjs_notice=$(cached MILLRACE_QUICKJS)/LICENSE
[ -f "$quickjs_notice" ] || quickjs_notice=/usr/share/doc/libquickjs/copyright
add_notice QuickJS "$quickjs_notice"
add_notice "libstdc++ of GCC" - <<<"GPL-3.0-or-later with the GCC Runtime Library Exception 3.1. The source is at https://gcc.gnu.org."
for package in libcli11-dev libvalijson-dev nlohmann-json3-dev libdtl-dev; do
    add_notice "$package" "/usr/share/doc/$package/copyright"
done

say "Packaging $build"
(cd "$work" && MILLRACE_BUILD=$build DEB_RULES_REQUIRES_ROOT=no debian/rules binary >/dev/null)
rm -f build/millrace{,-server}_*.deb
mv build/debian/*.deb build/
rm -rf build/debian
say "Wrote" build/millrace{,-server}_*.deb
