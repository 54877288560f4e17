#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Runs clang-tidy on sources in app/, engine/ and ui/, and fails on any finding. A header is checked
# through its .cpp file, or else through one that includes it.
#
#   packaging/tidy.sh            uncommitted changes, including new files
#   packaging/tidy.sh REVISION   all changes since REVISION
#   packaging/tidy.sh FILE...    these files
#   packaging/tidy.sh --all      everything, in the translation units of a unity build
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
. packaging/setup.sh

folders=(app engine ui)

changed_files() {
    git diff --name-only --diff-filter=d "${1:-HEAD}" -- "${folders[@]}" \
        && git ls-files --others --exclude-standard -- "${folders[@]}"
}

# Prints the sources through which these files are checked.
sources_of() {
    local file
    for file in "$@"; do
        if [[ $file == *.cpp || ($file == *.h && -f ${file%.h}.cpp) ]]; then
            echo "${file%.*}.cpp"
        elif [[ $file == *.h ]]; then
            grep -rlF --include='*.cpp' "\"$file\"" "${folders[@]}" | sort | sed -n 1p \
                || echo "Not checked, because no source includes it directly: $file" >&2
        fi
    done | sort -u
}

# prepare FOLDER UNITY: writes the compile commands, and the files that moc and others generate.
prepare() {
    install_packages "${build_packages[@]}" clang-22 clang-tidy-22
    install_quickjs
    cmake --preset release -B "$1" -DCMAKE_CXX_COMPILER=clang++-22 -DCMAKE_UNITY_BUILD="$2" \
        -DCMAKE_DISABLE_PRECOMPILE_HEADERS=ON \
        -DMILLRACE_TESTS=OFF >/dev/null
    targets() { ninja -C "$1" -t targets all | sed -nE "s|^($2): .*|\1|p"; }
    targets "$1" 'millrace[a-z0-9_]*_autogen' | xargs ninja -C "$1" >/dev/null
    # As targets, these headers would first compile the libraries below their modules.
    targets "$1" 'generated/.*\.h' | xargs ninja -C "$1" -t commands -s | (cd "$1" && sh -e)
}

if [ "${1:-}" = --all ]; then
    tree=build/tidy-all
    prepare $tree ON
    mapfile -t sources < <(sed -nE 's/^ *"file": "(.*)",?$/\1/p' $tree/compile_commands.json \
        | grep -vE '_autogen/|/generated/')
else
    tree=build/tidy
    files=$*
    [ -f "${1:-}" ] || files=$(changed_files "$@")
    mapfile -t sources < <(sources_of $files)
    if [ ${#sources[@]} -eq 0 ]; then
        say "No changed sources"
        exit 0
    fi
    prepare $tree OFF
fi

say "Checking ${#sources[@]} translation units"
printf '%s\0' "${sources[@]}" \
    | xargs -0 -n 1 -P "$(build_jobs)" "${CLANG_TIDY:-clang-tidy-22}" -p $tree --quiet
