#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests the columns of a list of messages, its end, and the list as CSV."""

import csv
import io
import json
import pathlib
import re
import sys

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "support"))
from harness import check, expect, main
from scripted_peers import Http, Peer, http_sender, reply
from search_checks import order, search


@check
def any_field_can_be_a_column(box):
    peer = Peer(box, Http, reply(200, b'{"id": "r1", "access_token": "t0p"}'))
    box.serve(box.channel("c", destination=http_sender(peer)))
    box.send_all("c", [order(1), '{"name": [{"family": "M\\u00fcller"}]}', '<a><id x="7"/></a>'])
    box.send("c", b"ISA" + b"*0" * 15 + b"*:~\nN3*Road~\nCLM*C1*5*11:B~\nCLM*C2~")

    for number, field, value in (
        (1, "Patient", "Sampleson, Robin · 0123"),
        (1, "ORC-2", "O1^HIS"),
        (1, "OBX-5", "a ~ b"),
        (1, "ZZZ-1", ""),
        (1, "$.id", ""),
        (1, "response:$.id", "r1"),
        (1, "response:$.access_token", "********"),
        (2, "$.name.family", "Müller"),
        (2, "name[0]/family", "Müller"),
        (3, "//id/@x", "7"),
        (4, "CLM-1", "C1 ~ C2"),
        (4, "CLM-3.2", "B"),
        (4, "N3-1", "Road"),
    ):
        expect((field, search(box, f"id:{number}", field)[0][0][field]), (field, value))
    expect(search(box, "orc-2.1=O1")[0][0]["ORC-2.1"], "O1")
    expect(re.findall('column "(.*)" is empty', search(box, "", "CLM01", "CLM-1")[1]), ["CLM01"])


@check
def no_cell_is_a_formula(box):
    values = [
        "=1+1",
        "+1",
        "-2+3",
        "@SUM(A1)",
        " =1",
        "\t=1",
        "a;=1",
        'a;"=1',
        "a\n=1",
        "＝1",
        "-5.2",
    ]
    box.serve(box.channel("c"))
    box.send_all("c", [json.dumps({"v": value}) for value in values])
    text = box.output("messages", "--channel", "c", "--csv", "--column", "$.v")

    for delimiter in ",;\t":
        cells = [
            cell.strip()
            for row in csv.reader(io.StringIO(text), delimiter=delimiter)
            for cell in row
        ]
        expect([cell for cell in cells if re.match("[-=+@＝]", cell) and cell != "-5.2"], [])
    expect([row["$.v"].replace("'", "") for row in search(box, "", "$.v")[0]], values)


@check
def a_listing_ends_although_messages_keep_arriving(box):
    box.serve(box.channel("c"))
    box.send_all("c", ["x " * 100_000])  # This fills the pipe, so that the command waits.
    for stored, options in enumerate([(), ("--query", "x")], 1):
        listing = box.spawn("messages", "--channel", "c", *options)
        listing.stdout.peek()
        box.send_all("c", ["x"])
        expect(len(listing.stdout.readlines()), stored)


if __name__ == "__main__":
    sys.exit(main(__doc__))
