#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Builds the fuzzers of tests/fuzz and runs each for SECONDS (default 600; 0 tries only the seeds).
#
#   packaging/fuzz.sh [SECONDS] [NAME...]
#   packaging/fuzz.sh 60 hl7 mllp
#
# Inputs have up to 100 KB, and each may take 1 s of processor time and 256 MB. Logs, corpora and
# failing inputs are kept in build/fuzz/runs/NAME. Exits with 1 if there is a finding.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
. packaging/setup.sh

seconds=600
if [[ ${1-} =~ ^[0-9]+$ ]]; then
    seconds=$1
    shift
fi
mapfile -t known < <(basename -s .cpp tests/fuzz/fuzz_*.cpp | sed 's/^fuzz_//' | grep -vx main)
[ $# -gt 0 ] || set -- "${known[@]}"
for name in "$@"; do
    if [[ " ${known[*]} " != *" $name "* ]]; then
        echo "There is no fuzzer '$name'. Choose from: ${known[*]}" >&2
        exit 2
    fi
done

install_packages "${build_packages[@]}" "${fuzz_packages[@]}"
install_quickjs
use_python
configure_and_build fuzz "${@/#/fuzz_}"

duration=-max_total_time=$(((seconds + 1) / 2))
[ "$seconds" -gt 0 ] || duration=-runs=0

# fuzz MAX_BYTES. tests/fuzz/fuzz_main.cpp enforces the limits; -timeout catches endless inputs.
fuzz() {
    "build/fuzz/tests/fuzz_$name" "$duration" -max_len="$1" -timeout=30 -malloc_limit_mb=256 \
        -entropic_scale_per_exec_time=1 -purge_allocator_interval=-1 \
        -artifact_prefix="$run/" "$run/corpus" "$run/seeds"
}

status=0
for name in "$@"; do
    run=build/fuzz/runs/$name
    mkdir -p "$run/corpus"
    tests/fuzz/seeds.py "$name" "$run/seeds"
    # Half of the time goes to short inputs, which reach new code much faster.
    if { fuzz 1024 && fuzz 102400; } >"$run/log" 2>&1; then
        say "$name: $(awk '/^Done/ { runs += $2 } END { print runs }' "$run/log") inputs, no finding"
    else
        say "$name: FAILED, see $run/log"
        grep -aE 'ERROR|runtime error|Test unit written' "$run/log" || true
        status=1
    fi
done
exit $status
