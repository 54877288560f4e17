#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Takes a picture of every page and dialog, and writes an HTML index of them:
#
#   packaging/gallery.sh [FOLDER]    the default is build/gallery
#
# It shows three workspaces: a blank one, one with the examples, and one with twelve channels that
# use every type of connector and step. Each is light and dark, at 1280×720 and 1920×1080. The pages
# come from their registry; see tests/stories/tst_every_page_fits.cpp, which also checks them.
#
# Build the tests first, with packaging/test.sh. No display is needed. GALLERY_LOOKS selects other
# looks than the four, such as light-100-en-1280 alone. Exits non-zero if a check fails.
set -euo pipefail
top=$(realpath "$(dirname "${BASH_SOURCE[0]}")/..")
folder=$(realpath -m "${1:-$top/build/gallery}")
read -ra looks <<<"${GALLERY_LOOKS:-$(echo {light,dark}-100-en-{1280,1920})}"

take_pictures() {
    local look site rows=()
    for site in blank examples twelve; do
        for look in "${looks[@]}"; do rows+=("everyPageFits:$site-$look"); done
    done
    MILLRACE_SCREENSHOTS=$folder QT_SCALE_FACTOR=1 QT_QPA_PLATFORM=offscreen TZ=UTC \
        "$top/build/release/tests/stories_tests" tst_every_page_fits "${rows[@]}"
}

# The pictures are called SCREEN@SITE-LOOK.png.
write_index() {
    local picture screen=
    echo '<!DOCTYPE html><meta charset="utf-8"><title>Millrace: every page and dialog</title>'
    echo '<style>body { font-family: sans-serif; background: #999 } figure { display: inline-block; margin: 4px }'
    echo 'img { max-width: 420px; max-height: 300px }</style>'
    for picture in *@*.png; do
        [ "${picture%@*}" = "$screen" ] || echo "<h2>${picture%@*}</h2>"
        screen=${picture%@*}
        echo "<figure><a href=\"$picture\"><img src=\"$picture\" loading=\"lazy\"></a>"
        echo "<figcaption>$(basename "${picture#*@}" .png)</figcaption></figure>"
    done
}

mkdir -p "$folder"
cd "$folder"
rm -f ./*@*-100-*.png
status=0
take_pictures || status=$?
LC_ALL=C write_index >index.html
echo "The gallery is in $folder/index.html"
exit $status
