#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests what commands do with a condition in words, and what they say about a search."""

import pathlib
import re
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


def offered(box, query):
    """Returns what each offer for `query` finds."""
    offers = re.findall("(?:another reading|nothing was found; try): (.*)", said(box, query))
    return [ids(box, offer) for offer in offers]


@check
def a_condition_finds_only_its_format_and_joins_other_terms(box):
    serve(box)
    expect(ids(box, "PID-8 is empty"), [1, 2])
    expect(ids(box, 'id:2 PID-3 is "7", "8" -sampleson'), [2])
    expect(ids(box, 'OBX-5 is "7" where OBX-3 is "k" and OBX-2 is not "ED" mmol'), [1])
    expect(ids(box, "OBR is empty"), [2])
    expect(ids(box, "$.name is empty"), [3])
    expect('is read as: no OBX-3 is "K"' in said(box, 'OBX-3 is not "K"'), True)


@check
def an_unquoted_value_is_refused_with_both_spellings(box):
    serve(box)
    spellings = re.search(
        r"condition, write (.*)\. To .* write (.*)", said(box, "OBX-5 is not valid")
    )
    expect([ids(box, spelling) for spelling in spellings.groups()], [[1, 2], [2]])
    for query in "OBX-5 is not valid", "PID-8 does not exist", 'OBX-5 is "7" where OBX-3 is K':
        done = box.run("delete-messages", "--channel", "c", "--query", query, code=None)
        expect(b"two ways" in done.stderr, True)
    expect(ids(box, "id:1..3"), [1, 2, 3])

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
        '-PID-3 is "7"': "is not",
        "MRN is empty": "no segment",
    }.items():
        done = box.run("messages", "--channel", "c", "--query", label, code=None)
        expect((label, done.returncode != 0, reason in done.stderr.decode()), (label, True, True))


@check
def other_readings_are_offered_but_not_applied(box):
    serve(box)
    for query, found, offers in [
        ("OBX-3=K OBX-5>6", [1, 2], [[1]]),
        ("OBX-5=140 OBX-3=K", [2], [[]]),
        ("OBX-6 where OBX-2 is NM=", [], [[1]]),
        ("OBR-16=Sampleson", [], [[1]]),
        ("PID-7=1944-02-11", [], [[1, 2]]),
        ("sampleson,140", [], [[1, 2]]),
        ("OBX-3=K", [1, 2], []),
        ("OBX-3=k OBX-5>6", [1, 2], []),
        ("PID-7=19440211 id:1", [], [[1], [1]]),
        ("OBR-1 where OBR-16 is Sampleson>0", [], [[1]]),
    ]:
        expect((query, ids(box, query), offered(box, query)), (query, found, offers))
    expect(
        'try: after:"yesterday 22:00" before:06:00' in said(box, "after:22:00 before:06:00"), True
    )
    expect(said(box, "OBX-3=K"), "")
    expect("a different OBX" in said(box, "mmol OBX-5>6"), True)
    for query in 'Sex is "F"', "sent:PID-8 is empty":
        expect("a search for words" in said(box, query), True)


if __name__ == "__main__":
    sys.exit(main(__doc__))
