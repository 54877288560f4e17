#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Installs what is missing, builds Millrace with assertions on, and runs all tests. Arguments go to ctest:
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
configure_and_build "$preset"
# Many tests mostly wait for a peer, a timer or the disk. Under a sanitizer, they need their core.
jobs=$(nproc)
[[ $preset == ?san ]] || jobs=$((jobs + 4))
say "Testing"
exec ctest --preset "$preset" --parallel "${CTEST_PARALLEL_LEVEL:-$jobs}" --no-tests=error "$@"
