#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Runs clang-tidy on the sources in app/, engine/ and ui/ that changed, and fails on any finding.
# A changed header is checked through its .cpp file, or else through one that includes it.
#
#   packaging/tidy.sh            uncommitted changes, including new files
#   packaging/tidy.sh REVISION   all changes since REVISION
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
. packaging/setup.sh

folders=(app engine ui)
changed=$(git diff --name-only --diff-filter=d "${1:-HEAD}" -- "${folders[@]}")
untracked=$(git ls-files --others --exclude-standard -- "${folders[@]}")
mapfile -t sources < <(
    for file in $changed $untracked; do
        if [[ $file == *.cpp || ($file == *.h && -f ${file%.h}.cpp) ]]; then
            echo "${file%.*}.cpp"
        elif [[ $file == *.h ]]; then
            grep -rlF --include='*.cpp' "\"$file\"" "${folders[@]}" | sort | sed -n 1p \
                || echo "Not checked, because no source includes it directly: $file" >&2
        fi
    done | sort -u)
if [ ${#sources[@]} -eq 0 ]; then
    say "No changed sources"
    exit 0
fi

install_packages "${build_packages[@]}" clang-tidy-19
install_quickjs
# clang-tidy needs one compile command per file and moc's output. It cannot read GCC's
# precompiled headers.
cmake --preset debug -B build/tidy -DCMAKE_DISABLE_PRECOMPILE_HEADERS=ON -DMILLRACE_TESTS=OFF \
    >/dev/null
ninja -C build/tidy -t targets all | sed -n 's/^\(millrace[a-z0-9_]*_autogen\): .*/\1/p' \
    | xargs ninja -C build/tidy >/dev/null
say "Checking ${sources[*]}"
printf '%s\0' "${sources[@]}" \
    | xargs -0 -n 1 -P "$(build_jobs)" "${CLANG_TIDY:-clang-tidy-19}" -p build/tidy --quiet
