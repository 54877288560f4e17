#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Checks the packages that packaging/package.sh wrote, and tries them in a clean system. Needs root.
#
#   packaging/check_packages.sh ROOT [FOLDER]
#
# FOLDER has the two packages; the default is build/. ROOT is a minimal Debian system, which
# debootstrap creates for this machine's release if it does not exist. Use it only once.
set -euo pipefail

# These functions run inside ROOT.

# wait_for COMMAND…: repeats the command until it succeeds.
wait_for() {
    local deadline=$((SECONDS + 120))
    until "$@" &>/dev/null; do
        [ $SECONDS -lt $deadline ] || fail "timed out: $*"
        sleep 0.5
    done
}

# With its recommendations, because that is how apt installs a package by default.
install_server() {
    apt_get update
    apt_get install /packages/millrace-server_*.deb
    if dpkg-query -W -f '${Package}\n' | grep -E '^lib(qt6(gui|widgets)|gtk|x11|xcb|wayland|e?gl[0-9x])'; then
        fail "the server package installs GUI libraries"
    fi
    systemd-analyze verify --man=no millrace-server.service 2>&1 | (! grep .) || fail "the unit is not valid"
    systemd-analyze security --offline=yes --threshold=20 millrace-server.service | tail -n 1
    install -d -o millrace -g millrace -m 700 /var/lib/millrace
}

# run_example PROGRAM [serve]: runs the example channel in the workspace $HOME, and sends it a message.
run_example() {
    local program=$1 examples=/usr/share/doc/$1/examples engine
    "$program" import --data-dir ~ "$examples/adt_example.xml"
    QT_QPA_PLATFORM=offscreen "$@" --data-dir ~ &
    engine=$!
    wait_for "$program" status --data-dir ~
    "$program" deploy --data-dir ~ --channel 'ADT example'
    "$program" test-send --to 127.0.0.1:6661 "$examples/messages/01-a01-admit.hl7" | grep 'MSA|AA' >/dev/null \
        || fail "$program did not accept the message"
    kill "$engine"
    wait "$engine"
    "$program" messages --data-dir ~ --channel 'ADT example' | grep '"SENT"' >/dev/null \
        || fail "$program did not deliver the message"
}

install_desktop() {
    apt_get install --no-install-recommends /packages/millrace_*.deb
    useradd --create-home tester
    chmod 700 ~tester
    compgen -G '/usr/lib/*/qt6/plugins/platforms/libqxcb.so' >/dev/null || fail "Qt has no X11 plugin"
    printf '<p>Text</p>' | millrace-render 595 842 20 20 20 20 | grep -F '{\rtf1' >/dev/null \
        || fail "millrace-render wrote no RTF"
}

purge_packages() {
    local before
    before=$(find /var/lib/millrace -type f -exec sha256sum {} +)
    [[ $before == *millrace.db* ]] || fail "there is no workspace"
    apt_get purge millrace millrace-server
    sha256sum --check --quiet <<<"$before" || fail "purging changed the workspace"
    getent passwd millrace >/dev/null || fail "purging removed the owner of the workspace"
}

root=$(realpath "${1:?usage: packaging/check_packages.sh ROOT [FOLDER]}")
folder=${2:+$(realpath -e "$2")}
cd "$(dirname "${BASH_SOURCE[0]}")/.."
. packaging/setup.sh
. packaging/roots.sh
packages=("${folder:-build}"/millrace{,-server}_*.deb)
install_packages appstream debootstrap desktop-file-utils iproute2 lintian

say "Checking ${packages[*]}"
lintian --allow-root --fail-on error "${packages[@]}"
desktop-file-validate packaging/linux/millrace.desktop

if [ ! -e "$root" ]; then
    say "Creating $root"
    debootstrap --variant=minbase "$(. /etc/os-release && echo "$VERSION_CODENAME")" "$root" >/dev/null
fi
[ ! "$root" -ef / ] || fail "ROOT must not be this system"
mkdir "$root/packages" || fail "$root has been used before"
install -m 644 "${packages[@]}" "$root/packages/"
cp /etc/hosts /etc/resolv.conf "$root/etc/"
printf '#!/bin/sh\nexit 101\n' | install /dev/stdin "$root/usr/sbin/policy-rc.d" # Start no services.

in_root shared root install_server
in_root private millrace run_example millrace-server serve
in_root shared root install_desktop
in_root private tester run_example millrace
in_root private root purge_packages
# Last, because it fails on Debian 13 until the project has a homepage to name.
appstreamcli validate --no-net packaging/linux/org.millrace.Millrace.metainfo.xml
say "The packages passed"
