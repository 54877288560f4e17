#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Runs the checks that are too slow for CI. Without arguments it runs all of them, which takes hours.
#
#   packaging/nightly.sh [PART...]
#
#   suite         runs all tests with their further seeds, themes, sizes and languages
#   release       builds the programs of the packages and the benchmarks, and runs the golden cases
#   non-unity     compiles every source by itself, which finds missing includes
#   asan, tsan    runs all tests under the sanitizer
#   tidy          runs clang-tidy on all sources
#   fuzz          runs each fuzzer for five minutes
#   accounting    runs 500 seeds of the accounting test, different ones each day
#   soak          runs twelve channels for 60 minutes on SQLite; see tests/soak/README.md
#   soak-postgres does so for 30 minutes on PostgreSQL
#   interop       tests against third-party peers; see packaging/interop.sh
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
. packaging/setup.sh

prepare() {
    install_packages "${build_packages[@]}" "${ui_packages[@]}" "${test_packages[@]}" "${full_suite_packages[@]}" \
        "${speed_packages[@]}"
    install_quickjs
    use_python "${python_peers[@]}"
}

build_optimized() {
    prepare
    configure_and_build package millrace millrace-server
}

# soak OPTION…
soak() {
    build_optimized
    install_packages "${soak_packages[@]}"
    python3 -m tests.soak --millrace build/package/app/millrace-server "$@"
}

run_part() {
    case $1 in
    suite) MILLRACE_NIGHTLY=1 packaging/test.sh --all ;;
    release)
        build_optimized
        configure_and_build package benchmarks
        check_warnings package millrace millrace-server benchmarks
        ctest --test-dir build/package --parallel "$(nproc)" --output-on-failure --no-tests=error -L cases
        ;;
    non-unity)
        prepare
        configure_and_build debug
        check_warnings debug
        ;;
    asan | tsan) MILLRACE_PRESET=$1 packaging/test.sh --all ;;
    tidy) packaging/tidy.sh --all ;;
    fuzz) packaging/fuzz.sh 300 ;;
    accounting)
        prepare
        configure_and_build release millrace-server disk_shim
        local day=$(($(date +%s) / 86400))
        python3 -m tests.accounting --millrace build/release/app/millrace-server \
            --shim build/release/tests/tools/libdisk_shim.so --seeds "$((day * 500))-$((day * 500 + 499))"
        ;;
    soak) soak --minutes 60 --output build/soak/sqlite ;;
    soak-postgres) soak --minutes 30 --postgres --output build/soak/postgres ;;
    interop) packaging/interop.sh ;;
    esac
}

parts=(suite release non-unity asan tsan tidy fuzz accounting soak soak-postgres interop)
[ $# -gt 0 ] || set -- "${parts[@]}"
for part in "$@"; do
    if [[ " ${parts[*]} " != *" $part "* ]]; then
        echo "There is no part named $part. Choose from: ${parts[*]}" >&2
        exit 2
    fi
done

failed=()
for part in "$@"; do
    say "$part"
    # In the condition of `||`, the shell would ignore the failures within the function.
    set +e
    (set -e; run_part "$part")
    status=$?
    set -e
    [ "$status" = 0 ] || failed+=("$part")
done
[ ${#failed[@]} = 0 ] || say "Failed: ${failed[*]}"
echo "$(($# - ${#failed[@]})) passed, ${#failed[@]} failed"
[ ${#failed[@]} = 0 ]
