# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154
# Functions that make the archive's folder $top from this machine's libraries and the programs in
# $work/installed/usr. They need packaging/setup.sh and packaging/roots.sh.
#
# The folders of the archive:
#
#   bin         launcher.sh, under the name of each program
#   libexec     the programs, and what they look for beside themselves
#   lib         the libraries that are always used, including the one made from paths.cpp
#   fallback    the libraries that are used only if the system lacks them, or with our glibc
#   glibc       glibc and its loader, for systems that have an older one
#   plugins     Qt's plugins
#   modules     the plugins of OpenSSL and MariaDB
#   share       data and documentation

system=/usr/lib/x86_64-linux-gnu
# The system's Java and its display and font settings may need later versions of these than ours.
fallback='^lib(gcc_s|z|fontconfig|freetype|harfbuzz|graphite2|expat|png16|brotli.*|X.*|xcb.*|wayland-.*|E?GL.*|OpenGL)\.so'

# bundle FOLDER FILE…: copies files or folders of this machine, and remembers them for the notices.
bundle() {
    mkdir -p "$top/$1"
    cp -rL --preserve=timestamps "${@:2}" "$top/$1/"
    realpath -e "${@:2}" >>"$work/bundled"
}

add_programs() {
    local program
    mkdir -p "$top"/{bin,glibc,lib,libexec,share/doc}
    mv "$work"/installed/usr/bin/* "$top/libexec/"
    mv "$work/installed/usr/lib/millrace/libstdc++.so.6" "$top/lib/"
    mv "$work"/installed/usr/share/{applications,bash-completion,icons,man,zsh} "$top/share/"
    mv "$work/installed/usr/share/doc/millrace" "$top/share/doc/"
    # With our glibc, the running program is its loader, so the folder "glibc" is searched instead.
    for program in bin/millrace bin/millrace-server glibc/millrace-render; do
        sed "s/@GLIBC_MINOR@/$(getconf GNU_LIBC_VERSION | cut -d . -f 2)/" packaging/archive/launcher.sh \
            | install /dev/stdin "$top/$program"
    done
    printf '[Paths]\nPrefix=..\nPlugins=plugins\nTranslations=share/translations\n' >"$top/libexec/qt.conf"
    ln -s ../libexec/{jars,qt.conf} "$top/glibc/"
    g++ -std=c++23 -O2 -Wall -Wextra -fno-delete-null-pointer-checks -U_FORTIFY_SOURCE -shared -fPIC -s \
        packaging/archive/paths.cpp -o "$top/lib/libmillrace_paths.so"
}

# What is loaded at run time, which ldd cannot see.
add_plugins_and_data() {
    local qt=$system/qt6/plugins language
    bundle plugins $qt/{iconengines,platforminputcontexts,tls,wayland-decoration-client}
    bundle plugins/imageformats $qt/imageformats/libq{gif,ico,jpeg,svg}.so
    bundle plugins/platforms $qt/platforms/libq{offscreen,wayland-generic,xcb}.so
    bundle plugins/sqldrivers $qt/sqldrivers/libqsql{ite,psql}.so
    # Without this one, Qt draws no title bar where the compositor has none, as on GNOME.
    bundle plugins/wayland-graphics-integration-client \
        $qt/wayland-graphics-integration-client/libqt-plugin-wayland-egl.so
    bundle plugins/wayland-shell-integration $qt/wayland-shell-integration/libxdg-shell.so
    bundle modules $system/ossl-modules/legacy.so $system/libmariadb3/plugin/*.so
    bundle lib $system/{libsecret-1.so.0,libsmbclient.so.0}
    # The system's Java and name services load these, which must be of the same version as libc.
    bundle glibc $system/{gconv,lib{anl,mvec,rt,util}.so.1,lib{dl,nss_compat,nss_dns,nss_files}.so.2,libpthread.so.0}
    # The loader becomes the running program, and so names the process and the window.
    cp -L /lib64/ld-linux-x86-64.so.2 "$top/glibc/millrace"
    rm -f "$top/glibc/gconv/gconv-modules.cache" # It has this machine's paths.

    bundle libexec/jars /usr/share/java/rhino.jar
    bundle share/dcmtk /usr/share/libdcmtk*/{dicom,private}.dic
    bundle share/fonts /usr/share/fonts/{opentype/inter/Inter-*,truetype/jetbrains-mono/JetBrainsMono-*} \
        /usr/share/fonts/truetype/dejavu/DejaVu{Sans,SansMono,Serif}{,-Bold}.ttf
    cp packaging/archive/fonts.conf "$top/share/fonts/"
    for language in translations/*.ts; do
        language=${language##*_}
        bundle share/translations "/usr/share/qt6/translations/qtbase_${language%.ts}.qm"
    done
    # Links stay links, and "localtime" would lead to the settings of the user's machine.
    tar -C /usr/share -c --exclude=zoneinfo/{localtime,posix,right} zoneinfo | tar -C "$top/share" -x
    echo /usr/share/zoneinfo/zone.tab >>"$work/bundled"
}

add_libraries() {
    local needed library
    needed=$(find "$top"/{libexec/millrace*,lib,modules,plugins} -type f -exec env -u LD_PRELOAD LD_LIBRARY_PATH="$top/lib:$system" ldd {} +)
    if grep 'not found' <<<"$needed"; then fail "a library is missing on this machine"; fi
    while read -r library; do
        if [[ $library == "$top"/* ]]; then
            continue
        elif [ "$(package_of "$(realpath "$library")")" = libc6:amd64 ]; then
            bundle glibc "$library"
        elif [[ ${library##*/} =~ $fallback ]]; then
            bundle fallback "$library"
        else
            bundle lib "$library"
        fi
    done < <(awk '$2 == "=>" { print $3 }' <<<"$needed" | sort -u)
}

# Each file gets its own search path. Unlike LD_LIBRARY_PATH, that reaches no other program.
set_search_paths() {
    local file up
    for file in "$top"/libexec/millrace*; do patchelf --add-needed libmillrace_paths.so "$file"; done
    while read -r file; do
        up='$ORIGIN/'$(realpath --relative-to="${file%/*}" "$top")
        patchelf --set-rpath "$up/lib:$system:/usr/lib64:$up/fallback" "$file"
    done < <(find "$top"/{libexec/millrace*,fallback,lib,modules,plugins} -type f)
}

# package_of FILE: dpkg knows some files only by their paths without /usr.
package_of() {
    awk -F ': ' -v file="$1" '$2 == file || "/usr" $2 == file { sub(/,.*/, "", $1); print $1; found = 1; exit }
        END { exit !found }' "$work/owners" || fail "$1 belongs to no package"
}

assemble() {
    [ "$(uname -m)" = x86_64 ] || fail "the archive can be made only on x86_64"
    install_packages "${archive_packages[@]}"
    dpkg-query --search '*/lib/x86_64-linux-gnu/*' '/usr/share/'{fonts,java,'libdcmtk*',qt6,zoneinfo}'/*' \
        | grep -v '^diversion' >"$work/owners"

    add_programs
    add_plugins_and_data
    add_libraries
    set_search_paths
}
