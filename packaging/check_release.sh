#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck disable=SC2016
# Tries the files that packaging/release.sh wrote to build/dist/ in clean systems. Needs root.
#
#   packaging/check_release.sh ROOTS [PART]...
#
# ROOTS is a folder for those systems. They are created once, and each run works on a copy.
# The parts are:
#
#   sums                  SHA256SUMS
#   debian12, debian13    the archive, on that release of Debian
#   debian11              the archive, with an older glibc and the folders of RHEL
#   image                 the OCI image, run in namespaces instead of by a container engine
#   wsl                   the programs in the file for WSL, which says nothing about WSL itself
set -euo pipefail
roots=$(realpath "${1:?usage: packaging/check_release.sh ROOTS [PART]...}")
shift
[ $# -gt 0 ] || set -- sums debian12 debian13 debian11 image wsl
cd "$(dirname "${BASH_SOURCE[0]}")/.."
. packaging/setup.sh
. packaging/roots.sh
install_packages iproute2 mmdebstrap openssl postgresql umoci weston xdotool xvfb
use_python
root=$roots/trial
dist=$PWD/build/dist
folder='/opt/with space'

install_in_root() {
    apt_get update
    apt_get install --no-install-recommends "$@"
}

# isolated COMMAND…: runs a test that has only the loopback network, and that no process outlives.
isolated() {
    unshare --mount --net --pid --fork --mount-proc bash -ec 'ip link set lo up; "$@"; exit' - "$@"
}

# check_archive NAME RELEASE AUTHORITIES: AUTHORITIES is the system's file of certificate authorities.
check_archive() {
    local test=(isolated tests/release/archive.py --root "$root" --millrace "$folder/bin/millrace")
    [ -d "$roots/$1" ] || create_root "$2" "$roots/$1" http://deb.debian.org/debian
    cp -a "$roots/$1" "$root"
    cp /etc/hosts /etc/resolv.conf "$root/etc/"
    mkdir "$root$folder"
    tar -C "$root$folder" --strip-components=1 -xf "$dist"/millrace-*-linux-x86_64.tar.xz
    rm -rf "$root/usr/share/zoneinfo"
    # RHEL has its character sets in another folder.
    [ "$1" != debian11 ] || mv "$root/usr/lib/x86_64-linux-gnu/gconv" "$root/usr/lib/gconv"
    "${test[@]}" --only bare_ --authorities "$3"

    in_root shared root install_in_root default-jre-headless
    "${test[@]}" --only java_
    if [ "$1" != debian11 ]; then # Its WeasyPrint is too old.
        in_root shared root install_in_root "${pdf_packages[@]}" fonts-dejavu-core
        "${test[@]}" --only weasyprint_
    fi
}

check_image() {
    mkdir "$root"
    isolated tests/release/image.py --millrace "$dist"/millrace-*-oci.tar --folder "$root"
}

check_wsl() {
    local only
    mkdir "$root"
    tar -C "$root" -xf "$dist"/millrace-*-wsl.tar.gz
    for only in _window java_ weasyprint_; do
        isolated tests/release/archive.py --root "$root" --millrace /usr/bin/millrace --only $only
    done
}

mkdir -p "$roots"
for part in "$@"; do
    say "Checking $part"
    rm -rf --one-file-system "$root"
    case $part in
    sums) (cd "$dist" && sha256sum --check --quiet SHA256SUMS) ;;
    debian11) check_archive "$part" bullseye /etc/pki/tls/certs/ca-bundle.crt ;;
    debian12) check_archive "$part" bookworm /etc/ssl/certs/ca-certificates.crt ;;
    debian13) check_archive "$part" trixie /etc/ssl/certs/ca-certificates.crt ;;
    image | wsl) "check_$part" ;;
    *) fail "there is no part $part" ;;
    esac
done
rm -rf --one-file-system "$root"
say "Passed: $*"
