#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Sends the sample messages through the first example in a temporary workspace, and prints their
# outcomes. packaging/run.sh does this when there is no display.
#
#   packaging/demo.sh PROGRAM
set -euo pipefail
program=${1:?usage: packaging/demo.sh PROGRAM}
top=$(realpath --relative-base=. "$(dirname "${BASH_SOURCE[0]}")/..")

work=$(mktemp -d)
clean_up() {
    # shellcheck disable=SC2046
    kill $(jobs -p) 2>/dev/null || true
    wait
    rm -rf "$work"
}
trap clean_up EXIT
export MILLRACE_DATA_DIR=$work/workspace

# The engine's output goes through a pipe, so that reading it waits until the engine is ready or gone.
mkfifo "$work/output"
"$program" serve >"$work/output" 2>"$work/log" &
exec 3<"$work/output"
if ! grep -qx ready <&3; then
    cat "$work/log" >&2
    exit 1
fi

"$program" example admissions >/dev/null
# The lab gets its messages from a queue.
for _ in {1..100}; do
    list=$("$program" messages --channel 'ADT example' --csv)
    [[ $list =~ QUEUED|PENDING ]] || break
    sleep 0.1
done
echo
# The list is newest first. Every cell is in quotes, and none of the example's contains one.
echo "$list" | awk -F '","' '
    NR == 1 { for (i = 1; i <= NF; ++i) column[$i] = i }
    { row[NR] = sprintf("%-3s %-8s %-10s %s", $column["ID"], $column["TYPE"], $column["Outcome"], $column["Destinations"]) }
    END { print row[1]; for (i = NR; i > 1; --i) print row[i] }'

examples=$top/resources/examples
echo
echo "That workspace was temporary. Next, see what each stage of the channel makes of one message:"
printf '  %q preview --channel-file %q %q\n' "$top/packaging/run.sh" "$examples/adt_example.xml" \
    "$examples/messages/01-a01-admit.hl7"
