#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Installs what is missing, adds the tests to the build of run.sh, and runs them:
#
#   packaging/test.sh                   the short run: every module, without servers and slow tests
#   packaging/test.sh --all             everything, as in CI; installs PostgreSQL and other peers
#   packaging/test.sh -L store          all tests of one module; builds only what they need
#   packaging/test.sh -L e2e/repairs    the tests of the built program for one feature
#   packaging/test.sh -R '^tst_er7$'    one test
#
# Other arguments go to ctest too. MILLRACE_PRESET=asan (or tsan) runs the tests under a sanitizer,
# and CTEST_PARALLEL_LEVEL sets how many run at once. Outside Debian they run in a container; see
# container.sh. Exits non-zero if a test fails, and with --all also if a compiler has warned.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
. packaging/setup.sh
. packaging/container.sh

preset=${MILLRACE_PRESET:-release}
logs=build/$preset/Testing/Temporary

# Sets `scope` to short, selection or all, and `ctest_options` to the arguments for ctest.
read_arguments() {
    local argument
    scope=short
    ctest_options=()
    for argument in "$@"; do
        case $argument in
        -h | --help)
            sed -n '3,/^set /s/^# \?//p' packaging/test.sh
            exit 0
            ;;
        --all)
            scope=all
            continue
            ;;
        -L | -R | -I | --label-regex | --tests-regex | --tests-information | --rerun-failed)
            [ $scope = all ] || scope=selection
            ;;
        esac
        ctest_options+=("$argument")
    done
    [ $scope != short ] || ctest_options+=(-L '^short$')
}

announce_duration() {
    local build=$test_programs_cpu_minutes run=$short_run_cpu_minutes
    [ -x "build/$preset/app/millrace" ] || build=$((build + program_cpu_minutes))
    [ $scope != all ] || run=$suite_cpu_minutes
    say "On this machine, the first build of the tests takes $(duration_of $build)," \
        "and running them $(duration_of $run)."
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

# Of the tests outside the short run, those in C++ need no peer, and skip PostgreSQL if it is missing.
needs_peers() {
    [ $scope = all ] || selected_tests "$@" | grep -Fvxf <(selected_tests -L '^short$') | grep -v tst_ >/dev/null
}

report_omissions() {
    count() { selected_tests "$@" -LE '^short$' | wc -l; }
    say "The short run leaves out PostgreSQL, and $(count) of $(selected_tests | wc -l) tests. Among them:"
    printf '    %4d %s\n' \
        "$(count -L '^(engine|ui|app|rpc|rules)')" "slow tests of modules" \
        "$(count -L '^stories')" "user stories" \
        "$(count -L '^e2e')" "tests of the built program, with faults and restarts" \
        "$(count -L '^interop')" "tests against third-party servers and clients"
    say "To run everything, in $(duration_of $suite_cpu_minutes): packaging/test.sh --all"
}

read_arguments "$@"
engine=$(select_engine)
if [ "$engine" != none ]; then
    # The container cannot install anything later, and a selection may need the peers.
    in_container "$engine" "${scope/selection/all}" packaging/test.sh "$@"
    exit
fi
set -- "${ctest_options[@]}"

require_toolchain
[ $scope = selection ] || announce_duration
install_packages "${build_packages[@]}" "${ui_packages[@]}" "${test_packages[@]}" "${speed_packages[@]}"
[ "$preset" != asan ] || install_packages "${sanitizer_packages[@]}"
install_quickjs
use_python
configure "$preset"
cmake --build "build/$preset" --target build.ninja # Brings the list of tests up to date.
if needs_peers "$@"; then
    install_packages "${full_suite_packages[@]}"
    use_python "${python_peers[@]}"
fi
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
if [ $scope = short ]; then
    export MILLRACE_TEST_WITHOUT_POSTGRES=1
    omissions=$(report_omissions) # Listing tests after the run would overwrite its log.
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
# A newer compiler or library may warn of code that works, so only the full suite fails for that.
if [ ${#targets[@]} != 0 ] && ! check_warnings "$preset" "${targets[@]}" && [ $scope = all ]; then
    say "FAILED: --all allows no warnings"
    status=1
fi

if [ $scope = short ]; then
    echo "$omissions"
elif [ ! -d /usr/lib/postgresql ] && ! command -v initdb >/dev/null; then
    say "PostgreSQL is not installed, so any checks on it were skipped. Add --all to install it."
fi
exit $status
