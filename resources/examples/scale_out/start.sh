#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Starts a receiver or a worker of this example:
#
#   sh start.sh receiver|worker SITE.properties DATA-DIR [OPTION OF serve...]
#
# Each engine needs a data folder of its own. MILLRACE names the program, by default millrace-server.
set -eu
if [ $# -lt 3 ]; then
    echo "Usage: sh $0 receiver|worker SITE.properties DATA-DIR [OPTION...]" >&2
    exit 2
fi
program=${MILLRACE:-millrace-server} channel=$(dirname "$0")/$1.xml site=$2 data=$3
shift 3
"$program" import --data-dir "$data" --accept configuration-map "$site"
exec "$program" serve --data-dir "$data" --deploy "$channel" "$@"
