#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Checks the packages that packaging/package.sh wrote, and tries them in a clean system. Needs root.
#
#   packaging/check_packages.sh ROOT [FOLDER [OLD]]
#
# FOLDER has the two packages; the default is build/. ROOT is a minimal Debian system, which
# debootstrap creates for this machine's release if it does not exist. Use it only once.
# If the folder OLD has the packages of an earlier version, those are installed and used first.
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

# install_server FOLDER: with its recommendations, because that is apt's default.
install_server() {
    apt_get update
    apt_get install "$1"/millrace-server_*.deb
    if dpkg-query -W -f '${Package}\n' | grep -E '^lib(qt6(gui|widgets)|gtk|x11|xcb|wayland|e?gl[0-9x])'; then
        fail "the server package installs GUI libraries"
    fi
    systemd-analyze verify --man=no millrace-server.service 2>&1 | (! grep .) || fail "the unit is not valid"
    systemd-analyze security --offline=yes --threshold=20 millrace-server.service | tail -n 1
    install -d -o millrace -g millrace -m 700 /var/lib/millrace
}

# run_example COUNT PROGRAM [serve]: runs the example channel in the workspace $HOME and sends it a
# message, after which the workspace must have COUNT delivered ones.
run_example() {
    local count=$1 program=$2 examples=/usr/share/doc/$2/examples engine
    shift
    [ "$count" != 1 ] || "$program" import --data-dir ~ "$examples/adt_example.xml"
    QT_QPA_PLATFORM=offscreen "$@" --data-dir ~ &
    engine=$!
    wait_for "$program" status --data-dir ~
    "$program" deploy --data-dir ~ --channel 'ADT example'
    "$program" test-send --to 127.0.0.1:6661 "$examples/messages/01-a01-admit.hl7" | grep 'MSA|AA' >/dev/null \
        || fail "$program did not accept the message"
    kill "$engine"
    wait "$engine"
    [ "$("$program" messages --data-dir ~ --channel 'ADT example' | grep -c '"SENT"')" = "$count" ] \
        || fail "the workspace of $program does not have $count delivered messages"
}

# install_desktop FOLDER
install_desktop() {
    apt_get install --no-install-recommends "$1"/millrace_*.deb
    getent passwd tester >/dev/null || useradd --create-home tester
    chmod 700 ~tester
    compgen -G '/usr/lib/*/qt6/plugins/platforms/libqxcb.so' >/dev/null || fail "Qt has no X11 plugin"
}

render_rtf() {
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

root=$(realpath "${1:?usage: packaging/check_packages.sh ROOT [FOLDER [OLD]]}")
folder=${2:+$(realpath -e "$2")}
old=${3:+$(realpath -e "$3")}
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
install -m 644 -Dt "$root/packages/new" "${packages[@]}"
versions=(new)
if [ -n "$old" ]; then
    install -m 644 -Dt "$root/packages/old" "$old"/millrace{,-server}_*.deb
    versions=(old new)
fi
cp /etc/hosts /etc/resolv.conf "$root/etc/"
printf '#!/bin/sh\nexit 101\n' | install /dev/stdin "$root/usr/sbin/policy-rc.d" # Start no services.

for index in "${!versions[@]}"; do
    in_root shared root install_server "/packages/${versions[index]}"
    in_root private millrace run_example $((index + 1)) millrace-server serve
done
for index in "${!versions[@]}"; do
    in_root shared root install_desktop "/packages/${versions[index]}"
    in_root private tester run_example $((index + 1)) millrace
done
in_root private tester render_rtf
in_root private root purge_packages
if [ -n "$old" ]; then
    say "Upgrading workspaces that have waiting messages"
    # These programs run on this machine, which has the libraries if it has built them.
    install_packages openssl postgresql "${proton_packages[@]}"
    use_python python-qpid-proton
    for version in old new; do
        dpkg-deb --extract "$root/packages/$version"/millrace-server_*.deb "$root/packages/$version"
    done
    tests/release/upgrade.py --old "$root/packages/old/usr/bin/millrace-server" \
        --millrace "$root/packages/new/usr/bin/millrace-server"
fi
# Last, because it fails on Debian 13 until the project has a homepage to name.
appstreamcli validate --no-net packaging/linux/org.millrace.Millrace.metainfo.xml
say "The packages passed"
