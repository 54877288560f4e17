#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Installs what is missing, adds the tests to the build of run.sh, and runs them. Arguments go to
# ctest. If they select some of the tests, only what those need is built:
#
#   packaging/test.sh                 everything, including the format check
#   packaging/test.sh -L quick        a few tests of most modules, in about two minutes
#   packaging/test.sh -L store        the tests of one module
#   packaging/test.sh -L e2e          the tests of the built program; also: cases, interop
#
# MILLRACE_PRESET=asan (or tsan) runs them under a sanitizer, and CTEST_PARALLEL_LEVEL sets how many
# run at once. Exits non-zero if a test fails or a compiler has warned.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
. packaging/setup.sh

preset=${MILLRACE_PRESET:-release}
logs=build/$preset/Testing/Temporary

announce_duration() {
    local build=$test_programs_cpu_minutes
    [ -x "build/$preset/app/millrace" ] || build=$((build + program_cpu_minutes))
    say "On this machine, the first build of all tests takes $(duration_of $build)," \
        "and running them $(duration_of $suite_cpu_minutes). A selection takes less."
    if [ "$preset" != release ] || [ "${MILLRACE_NIGHTLY:-}" = 1 ]; then
        say "With another preset, or as the nightly suite, it can take several times as long."
    fi
}

# Prints the names of the tests that these arguments select.
selected_tests() { ctest --preset "$preset" -N "$@" | sed -n 's/^ *Test *#[0-9]*: //p'; }

# Prints the targets that the tests need which these arguments select.
needed_targets() {
    local selection
    selection=$(selected_tests "$@") || return
    if [ "$selection" = "$(selected_tests)" ]; then
        echo all
        return
    fi
    awk 'NR == FNR { selected[$1]; next } $1 in selected { for (i = 2; i <= NF; ++i) print $i }' \
        - "build/$preset/test_targets.txt" <<<"$selection" | sort -u
}

# CTest has printed each failure in full, but often hundreds of lines ago. Repeats the end of each.
report_failures() {
    local name settings=
    [ "$preset" = release ] || settings+="MILLRACE_PRESET=$preset "
    [ "${MILLRACE_NIGHTLY:-}" != 1 ] || settings+="MILLRACE_NIGHTLY=1 "
    while IFS=: read -r _ name; do
        say "FAILED: $name"
        sed -n "\\|^[0-9]*/[0-9]* Test: $name\$|,/<end of output>\$/p" "$logs/LastTest.log" \
            | sed -E '1,/^-+$/d; /^(PASS +:|ok |<end of output>)/d' | tail -n 30
        say "To run it alone: ${settings}packaging/test.sh -R '^$name\$'"
    done <"$logs/LastTestsFailed.log"
}

announce_duration
install_packages "${build_packages[@]}" "${ui_packages[@]}" "${test_packages[@]}" "${speed_packages[@]}"
install_quickjs
configure "$preset"
cmake --build "build/$preset" --target build.ninja # Brings the list of tests up to date.
needed=$(needed_targets "$@")
mapfile -t targets < <(printf %s "$needed")
[ ${#targets[@]} = 0 ] || configure_and_build "$preset" "${targets[@]}"

# Many tests mostly wait for a peer, a timer or the disk, so several share a core. The timeout only
# serves to end one that hangs. Under a sanitizer and in the nightly suite, they have far more work.
jobs=$(($(nproc) + 4))
timeout=1500
if [[ $preset == ?san || ${MILLRACE_NIGHTLY:-} == 1 ]]; then
    jobs=$(nproc)
    timeout=3600
fi
say "Testing"
mkdir -p "$logs"
touch "$logs/started"
status=0
ctest --preset "$preset" --parallel "${CTEST_PARALLEL_LEVEL:-$jobs}" --timeout $timeout \
    --no-tests=error "$@" || status=$?

# CTest keeps the list of an earlier run if nothing has failed in this one.
if [ "$logs/LastTestsFailed.log" -nt "$logs/started" ]; then
    report_failures
fi
[ ${#targets[@]} = 0 ] || check_warnings "$preset" "${targets[@]}" || status=1
exit $status
