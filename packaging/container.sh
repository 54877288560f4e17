# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=bash
# Functions that let run.sh and test.sh build in a container where the system is not Debian. They need
# packaging/setup.sh, and the top of the repository as the current folder.
#
#   MILLRACE_CONTAINER     podman, docker, or none to build without a container
#   MILLRACE_BASE_IMAGE    another image of Debian 12, for a machine that cannot reach Docker Hub

# Debian testing has no version number.
is_supported_debian() (
    # shellcheck source=/dev/null
    [ -r /etc/os-release ] && . /etc/os-release && [ "${ID:-}" = debian ] && [ "${VERSION_ID:-99}" -ge 12 ]
)

# check_engine NAME: fails with the reason unless this user can use that program.
check_engine() {
    local reason
    if ! command -v "$1" >/dev/null; then
        echo "$1 is not installed." >&2
        return 1
    fi
    if ! reason=$("$1" info 2>&1 >/dev/null); then
        printf '%s\n' "$1 is installed, but \"$1 info\" fails for this user:" "$reason" >&2
        return 1
    fi
}

# Prints the container engine to build with, or "none". Fails if there is no way to build here.
select_engine() {
    local engine=${MILLRACE_CONTAINER:-}
    if [ -n "$engine" ]; then
        [ "$engine" = none ] || check_engine "$engine" || return
        echo "$engine"
        return
    fi
    if is_supported_debian; then
        echo none
        return
    fi

    # The programs can be taken out of the container only on x86-64.
    local unusable=
    for engine in podman docker; do
        [ "$(uname -m)" = x86_64 ] && command -v $engine >/dev/null || continue
        if check_engine $engine; then
            echo $engine
            return
        fi
        unusable=$engine
    done

    # Someone who has an engine does not expect hundreds of packages on the host.
    if [ -n "$unusable" ]; then
        [ $unusable != docker ] || echo "Docker's service must run, and you must be in the group docker." >&2
        echo "Correct that, or build without a container: export MILLRACE_CONTAINER=none" >&2
        return 1
    fi

    echo "Except on Debian 12 or later, Millrace is built in a container. That needs x86-64, and Podman or Docker." >&2
    if has_apt || [ -f build/release/build.ninja ]; then
        echo "Trying this system's own packages instead." >&2
        echo none
        return
    fi
    echo "Install the package podman, and run this command again." >&2
    echo "To build without a container, see \"Building on other systems\" in docs/reference/installing.md." >&2
    return 1
}

# image_name short|all: the tag changes with everything that the image is made from.
image_name() {
    local digest
    digest=$(cat Containerfile .python-version packaging/{packages,python,quickjs,toolchain}.sh \
        packaging/requirements.txt packaging/eslint/{.npmrc,*.*} - <<<"$(id -u) ${MILLRACE_BASE_IMAGE:-}" | sha256sum)
    echo "localhost/millrace-build:$1-${digest:0:12}"
}

# build_image ENGINE short|all: does nothing if the image exists, so later runs need no network.
build_image() {
    local engine=$1 image
    image=$(image_name "$2")
    ! "$engine" image inspect "$image" &>/dev/null || return 0

    say "Making the image $image with $engine. The first one needs several GB of disk space."
    # The host's network also has its VPN and any proxy on loopback.
    "$engine" build --network host --file Containerfile --tag "$image" \
        --build-arg "TESTS=$2" --build-arg "USER_ID=$(id -u)" \
        ${MILLRACE_BASE_IMAGE:+--build-arg "BASE_IMAGE=$MILLRACE_BASE_IMAGE"} . </dev/null
}

# in_container ENGINE short|all COMMAND…: runs a command in this clone, with only a loopback network.
# What it writes to build/ goes to build/container/, apart from the host's own builds.
in_container() {
    local engine=$1 top=/workspaces/millrace image owner name
    image=$(image_name "$2")
    build_image "$engine" "$2" || return
    shift 2

    mkdir -p build/container/home
    # With SELinux, the alternative to label=disable would be to relabel the user's files.
    local options=(--rm --network none --security-opt label=disable
        --volume "$PWD:$top" --volume "$PWD/build/container:$top/build" --env "HOME=$top/build/home")
    if [[ $("$engine" --version) == podman* ]]; then
        # By default, Podman allows 2,048 threads and passes on a proxy that cannot be reached.
        options+=(--pids-limit 0 --http-proxy=false)
        [ "$(id -u)" = 0 ] || options+=(--userns keep-id)
    fi

    # New files must belong to the user. Engines differ in the ID that the user has inside: with
    # rootless Docker, for example, it is 0.
    owner=$("$engine" run "${options[@]}" "$image" stat --format %u:%g build/home) || return

    for name in MILLRACE_PRESET MILLRACE_NIGHTLY CTEST_PARALLEL_LEVEL; do
        [ -z "${!name:-}" ] || options+=(--env "$name")
    done
    if [ -t 0 ] && [ -t 1 ]; then
        options+=(--interactive --tty)
    fi
    "$engine" run "${options[@]}" --user "$owner" "$image" "$@"
}
