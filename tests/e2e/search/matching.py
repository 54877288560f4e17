#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests what a search matches, and which listed values it misses."""

import json
import pathlib
import random
import re
import sqlite3
import sys
import xml.etree.ElementTree as ET

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "support"))
from harness import apply_settings, check, expect, main
from scripted_peers import Http, Peer, http_sender, reply
from search_checks import order, search


def ids(box, query):
    return [int(row["ID"]) for row in search(box, query)[0]]


def unmatched(box, query):
    said = re.search("none found for (.*)", search(box, query)[1])
    return said[1].split(", ") if said else []


@check
def only_what_the_panes_show_is_matched(box):
    peer = Peer(box, Http, reply(200, b'thanks "a lot"'))
    sender = http_sender(peer, content="${message.encodedData}ZZZ|R&D")
    box.serve(box.channel("c", destination=sender, step="$c('ward', 'East'); $c('n', 40012345);"))
    box.send("c", order(1).encode())

    hidden = [
        "ORM",
        "Tim Sampleson",
        "sent:timeout",
        "statusMessage",
        "text~queueEnabled",
        "mirth.connect",
    ]
    expect([query for query in hidden if ids(box, query)], [])
    shown = ["sent:R&D", f'"127.0.0.1:{peer.port}"', 'response:"""a lot"""', "map:east", "ward"]
    shown += ["40012345", "sent~^ZZZ", "sent:ZZZ-1=R&D", "-timeout"]
    expect([query for query in shown if not ids(box, query)], [])


@check
def the_path_of_a_file_is_found_with_and_without_the_index(box):
    writer = (
        "File Writer",
        "FileDispatcher",
        {"host": box.folder / "out", "outputPattern": "result.txt", "template": "x"},
    )
    box.serve(box.channel("c", destination=writer))
    box.send("c", b"a")
    expect(ids(box, "sent:out/result.txt"), [1])


@check
def a_list_says_which_values_no_channel_has(box):
    column = ET.XML(
        "<metaDataColumns><metaDataColumn><name>ORDER</name><type>STRING</type>"
        "<mappingName>order</mappingName></metaDataColumn></metaDataColumns>"
    )
    step = r"$c('order', /O\d+/.exec(msg)[0]);"
    channel = ET.parse(file := box.channel("a", step=step))
    apply_settings(channel.find("properties"), {"metaDataColumns": column})
    channel.write(file)
    box.serve(file, box.channel("b"))
    numbers = random.Random(1).sample(range(1, 61), 60)
    in_a, in_b = numbers[:20], numbers[20:45]
    for number in in_a + in_a[:1] * 210:  # The others are beyond the first page.
        box.send("a", order(number).encode())
    for number in in_b:
        box.send("b", order(number).encode())

    names = [f"O{number}" for number in numbers]
    for key, separator in ("ORC-2=", ","), ("ORC-2==", ", "), ("any:", ","):
        expect(unmatched(box, key + separator.join(names)), names[45:])
    expect(unmatched(box, "order=" + ",".join(names)), names[20:])
    expect(unmatched(box, "ORC-2!=O1,O999"), [])
    expect(unmatched(box, "id:1,999,200"), ["999"])
    assert 'not searched in "b": a metadata column' in search(box, "order=O1")[1]


@check
def a_repaired_or_late_delivery_can_be_found(box):
    down, up = Peer(box, Http, reply(500, b"Unknown unit")), Peer(box, Http, reply(200))
    box.serve(box.channel("c", destination=http_sender(down)))
    box.send("c", b"a")
    box.serve(box.channel("c", destination=http_sender(up)))
    box.run("reprocess", "--channel", "c", "--all", "--process-again")
    box.send_all("c", "bc")
    box.engine.stop()
    with sqlite3.connect(box.data / "millrace.db") as database:
        database.execute(
            "UPDATE d_mm1 SET send_date = send_date + 7200000 WHERE message_id = 2 AND id = 1"
        )
    database.close()

    for query, found in {
        'error:"unknown unit"': [1],
        "unit connector:1": [1],
        "error:unit connector:source": [],
        "has:repair": [1],
        "-has:repair": [2, 3],
        "delay>1h": [2],
        "delay:3h": [],
        "delay<60m": [1, 3],
    }.items():
        expect((query, ids(box, query)), (query, found))

    assert "Unknown unit" in search(box, "id:1")[0][0]["Earlier errors"]
    expect([row["Repaired"] for row in search(box, "")[0]], ["yes", "", ""])
    assert int(search(box, "id:2")[0][0]["Delay in seconds"]) >= 7200
    expect(box.output("errors", "--channel", "c").strip(), "")
    group = json.loads(box.output("errors", "--channel", "c", "--query", "has:repair"))
    expect(ids(box, "has:repair cause:" + group["cause"]), [1])


@check
def dates_in_fields_are_compared(box):
    peer = Peer(box, Http, reply(200, b"MSH|^~\\&|||||20300101||ACK\r"))
    box.serve(box.channel("c", destination=http_sender(peer)))
    dates = "20251231", "20260302092959+0100", "20260302093010", "202603021000", "", "1x"
    box.send_all("c", [f"MSH|^~\\&|||||{date}||ADT^A01\r" for date in dates])
    for operator, found in {"<": [1, 2], "<=": [1, 2, 3], ">": [4], ">=": [3, 4]}.items():
        expect(ids(box, f"MSH-7{operator}202603020930"), found)


@check
def the_padding_of_isa_is_no_part_of_a_value(box):
    box.serve(box.channel("c"))
    box.send("c", b"ISA" + b"*LAB      " * 15 + b"*:~")
    expect(ids(box, "ISA-6=LAB"), [1])
    expect(ids(box, 'ISA-6="LAB      "'), [1])


@check
def x12_fields_are_found_after_a_byte_order_mark_or_white_space(box):
    box.serve(box.channel("c"))
    for prefix in b"", b"\xef\xbb\xbf", b"\r\n":
        box.send("c", prefix + b"ISA" + b"*LAB " * 15 + b"*:~DTP*472*D8*20260102~")
    for query in "ISA-6=LAB", "DTP-3<20260103":
        expect(sorted(ids(box, query)), [1, 2, 3])


if __name__ == "__main__":
    sys.exit(main(__doc__))
