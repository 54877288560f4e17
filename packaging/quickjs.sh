#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Puts a static QuickJS of 2025-04-26 or newer where CMake finds it.
#
#   packaging/quickjs.sh PREFIX
#
# Builds PREFIX/include/quickjs/*.h and PREFIX/lib/libquickjs.a from Debian 13's source package.
# The download is verified and uses a private apt configuration, so the system is not changed.
# Does nothing if the installed libquickjs package is recent enough.
set -euo pipefail

prefix=${1:?usage: packaging/quickjs.sh PREFIX}
wanted=2025.04.26

# The hardening flags are those of packaging/cmake/CompilerChecks.cmake.
flags=(-std=gnu11 -O2 -g1 -fPIC -fwrapv -funsigned-char -D_GNU_SOURCE -DNDEBUG
    -U_FORTIFY_SOURCE -D_FORTIFY_SOURCE=2 -fstack-protector-strong -fstack-clash-protection)
case $(uname -m) in
    x86_64) flags+=(-fcf-protection) ;;
    aarch64) flags+=(-mbranch-protection=standard) ;;
esac
# Printing a BigInt such as 2 ** 63 counts the leading zeros of 0, which that function leaves undefined.
flags+=('-D__builtin_clzll(x)=__builtin_clzg((unsigned long long)(x), 64)')
stamp="$wanted ${flags[*]}" # A library that was built in another way is built again.

have=$(dpkg-query -W -f '${Version}' libquickjs 2>/dev/null || true)
if [ -n "$have" ] && dpkg --compare-versions "$have" ge "$wanted"; then
    exit 0
fi
if [ -f "$prefix/lib/libquickjs.a" ] && [ "$(cat "$prefix/version" 2>/dev/null)" = "$stamp" ]; then
    exit 0
fi
if ! command -v apt-get >/dev/null || ! command -v dpkg-source >/dev/null; then
    echo "quickjs: this needs Debian's apt-get and dpkg-dev; for other systems see docs/reference/installing.md" >&2
    exit 1
fi
keys=/usr/share/keyrings/debian-archive-keyring.gpg
if [ ! -r "$keys" ]; then
    echo "quickjs: without $keys (package debian-archive-keyring) the download cannot be verified" >&2
    exit 1
fi

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
mkdir -p "$work"/{lists/partial,cache/archives/partial,source,objects}
chmod 755 "$work"
# As root, apt drops its rights to _apt while it downloads: the folders it downloads to must be that user's.
if [ "$(id -u)" = 0 ] && getent passwd _apt >/dev/null; then
    chown _apt "$work"/{lists/partial,cache/archives/partial,source}
fi

private_apt() {
    apt-get -qq -o "Dir::Etc::SourceList=$work/sources.list" -o Dir::Etc::SourceParts=/dev/null \
        -o "Dir::State::Lists=$work/lists" -o "Dir::Cache=$work/cache" -o APT::Default-Release= "$@"
}

# Prefers the mirrors that this machine uses. Only its release file shows that a repository is
# Debian's, since other vendors' URLs end in /debian too. A mirror may lack Debian 13 or the sources.
select_mirror() {
    local mirrors mirror
    # shellcheck disable=SC2016
    mapfile -t mirrors < <(apt-get indextargets --format '$(REPO_URI)' 'Origin: Debian' 'Label: Debian' | sort -u)
    for mirror in "${mirrors[@]}" http://deb.debian.org/debian; do
        echo "quickjs: fetching Debian's source package from ${mirror/\/\/*@/\/\/} (trixie)"
        (umask 077 && echo "deb-src [signed-by=$keys] $mirror trixie main" >"$work/sources.list")
        if private_apt -o APT::Update::Error-Mode=any update; then
            return
        fi
    done
    echo "quickjs: no mirror with the sources of Debian 13 could be reached" >&2
    exit 1
}

select_mirror
version=$(private_apt --print-uris --only-source source quickjs 2>/dev/null | grep -oE 'quickjs_[0-9.]+-[^ ]*\.dsc' | head -1 || true)
case "$version" in
    quickjs_2025.04.26-*|quickjs_202[6-9]*) ;;
    *) echo "quickjs: trixie offers '$version', not $wanted" >&2; exit 1 ;;
esac
(cd "$work/source" && private_apt --only-source --download-only source quickjs >/dev/null)
dpkg-source --no-check -x "$work"/source/quickjs_*.dsc "$work/tree" >/dev/null # apt has checked the files' hashes

echo "quickjs: building"
js_version=$(cat "$work/tree/VERSION")
mkdir -p "$prefix/lib" "$prefix/include/quickjs"
compilers=()
for unit in quickjs dtoa libregexp libunicode cutils; do
    "${CC:-cc}" "${flags[@]}" \
        "-DCONFIG_VERSION=\"$js_version\"" -c "$work/tree/$unit.c" -o "$work/objects/$unit.o" &
    compilers+=($!)
done
for compiler in "${compilers[@]}"; do
    wait "$compiler" # a failed one ends the script
done
rm -f "$prefix/lib/libquickjs.a"
ar rcs "$prefix/lib/libquickjs.a" "$work"/objects/*.o
cp "$work/tree/quickjs.h" "$prefix/include/quickjs/"
cp "$work/tree/LICENSE" "$prefix/"
echo "$stamp" > "$prefix/version"
echo "quickjs: $prefix is ready"
