#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Formats the C++, JavaScript and Python sources, and lints the Python.
#
#   packaging/format.sh [FILE...]           rewrites the files, or all sources
#   packaging/format.sh --check [FILE...]   changes nothing; fails if a file is not formatted
#
# Versions of clang-format disagree, so this uses version 22. If that has another name than
# clang-format-22, set CLANG_FORMAT to its path. The tools for Python are installed into build/python.
set -euo pipefail

top=$(realpath "$(dirname "${BASH_SOURCE[0]}")/..")
# shellcheck source=packaging/python.sh
. "$top/packaging/python.sh"

mode=(-i) python_mode=(--quiet)
if [ "${1:-}" = --check ]; then
    mode=(--dry-run --Werror --ferror-limit=1) python_mode=(--check)
    shift
fi
files=("$@")
if [ $# -eq 0 ]; then
    cd "$top"
    mapfile -t files < <(find app engine packaging tests translations ui \
        \( -path tests/cases -o -name data \) -prune \
        -o \( -name '*.cpp' -o -name '*.h' -o -name '*.js' -o -name '*.mjs' -o -name '*.py' \) -print)
fi
python=() others=()
for file in "${files[@]}"; do
    case $file in
    *.py) python+=("$file") ;;
    *.cpp | *.h | *.c | *.js | *.mjs | *.java) others+=("$file") ;;
    esac
done

if [ ${#others[@]} -gt 0 ]; then
    printf '%s\0' "${others[@]}" \
        | xargs -0 -n 100 -P "$(nproc)" "${CLANG_FORMAT:-clang-format-22}" "${mode[@]}"
fi
if [ ${#python[@]} -gt 0 ]; then
    use_python "${python_linters[@]}"
    python3 -m isort "${python_mode[@]}" --settings-path "$top/tests" "${python[@]}"
    python3 -m black "${python_mode[@]}" --config "$top/tests/pyproject.toml" "${python[@]}"
    python3 -m flake8 --config "$top/tests/.flake8" "${python[@]}"
fi
