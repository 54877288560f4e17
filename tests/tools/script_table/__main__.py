# SPDX-License-Identifier: GPL-3.0-or-later
"""Compares what each kind of script sees and returns with a table that was recorded from OIE.

The exit code is 1 if a cell differs without a note in the preview. With --record, OIE_URL and
OIE_PASSWORD name an OIE server on this machine, which must run in UTC and as the same user.
"""

import os
import pathlib
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[2] / "support"))
import recording
from comparison import is_documented, is_equal, noted_cells
from harness import Sandbox, option_parser
from oie_admin import OieAdmin
from runs import OnMillrace, Run


def main():
    parser = option_parser(__doc__)
    parser.add_argument("--record", action="store_true", help="record the table first")
    options = parser.parse_args()
    os.environ["TZ"] = "UTC"
    if options.record:
        admin = OieAdmin(os.environ["OIE_URL"], "admin", os.environ["OIE_PASSWORD"])
        recording.record(options, admin)

    table = recording.read()
    with Sandbox(options) as box:
        ours = Run(box, OnMillrace(box), table).results()
    cells = {
        (place, row): (theirs, ours.get(place, {}).get(row, "no result"))
        for place in table
        for row, theirs in table[place].items()
    }
    different = [cell for cell, results in cells.items() if not is_equal(*cell, *results)]
    unlisted = [cell for cell in different if not is_documented(*cell)]
    with Sandbox(options) as box:
        noted = noted_cells(box, unlisted)

    silent = [cell for cell in unlisted if cell not in noted]
    for cell in silent:
        print("{}: {}\n  OIE: {!r:.200}\n  here: {!r:.200}".format(*cell, *cells[cell]))
    print(
        f"{len(cells)} cells in {len(table)} places: {len(cells) - len(different)} equal, "
        f"{len(noted)} noted, {len(different) - len(unlisted)} documented, {len(silent)} silent"
    )
    return 1 if silent else 0


sys.exit(main())
