#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Installs what is missing, builds Millrace with assertions on, and runs all tests. Arguments go to
# ctest. If they select some of the tests, only what those need is built:
#
#   packaging/test.sh                 everything, including the format check
#   packaging/test.sh -L quick        a few tests of most modules, in about two minutes
#   packaging/test.sh -L store        the tests of one module
#   packaging/test.sh -L e2e          the tests of the built program; also: cases, interop
#
# MILLRACE_PRESET=asan (or tsan) runs them under a sanitizer, and CTEST_PARALLEL_LEVEL sets how many
# run at once. Exits non-zero if a test fails.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
. packaging/setup.sh

preset=${MILLRACE_PRESET:-dev}
install_packages "${build_packages[@]}" "${ui_packages[@]}" "${test_packages[@]}" "${speed_packages[@]}"
install_quickjs
configure "$preset"
cmake --build "build/$preset" --target build.ninja # Brings the list of tests up to date.

# Prints the names of the tests that these arguments select.
selected_tests() { ctest --preset "$preset" -N "$@" | sed -n 's/^ *Test *#[0-9]*: //p'; }

selection=$(selected_tests "$@")
if [ "$selection" = "$(selected_tests)" ]; then
    configure_and_build "$preset"
else
    mapfile -t targets < <(
        awk 'NR == FNR { selected[$1]; next } $1 in selected { for (i = 2; i <= NF; ++i) print $i }' \
            - "build/$preset/test_targets.txt" <<<"$selection" | sort -u
    )
    [ ${#targets[@]} = 0 ] || configure_and_build "$preset" "${targets[@]}"
fi

# Many tests mostly wait for a peer, a timer or the disk. Under a sanitizer, they need their core.
jobs=$(nproc)
[[ $preset == ?san ]] || jobs=$((jobs + 4))
say "Testing"
exec ctest --preset "$preset" --parallel "${CTEST_PARALLEL_LEVEL:-$jobs}" --no-tests=error "$@"
