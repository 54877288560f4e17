#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Brings the files of translations/ up to date with the texts in the source; new texts are marked unfinished. English has the
# forms of plurals only: the rest is the source's.
#
#   packaging/translations.sh --check      changes nothing; lists the texts that a language lacks, and fails only if a text
#                                          cannot be translated, because its class has no tr() of its own
#   packaging/translations.sh --complete   likewise, but also fails if a text is not translated. A release requires this.
#   packaging/translations.sh --copy DIR   writes the updated files to DIR instead
#
# Without lupdate (qt6-l10n-tools) it says so and exits with 77.
set -euo pipefail
mode=${1:-}
[ "$mode" != --copy ] || folder=$(realpath -e "${2:?--copy needs a folder}")
cd "$(dirname "$0")/.."
tools=$(qmake6 -query QT_HOST_LIBEXECS 2>/dev/null || true)
lupdate=$(command -v "$tools/lupdate" || command -v /usr/lib/qt6/bin/lupdate || command -v lupdate || true)
if [ -z "$lupdate" ]; then
    echo "There is no lupdate here: install qt6-l10n-tools" >&2
    exit 77
fi

case $mode in
'') folder=translations ;;
--copy) cp translations/*.ts "$folder" ;;
--check | --complete)
    folder=$(mktemp -d)
    trap 'rm -rf "$folder"' EXIT
    cp translations/*.ts "$folder"
    ;;
*)
    echo "usage: packaging/translations.sh [--check|--complete|--copy DIR]" >&2
    exit 2
    ;;
esac

# If a class lacks Q_OBJECT, its texts are looked up under the name of its base class, and never found.
update() {
    local output status=0
    output=$("$lupdate" -silent -no-obsolete -locations none -extensions cpp,h -I . "$@" 2>&1) || status=$?
    [ -z "$output" ] || echo "$output" >&2
    [ $status = 0 ] && ! grep -qE 'lacks Q_OBJECT|without context' <<<"$output"
}

# The engine marks its property labels with SpecText::tr(); see engine/model/config/property_spec.h.
update -tr-function-alias Q_DECLARE_TR_FUNCTIONS+=MILLRACE_DECLARE_TR_NOOP \
    ui app engine/model engine/connectors engine/datatype engine/authoring -ts "$folder/millrace_de.ts"
update -pluralonly ui app -ts "$folder/millrace_en.ts"

if [[ $mode == --check || $mode == --complete ]] && grep -q 'type="unfinished"' "$folder"/*.ts; then
    echo "These texts are not translated. Before a release, run packaging/translations.sh and finish translations/*.ts:" >&2
    grep --no-filename -B1 'type="unfinished"' "$folder"/*.ts | sed -n 's:.*<source>\(.*\)</source>:  \1:p' >&2
    [ "$mode" = --check ] || exit 1
fi
