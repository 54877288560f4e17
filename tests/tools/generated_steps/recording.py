# SPDX-License-Identifier: GPL-3.0-or-later
"""Files of OIE's results: one line of JSON for each case, compressed if the name ends in .gz.

A line holds the whole case, so a recording stays valid when the grammar changes.
"""

import gzip
import json

from engines import Outcome
from formats import Case


def _open(path, mode):
    return (gzip.open if str(path).endswith(".gz") else open)(path, mode, encoding="utf-8")


def write(path, cases, outcomes):
    """Writes each (seed, case) of `cases`."""
    with _open(path, "wt") as file:
        for seed, case in cases:
            line = {"seed": seed, **case._asdict(), "result": outcomes[case].result}
            if outcomes[case].error:
                line["error"] = outcomes[case].error
            print(json.dumps(line, ensure_ascii=False, separators=(",", ":")), file=file)


def read(path):
    """Returns a list of (seed, case, outcome)."""
    with _open(path, "rt") as file:
        return [
            (
                line["seed"],
                Case(*(line[key] for key in Case._fields)),
                Outcome(line["result"], error=line.get("error", "")),
            )
            for line in map(json.loads, file)
        ]
