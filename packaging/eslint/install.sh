#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Installs ESLint and its configuration into build/eslint, if that is missing or out of date.
#
# MILLRACE_TOOLS names a folder whose "eslint" was made in advance, as the Containerfile does.
# To update a package, run this here: npm install -DE --package-lock-only NAME@latest
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")"

folder=../../build/eslint
files=(.npmrc eslint.config.mjs package.json package-lock.json)
stamp=$(sha256sum "${files[@]}")

is_current() { [ -f "$1/installed.txt" ] && [ "$(<"$1/installed.txt")" = "$stamp" ]; }

! is_current $folder || exit 0
mkdir -p ../../build
rm -rf $folder
if [ -n "${MILLRACE_TOOLS:-}" ] && is_current "$MILLRACE_TOOLS/eslint"; then
    ln -s "$MILLRACE_TOOLS/eslint" $folder
    exit
fi
if ! command -v npm >/dev/null; then
    echo "ESLint needs Node.js 26 or later. Install it, so that node and npm are on the PATH." >&2
    exit 1
fi

echo "==> Installing ESLint into build/eslint"
mkdir $folder
cp "${files[@]}" $folder
(cd $folder && npm ci --include=dev --no-audit --no-fund --loglevel=error)
echo "$stamp" >$folder/installed.txt
