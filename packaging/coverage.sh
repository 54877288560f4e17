#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Runs tests with the preset "coverage", and prints how many lines of each source they have reached.
# The arguments are those of packaging/test.sh. build/coverage/lines.txt has a count for each line.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
. packaging/setup.sh

tree=build/coverage
install_packages "${sanitizer_packages[@]}"
rm -rf $tree/profiles
status=0
MILLRACE_PRESET=coverage packaging/test.sh "$@" || status=$?

llvm-profdata-22 merge -sparse $tree/profiles/*.profraw -o $tree/coverage.profdata
options=(-instr-profile=$tree/coverage.profdata)
for program in $tree/app/millrace $tree/app/millrace-server $tree/tests/*_tests; do
    if [ -f "$program" ] && grep -q __llvm_covmap "$program"; then
        options+=(-object "$program")
    fi
done
mapfile -t folders < <(sed -n 's/^MILLRACE_COVERAGE:[A-Z]*=//p' $tree/CMakeCache.txt | tr ';' '\n' \
    | sed 's|^|engine/|')
llvm-cov-22 show "${options[@]}" -show-instantiations=false -sources "${folders[@]}" >$tree/lines.txt
llvm-cov-22 report "${options[@]}" -show-region-summary=false -show-branch-summary=false \
    -sources "${folders[@]}"
exit $status
