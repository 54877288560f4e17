# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=bash disable=SC2034
# Functions shared by the scripts in this folder, which source it with `set -euo pipefail`.

# shellcheck source=packaging/packages.sh
. "$(dirname "${BASH_SOURCE[0]}")/packages.sh"
# shellcheck source=packaging/python.sh
. "$(dirname "${BASH_SOURCE[0]}")/python.sh"

# notice TITLE FILE: prints one section of a file of license notices.
notice() { printf '\n==== %s ====\n\n' "$1" && cat "$2"; }

# list_packages [NAME]…: prints the versions of these installed packages, or of all.
list_packages() {
    echo '# Debian package, version, and the argument for "apt-get source"'
    dpkg-query -W -f '${Package}\t${Version}\t${source:Package}=${source:Version}\n' "$@"
}

# One compiler per processor, as far as memory allows. A unity unit needs up to 2 GB.
build_jobs() {
    local processors memory
    processors=$(nproc)
    memory=$(awk '/^MemAvailable:/ { print int($2 / 2000000) }' /proc/meminfo)
    [ "$memory" -ge 1 ] || memory=1
    echo $((processors < memory ? processors : memory))
}

# The CPU minutes that the preset "release" takes on a slow machine.
program_cpu_minutes=64
test_programs_cpu_minutes=24
short_run_cpu_minutes=8
suite_cpu_minutes=128

# duration_of CPU_MINUTES: prints how long that much work takes here, such as "5 to 14 minutes".
# The fastest processors that we have seen need a third of the time.
duration_of() {
    local jobs
    jobs=$(build_jobs)
    # There are too few large translation units and tests to keep more processors busy.
    [ "$jobs" -le 8 ] || jobs=8
    echo "$(($1 / jobs / 3 + 1)) to $(($1 / jobs + 2)) minutes"
}

# has_version MINIMUM COMMAND…: checks the first version number that the command prints.
has_version() {
    local found
    found=$("${@:2}" 2>&1 | grep -Eom 1 '[0-9]+(\.[0-9]+)*' | sed -n 1p) || return
    printf '%s\n' "$1" "$found" | sort --version-sort --check=quiet
}

# Prints the build tools that are missing or too old. Debian 12 and 13 have only older ones.
missing_tools() {
    has_version 16 g++ -dumpfullversion || echo "GCC 16"
    has_version 4.4 cmake --version || echo "CMake 4.4"
    has_version 25 env -u JAVA_TOOL_OPTIONS javac --version || echo "JDK 25"
}

require_toolchain() {
    local missing
    missing=$(missing_tools)
    [ -n "$missing" ] || return 0
    printf '%s\n' "Millrace needs these, or later versions, on the PATH: ${missing//$'\n'/, }" \
        "With micromamba, this installs them: packaging/toolchain.sh build/tools && export PATH=\$PWD/build/tools/bin:\$PATH" \
        "To build in a container instead, install Podman and run: export MILLRACE_CONTAINER=podman" >&2
    exit 1
}

# configure PRESET
configure() {
    require_toolchain
    # CMake keeps the compiler and the paths that it has found first.
    local version
    version=$(g++ -dumpfullversion)
    if [ -f "build/$1/build.ninja" ] && [ "$(cat "build/$1/gcc_version" 2>/dev/null)" = "$version" ]; then
        return 0
    fi

    say "Configuring build/$1"
    cmake --preset "$1" --fresh
    echo "$version" >"build/$1/gcc_version"
}

# remove_stale_headers TREE: removes the precompiled headers whose inputs apt has replaced. Those
# keep the date of their package, so Ninja would see no change, and would keep what is out of date.
remove_stale_headers() {
    local header inputs
    while read -r header; do
        mapfile -t inputs < <(ninja -C "$1" -t deps "$header" | sed -n 's|^ \+\(/usr/\)|\1|p')
        [ ${#inputs[@]} != 0 ] || continue
        [ -z "$(find "${inputs[@]}" -cnewer "$1/$header" -print -quit 2>&1)" ] || rm "$1/$header"
    done < <(find "$1" -name '*.[gp]ch' -printf '%P\n')
}

# configure_and_build PRESET [TARGET]…
configure_and_build() {
    local preset=$1
    shift
    configure "$preset"
    remove_stale_headers "build/$preset"
    say "Building build/$preset"
    cmake --build "build/$preset" --parallel "$(build_jobs)" ${1:+--target "$@"}
}

# check_warnings PRESET [TARGET]…: prints the compilers' warnings for these built targets, or for
# all, and fails if there are any. It does not matter which command has compiled them.
check_warnings() {
    local tree=build/$1 files file status=0
    shift
    files=$(ninja -C "$tree" -t inputs "${@:-all}") || return
    while read -r file; do
        if [ -s "$tree/$file.warnings" ] && grep -q 'warning:' "$tree/$file.warnings"; then
            cat "$tree/$file.warnings"
            status=1
        fi
    done <<<"$files"
    [ $status = 0 ] || say "The build has the warnings above"
    return $status
}

# Fails unless every text of the UI is translated. The tests do not require that, but a release does.
require_translations() {
    install_packages qt6-l10n-tools
    packaging/translations.sh --complete && return
    say "A release needs complete translations; see translations/README.md"
    return 1
}
