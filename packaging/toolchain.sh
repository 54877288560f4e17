#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Installs the compilers and interpreters that are newer than Debian's, from conda-forge. Needs micromamba.
#
#   packaging/toolchain.sh PREFIX && export PATH=PREFIX/bin:$PATH
set -euo pipefail

prefix=$(realpath -m "${1:?usage: packaging/toolchain.sh PREFIX}")
if ! command -v micromamba >/dev/null; then
    echo "toolchain: this needs micromamba; see https://mamba.readthedocs.io" >&2
    exit 1
fi

# create NAME PACKAGE: in a shared environment, the linker would prefer conda's libraries to Debian's.
create() {
    [ -d "$prefix/$1/conda-meta" ] || micromamba create --quiet --yes --prefix "$prefix/$1" \
        --override-channels --channel conda-forge "$2"
}

case $(uname -m) in
    x86_64) platform=linux-64 ;;
    *) platform=linux-$(uname -m) ;;
esac
create gcc "gxx_impl_$platform=16"
create cmake cmake=4.4
create java openjdk=25
create python python=3.15
create node nodejs=26

mkdir -p "$prefix/bin"
ln -sf "$prefix"/{cmake/bin/{cmake,ctest},java/bin/{java,javac,javadoc,jar,keytool},node/bin/{node,npm,npx}} "$prefix/bin/"
ln -sf "$prefix"/python/bin/python3{,.15} "$prefix/bin/"

# The compilers use Debian's C library, and write no path of theirs into a program.
target=$(uname -m)-conda-linux-gnu
sed -i 's|%{!static:-rpath [^}]*}||' "$prefix/gcc/lib/gcc/$target"/*/specs
for name in cc c++ gcc g++; do
    printf '#!/bin/sh\nexec "%s" --sysroot=/ -B/usr/lib/%s-linux-gnu -idirafter /usr/include/%s-linux-gnu "$@"\n' \
        "$prefix/gcc/bin/$target-$name" "$(uname -m)" "$(uname -m)" | install /dev/stdin "$prefix/bin/$name"
done
echo "toolchain: add $prefix/bin to the front of PATH"
