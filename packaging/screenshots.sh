#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Retakes the screenshots and README's animation in docs/images, by running the UI tests that show those pages:
#
#   packaging/screenshots.sh [FOLDER]    FOLDER has the test programs; the default is build/release/tests
#
# Build them first, with packaging/test.sh. No display is needed. The animation needs ImageMagick.
set -euo pipefail
programs=$(realpath "${1:-$(dirname "${BASH_SOURCE[0]}")/../build/release/tests}")
cd "$(dirname "${BASH_SOURCE[0]}")/.."

MILLRACE_SCREENSHOTS=$(mktemp -d)
trap 'rm -rf "$MILLRACE_SCREENSHOTS"' EXIT
export MILLRACE_SCREENSHOTS MILLRACE_THEME=light QT_SCALE_FACTOR=1 QT_QPA_PLATFORM=offscreen TZ=UTC
export MILLRACE_WINDOW_WIDTH=1440 MILLRACE_WINDOW_HEIGHT=900

# take IMAGE SCREEN PROGRAM TEST [FUNCTION], where SCREEN is the name that the test gives keepScreen().
take() {
    "$programs/$3" "${@:4}" -silent
    cp "$MILLRACE_SCREENSHOTS/$2-light-1.png" "docs/images/$1.png"
}

take as4_transfer as4-transfer stories_tests tst_watch_messaging readsTheReceiptOfATransfer
take broker_queue broker-queue stories_tests tst_watch_messaging readsAndPurgesAQueue
take broker broker-deliveries stories_tests tst_watch_messaging readsAndPurgesAQueue
take channel_destinations example-destinations ui_tests tst_message_workflows showsTheExampleInTheEditor
take channel_summary example-summary ui_tests tst_message_workflows showsTheExampleInTheEditor
take channel_map day-4-map stories_tests tst_first_day
take live_preview example-transformer ui_tests tst_message_workflows showsTheExampleInTheEditor
take mapping table-3-csv stories_tests tst_map_in_a_table csvToOru
take message_browser browser-1440 ui_tests tst_message_workflows showsRowsAndStages:1440
take preview_error preview-1-error stories_tests tst_fix_in_preview fixesFailedMessage
take review review-changed stories_tests tst_try_all_samples theEffectIsShownBeforeAndAfterDeploying
take test_failure tests-4-failed stories_tests tst_test_a_channel savesAMessageAsATestAndRunsIt

# The animation has a frame for each screen of the story, below a caption.
MILLRACE_WINDOW_WIDTH=1360 MILLRACE_WINDOW_HEIGHT=820 "$programs/stories_tests" tst_readme_tour -silent
frames=()
for screen in "$MILLRACE_SCREENSHOTS"/tour-*.png; do
    case $screen in
    *-edit-*) delay=150 caption='1. Edit a transformer step' ;;
    *-typing-*) delay=25 ;;
    *-preview-*) delay=350 caption='1. The output below the script follows as you type' ;;
    *-review-*) delay=500 caption='2. Review shows what the edit would do to the stored messages' ;;
    *-stages-*) delay=550 caption='3. After the deployment, follow a message through its five stages' ;;
    esac
    frames+=(-delay "$delay" \( "$screen" -gravity north -background '#0b6784' -splice 0x48
        -font "$(fc-match -f '%{file}' sans:bold)" -pointsize 22 -fill white -annotate +0+11 "$caption" \))
done
convert "${frames[@]}" +dither -loop 0 -layers optimize docs/images/tour.gif
