#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests what a search matches, which listed values it misses, and the list as CSV."""

import csv
import io
import json
import pathlib
import random
import re
import sqlite3
import sys
import xml.etree.ElementTree as ET

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "support"))
from harness import apply_settings, check, expect, main, until
from scripted_peers import Http, Peer, http_sender, reply


def order(number, name="Sampleson^Robin"):
    header = f"MSH|^~\\&|LAB||||||ORU^R01|M{number}|P|2.5"
    return f"{header}\rPID|1||0123^^^H~999||{name}\rORC|RE|O{number}^HIS\rOBX|1||||a\rOBX|2||||b\r"


def search(box, query, *columns):
    """Returns the rows, oldest first, and the warnings."""
    options = [word for column in columns for word in ("--column", column)]
    done = box.run("messages", "--all-channels", "--csv", "--query", query, *options)
    rows = list(csv.DictReader(io.StringIO(done.stdout.decode(), newline="")))
    return rows[::-1], done.stderr.decode()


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
    shown += ["40012345", "sent~^ZZZ", "ZZZ-1=R&D", "-timeout"]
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
    box.run("index", "enable", "c")
    until(lambda: json.loads(box.output("index", "list"))["pendingMessages"] == 0, "the index")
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
    box.run("reprocess", "--channel", "c", "--all")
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
        (1, "$.id", "r1"),
        (1, "$.access_token", "********"),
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


@check
def x12_fields_are_found_after_a_byte_order_mark_or_white_space(box):
    box.serve(box.channel("c"))
    for prefix in b"", b"\xef\xbb\xbf", b"\r\n":
        box.send("c", prefix + b"ISA" + b"*LAB " * 15 + b"*:~DTP*472*D8*20260102~")
    for query in "ISA-6=LAB", "DTP-3<20260103":
        expect(sorted(ids(box, query)), [1, 2, 3])


sys.exit(main(__doc__))
