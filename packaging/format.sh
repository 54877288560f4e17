#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Formats the C++ and JavaScript sources.
#
#   packaging/format.sh [FILE...]           rewrites the files, or all sources
#   packaging/format.sh --check [FILE...]   changes nothing; fails if a file is not formatted
#
# Versions of clang-format disagree, so this uses version 19, which both Debian 12 and 13 provide.
# On other systems, set CLANG_FORMAT to its path.
set -euo pipefail

mode=(-i)
if [ "${1:-}" = --check ]; then
    mode=(--dry-run --Werror --ferror-limit=1)
    shift
fi
files=("$@")
if [ $# -eq 0 ]; then
    cd "$(dirname "${BASH_SOURCE[0]}")/.."
    mapfile -t files < <(find app engine packaging tests translations ui \
        \( -path tests/cases -o -name data \) -prune \
        -o \( -name '*.cpp' -o -name '*.h' -o -name '*.js' -o -name '*.mjs' \) -print)
fi
printf '%s\0' "${files[@]}" \
    | xargs -0 -n 100 -P "$(nproc)" "${CLANG_FORMAT:-clang-format-19}" "${mode[@]}"
