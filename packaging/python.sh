#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck disable=SC2034
# Makes the virtual environment build/python, in which the tests and the linters run. The Document
# Writer does not use it. The other scripts source this file; to run tests by hand:
#
#   packaging/python.sh [PACKAGE...]    installs these, or all that the full test suite needs
#   . build/python/bin/activate
#
# MILLRACE_TOOLS names a folder whose "python" was made in advance, as the Containerfile does.
# A change here rebuilds that image.

# packaging/requirements.txt has the versions. The short test run needs none of these.
python_linters=(black flake8 isort mypy)
python_peers=(aiosmtpd asyncssh authlib bcrypt flask hl7 pillow pyftpdlib pyopenssl python-qpid-proton zeep)

# python_has FOLDER STAMP [PACKAGE]…: whether that environment is up to date, and has these packages.
python_has() {
    local folder=$1 line
    shift
    [ -x "$folder/bin/python" ] || return
    for line in "$@"; do
        grep -Fqsx -- "$line" "$folder/installed.txt" || return
    done
}

# create_python FOLDER VERSION
create_python() {
    local program
    # A link to it, such as pyenv's, may be in a home folder, which the tests that become another
    # user cannot read.
    if ! program=$("python$2" -c 'import os, sys; print(os.path.realpath(sys.executable))'); then
        echo "The tests need Python $2. Install it, so that python$2 is on the PATH." >&2
        return 1
    fi
    echo "==> Making build/python with Python $2"
    rm -rf "$1"
    "$program" -m venv "$1"
}

# update_python TOP [PACKAGE]…: for the repository in TOP. Must not run twice at once.
update_python() {
    local top=$1 folder=$1/build/python version stamp
    shift
    version=$(<"$top/.python-version") || return
    stamp="$version $(sha256sum <"$top/packaging/requirements.txt")" || return
    ! python_has "$folder" "$stamp" "$@" || return 0

    if [ -n "${MILLRACE_TOOLS:-}" ] && python_has "$MILLRACE_TOOLS/python" "$stamp" "$@"; then
        rm -rf "$folder" && ln -s "$MILLRACE_TOOLS/python" "$folder"
        return
    fi
    if [ -L "$folder" ] || ! python_has "$folder" "$stamp"; then
        create_python "$folder" "$version" || return
        echo "$stamp" >"$folder/installed.txt"
    fi
    [ $# -gt 0 ] || return 0

    echo "==> Installing $* into build/python"
    "$folder/bin/python" -m pip install --quiet --disable-pip-version-check \
        --constraint "$top/packaging/requirements.txt" "$@" || return
    printf '%s\n' "$@" >>"$folder/installed.txt"
}

# use_python [PACKAGE]…: makes the environment if it is missing or the requirements have changed,
# installs those packages that it lacks, and puts it first on the PATH.
use_python() {
    local top
    top=$(realpath "$(dirname "${BASH_SOURCE[0]}")/..")
    mkdir -p "$top/build"
    # CTest runs format.sh and lint.py at the same time.
    (flock 9 && update_python "$top" "$@") 9>"$top/build/python.lock" || return
    [[ $PATH == "$top/build/python/bin:"* ]] || export PATH=$top/build/python/bin:$PATH
}

if [ "${BASH_SOURCE[0]}" = "$0" ]; then
    set -euo pipefail
    [ $# -gt 0 ] || set -- "${python_linters[@]}" "${python_peers[@]}"
    use_python "$@"
fi
