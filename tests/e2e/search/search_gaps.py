#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests that a search says which content it could not look into, and only when that matters."""

import base64
import pathlib
import sqlite3
import sys

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "support"))
from harness import check, expect, main


def gaps(box, query):
    said = box.run("messages", "--all-channels", "--query", query).stderr.decode().splitlines()
    return sorted(line.split("not searched in ")[1] for line in said if "not searched" in line)


@check
def each_kind_of_gap_is_named(box):
    box.serve(
        box.channel("plain"),
        box.channel("binary"),
        box.channel("damaged"),
        box.channel("attached", step="addAttachment('Sampleson', 'text/plain');"),
        box.channel("bare", settings={"messageStorageMode": "METADATA"}),
        box.channel("raw", settings={"messageStorageMode": "RAW"}),
    )
    for name in "plain", "binary", "damaged", "attached", "bare", "raw":
        box.send(name, b"Other")
    box.send("binary", b"OBX|1|ED|" + base64.b64encode(b"Sampleson " * 30))
    box.engine.stop()
    with sqlite3.connect(box.data / "millrace.db") as database:
        query = "SELECT local_channel_id FROM d_channels WHERE channel_id = 'damaged'"
        [[local]] = database.execute(query)
        database.execute(f"UPDATE d_mc{local} SET content = x'00112233' WHERE content_type = 1")
    database.close()

    attached = '"attached": attachments, as in message 1'
    bare = '"bare": content that is not stored, as in message 1'
    damaged = '"damaged": damaged content, as in message 1'
    binary = '"binary": Base64 content, as in message 2'
    expect(gaps(box, "sampleson"), [attached, bare, binary, damaged])
    expect(gaps(box, "PID-5=sampleson"), [attached, bare, damaged])
    expect(gaps(box, "sampleson id:2"), [binary])
    expect(gaps(box, "sent:sampleson channel:raw"), ['"raw": content that is not stored'])
    for query in (
        "sampleson channel:plain",
        "sampleson before:2020-01-01",
        "note:a",
        "outcome:failed",
    ):
        expect(gaps(box, query), [])
    done = box.run("delete-messages", "--channel", "attached", "--text", "sampleson")
    assert attached in done.stderr.decode()


@check
def words_match_in_any_order(box):
    box.serve(box.channel("plain"))
    for text in b"Sampleson^Chris", b'{"name": "Chris Sampleson"}', b"Sampleson^Ann", b"Chris":
        box.send("plain", text)
    expected = {
        "chris sampleson": 2,
        "Sampleson, Chris": 2,
        '"chris sampleson"': 1,
        '"sampleson chris"': 0,
        "sampleson -chris": 1,
        "sampleson n^": 2,  # The index cannot look up so short a word.
    }

    def counts():
        return {
            query: len(box.json("messages", "--all-channels", "--query", query))
            for query in expected
        }

    expect(counts(), expected)


@check
def a_search_of_several_channels_is_exported(box):
    box.serve(box.channel("a"), box.channel("b"), box.channel("empty"))
    for name in "a", "b":
        box.send(name, b"Doe in " + name.encode())
        box.send(name, b"Other")
    search = "export-messages", "--all-channels", "--query", "doe"
    expect(box.json(*search, "--content", "raw", box.folder / "raw"), [{"done": 2}])
    expect(
        {each.name: each.read_text() for each in (box.folder / "raw").iterdir()},
        {"a-1.txt": "Doe in a", "b-1.txt": "Doe in b"},
    )
    box.run(*search, box.folder / "all")
    expect(box.json("import-messages", "--channel", "empty", box.folder / "all")[0]["done"], 2)


if __name__ == "__main__":
    sys.exit(main(__doc__))
