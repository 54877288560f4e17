#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compares the processor time of recording a batch as a test with that of its preview.

Each row gets 20 new UUIDs, for which the recording has to propose rules. The benchmark fails if
the recording takes more than three times as long.
"""

import pathlib
import resource
import sys

sys.path.insert(0, str(pathlib.Path(__file__).parents[1] / "support"))
from harness import check, main

STEP = """
var resource = {row: String(msg), entry: []};
for (var i = 0; i < 20; i++)
    resource.entry.push({id: String(UUIDGenerator.getUUID()), value: 'v' + i});
$c('id', resource.entry[0].id);
msg = JSON.stringify(resource);
"""


def seconds_of(box, *arguments):
    def used():
        return sum(resource.getrusage(resource.RUSAGE_CHILDREN)[:2])

    before = used()
    box.run(*arguments, timeout=900)
    return used() - before


@check
def recording_takes_at_most_three_previews(box):
    settings = {"processBatch": True, "batchScript": "return reader.readLine();"}
    box.run("import", box.channel("rows", step=STEP, settings=settings))
    (batch,) = box.files(["".join(f"row {number}\n" for number in range(box.options.rows))])
    preview = seconds_of(box, "preview", "--channel", "rows", batch)
    recording = seconds_of(box, "test", "--channel", "rows", "--record", "All", "--input", batch)
    test = seconds_of(box, "test")
    print(f"preview {preview:.2f} s, recording {recording:.2f} s, test {test:.2f} s")
    assert recording <= 3 * preview


sys.exit(main(__doc__, rows=500))
