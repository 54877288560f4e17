# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154
# Functions for the scripts that work in another Debian system, which is in the folder $root.
# They need root, and packaging/setup.sh. Mounts exist only in namespaces, so none is left behind.

fail() {
    echo "FAILED: $*" >&2
    exit 1
}

apt_get() {
    DEBIAN_FRONTEND=noninteractive apt-get -qq --yes -o Dpkg::Options::=--force-unsafe-io "$@" >/dev/null
}

# create_root RELEASE FOLDER [OPTION]…: creates a system that has only apt and the essential packages.
create_root() {
    say "Creating $2"
    rm -rf --one-file-system "$2.part"
    unshare --mount mmdebstrap --quiet --variant=apt "$1" "$2.part" "${@:3}"
    mv -T "$2.part" "$2"
}

# in_root NETWORK USER FUNCTION [ARGUMENT]…: NETWORK is "shared", or "private" for loopback only.
# No process outlives the function.
in_root() {
    local network=$1 user=$2 options=(--mount --pid --fork)
    shift 2
    [ "$network" = shared ] || options+=(--net)
    say "$* (as $user)"
    unshare "${options[@]}" bash -ec '
        [ "$1" = shared ] || ip link set lo up
        mount -t proc proc "$0/proc"
        mount --rbind /dev "$0/dev"
        chroot "$0" env -i LANG=C.UTF-8 PATH=/usr/sbin:/usr/bin:/sbin:/bin \
            runuser -u "$2" -- bash -euo pipefail -c "$3"
        exit' "$root" "$network" "$user" "$(declare -f); ${*@Q}"
}
