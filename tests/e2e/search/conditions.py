#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests what commands do with a condition in words, and what they say about a search."""

import pathlib
import sys

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "support"))
from harness import check, expect, main
from search_checks import search

HEADER = "MSH|^~\\&|LAB||||||ORU^R01|1|P|2.5\rPID|1||7||||194402110830\r"
RESULTS = [
    "OBR|1|||||||||||||||12^Sampleson\rOBX|1|NM|K||7|mmol\rOBX|2|NM|NA||5\r",
    "OBX|1|NM|K||4|mmol\rOBX|2|NM|NA||140|mmol\rNTE|1||OBX-5 is not valid\r",
]


def serve(box):
    box.serve(box.channel("c"))
    for result in RESULTS:
        box.send("c", (HEADER + result).encode())
    box.send("c", b'{"id": 1}')


def ids(box, query):
    return [int(row["ID"]) for row in search(box, query)[0]]


def said(box, query):
    return box.run("messages", "--channel", "c", "--query", query, code=None).stderr.decode()


@check
def a_condition_finds_only_its_format_and_joins_other_terms(box):
    serve(box)
    expect(ids(box, "PID-8 is empty"), [1, 2])
    expect(ids(box, 'id:2 PID-3 is "7", "8" -sampleson'), [2])
    expect(ids(box, 'OBX-5 is "7" where (OBX-3 is "k" and OBX-2 is not "ED") mmol'), [1])
    expect(ids(box, "OBR is empty"), [2])
    expect(ids(box, "$.name is empty"), [3])
    expect(ids(box, "not PID-3 is 8"), [1, 2])
    expect(ids(box, "not (PID-3 is 7 and $.id is 2)"), [3])


@check
def a_command_says_how_it_reads_unquoted_words(box):
    serve(box)
    expect(ids(box, "OBX-5 is not valid"), [1, 2])
    expect('is read as: OBX-5 is not "valid"' in said(box, "OBX-5 is not valid"), True)
    expect(ids(box, '"OBX-5 is not valid"'), [2])
    expect(said(box, "OBX-3=K"), "")

    expect(ids(box, "OBX-5 where OBX-3.1 is K=7"), [1])
    expect(ids(box, "OBX-5 where OBX-3.1 is k=7"), [])
    expect(ids(box, "OBX is not valid"), [2])


@check
def a_label_that_no_search_can_run_is_refused(box):
    serve(box)
    for label, reason in {
        "PID-3 is ${site}": "only with text",
        "PID-3 is =1 + 2": "only with text",
        'OBX-5.1 is "7" (unless it repeats)': "in parentheses",
        "$('site') is \"a\"": "runs no script",
        'column3 is "a"': "//row/column3",
        'OBX-5 is "7" where PID-3 is "7"': "same segment",
        "MRN is empty": "no segment",
    }.items():
        done = box.run("messages", "--channel", "c", "--query", label, code=None)
        expect((label, done.returncode != 0, reason in done.stderr.decode()), (label, True, True))


@check
def conditions_share_a_segment_only_with_where(box):
    serve(box)
    for query, found in {
        "OBX-3=K OBX-5>6": [1, 2],
        "OBX-5>6 where OBX-3=K": [1],
        "OBX-6 is empty where OBX-2 is NM and id:1": [],
        "any OBX-6 is empty where OBX-2 is NM": [1],
        "OBX-3 is K where OBX-5 <= 4": [2],
        "every OBX-5 < 100": [1],
        "encoded:OBX-5 ends with 40 where OBX-3 starts with n": [2],
        "$.id is 1.0 or OBR-16 contains sampleson": [1, 3],
    }.items():
        expect((query, ids(box, query)), (query, found))


if __name__ == "__main__":
    sys.exit(main(__doc__))
