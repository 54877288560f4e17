# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=bash disable=SC2034
# Functions shared by the scripts in this folder, which source it with `set -euo pipefail`.

# shellcheck source=packaging/packages.sh
. "$(dirname "${BASH_SOURCE[0]}")/packages.sh"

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

# The CPU minutes that the preset "release" takes on a slow machine, as README gives them.
program_cpu_minutes=24
test_programs_cpu_minutes=8
short_run_cpu_minutes=8
suite_cpu_minutes=54

# duration_of CPU_MINUTES: prints how long that much work takes here, such as "5 to 14 minutes".
# The fastest processors that we have seen need a third of the time.
duration_of() {
    local jobs
    jobs=$(build_jobs)
    # There are too few large translation units and tests to keep more processors busy.
    [ "$jobs" -le 8 ] || jobs=8
    echo "$(($1 / jobs / 3 + 1)) to $(($1 / jobs + 2)) minutes"
}

# configure PRESET
configure() {
    [ ! -f "build/$1/build.ninja" ] || return 0

    say "Configuring build/$1"
    local options=()
    if ! command -v clang++-19 >/dev/null; then
        say "Clang 19 is not installed: using the system's compiler, which may take longer"
        options+=(-DCMAKE_CXX_COMPILER="${CXX:-c++}")
    fi
    cmake --preset "$1" "${options[@]}"
}

# remove_stale_headers TREE: removes the precompiled headers whose inputs apt has replaced. Those
# keep the date of their package, so Ninja would see no change, and Clang would refuse to compile.
remove_stale_headers() {
    local header inputs
    while read -r header; do
        mapfile -t inputs < <(ninja -C "$1" -t deps "$header" | sed -n 's|^ \+\(/usr/\)|\1|p')
        [ ${#inputs[@]} != 0 ] || continue
        [ -z "$(find "${inputs[@]}" -cnewer "$1/$header" -print -quit 2>&1)" ] || rm "$1/$header"
    done < <(find "$1" -name '*.pch' -printf '%P\n')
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
